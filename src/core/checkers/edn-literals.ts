import type { Value } from '../engine/protocol.ts'

/**
 * A history file can hold values that `Value` has no type for: keywords, maps, sets, big integers, `1.0`. Each is stored as a string
 * that consists of a marker and the value's canonical EDN text. Two such literals are the same string exactly if Clojure's `=` holds
 * for them, so the checkers compare them like any other value.
 */

/** A Unicode noncharacter, reserved for internal use. */
const MARKER = '\uFDD0'

export const ednLiteral = (edn: string): string => `${MARKER}${edn}`

/** Returns the EDN text of a literal, or undefined for any other value. */
export const getEdnLiteralText = (value: unknown): string | undefined =>
  typeof value === 'string' && value.startsWith(MARKER) ? value.slice(1) : undefined

/** Escapes a string from a history file if it could be mistaken for an EDN literal. */
export const escapeEdnString = (text: string): string =>
  text.startsWith(MARKER) ? ednLiteral(JSON.stringify(text)) : text

export const isNonEdnString = (value: unknown): boolean => typeof value === 'string' && !value.startsWith(MARKER)

/** Like `JSON.stringify`, but with literals as EDN. */
export function toJsonWithEdn(value: Value, separator = ','): string {
  if (!Array.isArray(value)) return getEdnLiteralText(value) ?? JSON.stringify(value)
  return `[${value.map((item: Value) => toJsonWithEdn(item, separator)).join(separator)}]`
}

/** Formats a value as canonical EDN, in which different values have different texts. */
export function toCanonicalEdn(value: Value): string {
  if (value === null) return 'nil'
  return Array.isArray(value) ? `[${value.map(toCanonicalEdn).join(' ')}]` : toJsonWithEdn(value)
}
