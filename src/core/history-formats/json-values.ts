import type { InitialValue } from '../checkers/history.ts'
import { toCanonicalEdn, escapeEdnString } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { EdnReader, type Form } from './edn.ts'
import { mapLiteral, nameIn, valueOf } from './edn-value.ts'
import { HistoryError } from './error.ts'
import type { Source } from './source.ts'

/** A form as plain JSON data. Unlike `JSON.parse`, it keeps big integers exact, as literals. Throws a `HistoryError`. */
export function jsonOf(form: Form, source: Source): unknown {
  if (form.kind === 'list') return form.items.map((item) => jsonOf(item, source))
  if (form.kind !== 'map') return valueOf(form, source)
  return Object.fromEntries(form.entries.map(([name, value]) => [nameIn(name) ?? '', jsonOf(value, source)]))
}

/** The value of a result of `jsonOf`. An object becomes a map with string keys. */
export function valueOfJson(json: unknown): Value {
  if (Array.isArray(json)) return json.map(valueOfJson)
  if (!isObject(json)) return (json ?? null) as Value
  return mapLiteral(
    Object.entries(json).map(([key, value]) => `${JSON.stringify(key)} ${toCanonicalEdn(valueOfJson(value))}`),
  )
}

export const isObject = (json: unknown): json is Readonly<Record<string, unknown>> =>
  typeof json === 'object' && json !== null && !Array.isArray(json)

/** An initial value as a user types it: `any`, one EDN or JSON value, or else a string without quotes. */
export function parseInitial(text: string): InitialValue {
  if (text === 'any') return 'any'
  const source = { name: '', text, firstLine: 1 }
  const reader = new EdnReader(source, 0, /"\s*:[\s\d"[{-]|"\s*:(?:true|false|null)/.test(text) ? 'json' : 'edn')
  try {
    const form = reader.next()
    if (form && form.kind !== 'symbol' && !reader.next()) return { value: valueOf(form, source) }
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error
  }
  return { value: escapeEdnString(text) }
}
