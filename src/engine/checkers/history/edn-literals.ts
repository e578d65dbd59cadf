import type { Value } from '#engine/simulator/protocol.ts'

/**
 * Encodes values from EDN (Clojure's data format) that JSON lacks, such as keywords, sets and big integers. Each
 * becomes an "EDN literal": a marker character plus the value's canonical EDN text. Two literals are the same string
 * exactly if Clojure's `=` holds for their values.
 */

/** The prefix that marks a string as an encoded EDN value. A Unicode noncharacter, so real text lacks it. */
const MARKER = '\uFDD0'

export const encodeEdnLiteral = (edn: string): string => `${MARKER}${edn}`

/** Returns the EDN text, such as `:ok`, of a value made by `encodeEdnLiteral`. Undefined for any other value. */
export const getEdnLiteralText = (value: unknown): string | undefined =>
  typeof value === 'string' && value.startsWith(MARKER) ? value.slice(1) : undefined

/** Escapes a string from a history file if it could be mistaken for an EDN literal. */
export const escapeEdnString = (text: string): string =>
  text.startsWith(MARKER) ? encodeEdnLiteral(JSON.stringify(text)) : text

export const isStringNotEdnLiteral = (value: unknown): boolean => typeof value === 'string' && !value.startsWith(MARKER)

/** Like `JSON.stringify`, but prints encoded EDN values (keywords, sets, maps) in EDN syntax. */
export function toJsonWithEdn(value: Value, separator = ','): string {
  if (!Array.isArray(value)) return getEdnLiteralText(value) ?? JSON.stringify(value)
  return `[${value.map((item: Value) => toJsonWithEdn(item, separator)).join(separator)}]`
}

/** Formats a value as canonical EDN, in which different values have different texts. */
export function toCanonicalEdn(value: Value): string {
  if (value === null) return 'nil'
  return Array.isArray(value) ? `[${value.map(toCanonicalEdn).join(' ')}]` : toJsonWithEdn(value)
}
