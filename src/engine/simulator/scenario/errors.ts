import { truncate } from '#engine/lib/truncate.ts'

/** A validation error in a scenario, intervention or knob, with its path and the found and expected values. */
export class ScenarioError extends Error {
  readonly path: string
  readonly found: string
  readonly expected: string

  constructor(path: string, found: string, expected: string) {
    super(`${path || 'scenario'}: found ${found}; expected ${expected}`)
    this.name = 'ScenarioError'
    this.path = path
    this.found = found
    this.expected = expected
  }
}

export class InputLimitError extends ScenarioError {}

/** Appends `keys` to a property path, giving for example `nodes[1].name`. */
export function formatPropertyPath(path: string, keys: readonly unknown[]): string {
  let text = path
  for (const key of keys) {
    if (typeof key === 'number') text += `[${key}]`
    else if (text === '') text = String(key)
    else text += `.${String(key)}`
  }
  return text
}

const MAX_VALUE_CHARS = 60
const MAX_LISTED_VALUES = 12

export function formatValueForError(value: unknown): string {
  if (value === undefined) return 'nothing'
  // `JSON.stringify` would print NaN and Infinity as null.
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value)

  const text = JSON.stringify(value) ?? typeof value
  return truncate(text, MAX_VALUE_CHARS)
}

/** Formats allowed values for an error message: `"a", "b" or "c"`. Long lists are truncated. */
export function formatAllowedValues(names: readonly string[]): string {
  const quoted = names.slice(0, MAX_LISTED_VALUES).map((name) => `"${name}"`)
  if (names.length > MAX_LISTED_VALUES) return `one of ${quoted.join(', ')}, …`
  if (quoted.length < 2) return quoted[0] ?? 'a valid value, but none are available'
  return `${quoted.slice(0, -1).join(', ')} or ${quoted.at(-1)}`
}

/** Creates the error for an invalid value. `expected` describes the valid values, or lists them. */
export function invalidValueError(path: string, value: unknown, expected: string | readonly string[]): ScenarioError {
  const description = typeof expected === 'string' ? expected : formatAllowedValues(expected)
  return new ScenarioError(path, formatValueForError(value), description)
}

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns the result of `create`, or undefined if it throws a `ScenarioError`. Rethrows other errors. */
export function ignoreScenarioError<T>(create: () => T): T | undefined {
  try {
    return create()
  } catch (error) {
    if (error instanceof ScenarioError) return undefined
    throw error
  }
}
