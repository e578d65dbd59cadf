import { ScenarioError } from '#engine/simulator/scenario/errors.ts'

/** An error in an essay file. The message starts with the 1-based line number and says what was expected. */
export class EssayError extends Error {
  readonly line: number

  constructor(line: number, problem: string) {
    super(`Line ${line}: ${problem}`)
    this.name = 'EssayError'
    this.line = line
  }
}

/** Converts a figure's `ScenarioError` to an `EssayError` with a line number. Returns other errors as is. */
export const toEssayErrorWithLine = (error: unknown, name: string, getLine: (path: string) => number): unknown =>
  error instanceof ScenarioError
    ? new EssayError(getLine(error.path), `in the figure “${name}”, ${error.message}.`)
    : error
