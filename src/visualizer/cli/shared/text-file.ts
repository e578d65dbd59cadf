import { describeBinaryFile } from '#engine/lib/binary-file.ts'
import { UsageError } from './command.ts'

/** Decodes UTF-8 without its byte order mark. Throws `UsageError` for an archive or other binary data. */
export function decodeTextFile(name: string, bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes)
  const problem = describeBinaryFile(`'${name}'`, text)
  if (problem) throw new UsageError(problem)
  return text
}
