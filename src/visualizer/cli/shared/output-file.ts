import { lstatSync, rmSync, writeFileSync } from 'node:fs'

const diskFullCodes = new Set(['ENOSPC', 'EDQUOT', 'EFBIG'])

export const isDiskFull = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && diskFullCodes.has(String(error.code))

export class OutputFileError extends Error {
  override readonly name = 'OutputFileError'

  constructor(subject: string, cause: unknown) {
    const reason = isDiskFull(cause)
      ? 'there is not enough space. Free some space, or write to another disk.'
      : (cause as Error).message
    super(`${subject} cannot be written: ${reason}`)
  }
}

/** Writes a file. Throws `OutputFileError` if that fails. */
export function writeOutputFile(path: string, text: string): void {
  try {
    writeFileSync(path, text)
  } catch (error) {
    // Half of a table of grades would look like a whole one.
    if (isDiskFull(error) && lstatSync(path, { throwIfNoEntry: false })?.isFile()) rmSync(path)
    throw new OutputFileError(path, error)
  }
}
