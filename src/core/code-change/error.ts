import { ProtocolError } from '#core/engine/protocol/error.ts'

/** A mistake in a user's change of an algorithm. `line` counts from 1 in the changed text. */
export class CodeChangeError extends ProtocolError {
  readonly problem: string
  readonly line: number | undefined

  constructor(problem: string, line?: number) {
    super(`${line === undefined ? 'The changed code' : `Line ${line} of the changed code`}: ${problem}`)
    this.problem = problem
    this.line = line
  }
}

/** A part of the code that was written for another version of the original. A text is empty if there is no such part. */
export interface OutdatedPart {
  readonly name: string
  readonly original: string
  readonly changed: string
}

export class OutdatedChangeError extends CodeChangeError {
  readonly parts: readonly OutdatedPart[]

  constructor(parts: readonly OutdatedPart[]) {
    const names = parts.map(({ name }) => name).join(', ')
    super(`It was written for another version of the algorithm. Make the change again in ${names}.`)
    this.parts = parts
  }
}
