import { tokenizer } from 'acorn'
import { transform } from 'sucrase'
import { CodeChangeError } from '../error.ts'
import { toSyntaxError } from '../parts.ts'

/** An ordinary module of the largest size needs less than a third of each limit. */
const MAX_STEPS = 5_000_000
const MAX_ASSIGNMENTS = 5000
const STEPS_PER_COPY = 10

/** The start of an enum in Sucrase's output. A module cannot have a `var`. */
const ENUM_START = /\bvar ([^\s;]+); (?=\(function \(\1\))/g

/** Removes the types from TypeScript, and keeps every statement on its line. Throws a `CodeChangeError`. */
export function stripTypes(text: string): string {
  const counted = new CountedText(text)
  try {
    const { code } = transform(counted as unknown as string, { transforms: ['typescript'], disableESTransforms: true })
    return code.replaceAll(ENUM_START, 'const $1 = {}; ')
  } catch (error) {
    if (isOverLimit(error as Error))
      throw new CodeChangeError('It is too complex to remove its types. Use less nesting, or compile it to JavaScript.')

    throw findSyntaxError(text, counted.furthestIndex)
  }
}

/** A stack overflow is an `InternalError` in Firefox. */
const isOverLimit = ({ name }: Error): boolean => name === 'RangeError' || name === 'InternalError'

/** Sucrase backtracks, and would blame the start of an arrow function for a mistake in its body. */
function findSyntaxError(text: string, furthestIndex: number): CodeChangeError {
  const read = text.slice(0, furthestIndex + 1).trimEnd()
  const line = read.split('\n').length

  // Sucrase also reads on after a string that is not closed on its line.
  const invalidToken = findInvalidToken(text)
  const isEarlier = invalidToken?.line !== undefined && invalidToken.line <= line
  return isEarlier ? invalidToken : new CodeChangeError('Syntax error: Unexpected token.', line)
}

function findInvalidToken(text: string): CodeChangeError | undefined {
  try {
    Array.from(tokenizer(text, { ecmaVersion: 'latest' }))
    return undefined
  } catch (error) {
    return toSyntaxError(error)
  }
}

/**
 * Sucrase needs exponential time for some nestings: it parses arrow functions and copies class fields more than once.
 * So it gets this stand-in for the string, which counts each use and throws a `RangeError` at the limit.
 */
class CountedText {
  furthestIndex = 0
  readonly #text: string
  #steps = 0
  #assignments = 0

  constructor(text: string) {
    this.#text = text
  }

  get length(): number {
    return this.#use(1).length
  }

  toString(): string {
    return this.#use(1)
  }

  charCodeAt(index: number): number {
    // After an error, Sucrase jumps to the end.
    if (index < this.#text.length) this.furthestIndex = Math.max(this.furthestIndex, index)
    return this.#use(1).charCodeAt(index)
  }

  slice(start: number, end: number): string {
    // Sucrase makes up a name for each field with a value, in quadratic time.
    if (this.#text[start - 1] === '=') this.#assignments++
    return this.#use(STEPS_PER_COPY + Math.max(0, end - start)).slice(start, end)
  }

  #use(steps: number): string {
    this.#steps += steps
    if (this.#steps > MAX_STEPS || this.#assignments > MAX_ASSIGNMENTS) throw new RangeError('Too much work')
    return this.#text
  }
}
