import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'

/** Creates a folder that is deleted after the tests of the calling file. */
export function createTestTempFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Returns the first line of the error that a command rejects with, or 'none'. */
export const catchCliErrorMessage = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'none',
    (error: Error) => error.message.split('\n')[0] ?? '',
  )
