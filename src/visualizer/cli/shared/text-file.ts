import { findBinaryContent } from '#engine/lib/binary-file.ts'
import { UsageError } from './command.ts'

/** Decodes UTF-8 without its byte order mark. Throws `UsageError` for an archive or other binary data. */
export function decodeTextFile(name: string, bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes)
  const binary = findBinaryContent(text)
  if (binary) throw new UsageError(`'${name}' contains ${binary.found}.`, `${binary.remedy}.`)
  return text
}
