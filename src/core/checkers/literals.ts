import type { Value } from '../engine/protocol.ts'

/**
 * A history file can hold values that `Value` has no type for: keywords, maps, sets, big integers, `1.0`. Each is stored as a string
 * that consists of a marker and the value's canonical EDN text. Two such literals are the same string exactly if Clojure's `=` holds
 * for them, so the checkers compare them like any other value.
 */

/** A Unicode noncharacter, reserved for internal use. */
const MARKER = '\uFDD0'

export const literal = (edn: string): string => `${MARKER}${edn}`

/** The EDN text of a literal, or undefined for any other value. */
export const literalText = (value: unknown): string | undefined =>
  typeof value === 'string' && value.startsWith(MARKER) ? value.slice(1) : undefined

/** A string from a file, escaped if it could be mistaken for a literal. */
export const stringValue = (text: string): string => (text.startsWith(MARKER) ? literal(JSON.stringify(text)) : text)

export const isPlainString = (value: unknown): boolean => typeof value === 'string' && !value.startsWith(MARKER)

/** Like `JSON.stringify`, but with literals as EDN. */
export function jsonText(value: Value, separator = ','): string {
  if (!Array.isArray(value)) return literalText(value) ?? JSON.stringify(value)
  return `[${value.map((each: Value) => jsonText(each, separator)).join(separator)}]`
}

/** Canonical EDN: different values have different texts. */
export function ednText(value: Value): string {
  if (value === null) return 'nil'
  return Array.isArray(value) ? `[${value.map(ednText).join(' ')}]` : jsonText(value)
}
