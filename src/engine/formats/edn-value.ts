import { toCanonicalEdn, encodeEdnLiteral, getEdnLiteralText } from '#engine/checkers/history/edn-literals.ts'
import type { Value } from '#engine/simulator/protocol.ts'
import { EdnReader, type EdnForm } from './edn-reader.ts'
import { historyErrorAt, unexpectedTextError } from './parse-error.ts'
import type { NamedSourceText } from './source-text.ts'

/**
 * Converts an EDN form to a value. Two values are equal exactly if Clojure's `=` holds for their forms: a list equals a
 * vector, and maps and sets are unordered. Throws `HistoryParseError` for invalid EDN and for a duplicate in a map or set.
 */
export function ednFormToValue(form: EdnForm | undefined, source: NamedSourceText): Value {
  if (form === undefined) return null
  switch (form.kind) {
    case 'atom':
      return form.value
    case 'keyword':
      return encodeEdnLiteral(`:${form.name}`)
    case 'symbol':
      return encodeEdnLiteral(form.name)
    case 'list':
      return form.items.map((item) => ednFormToValue(item, source))
    case 'set':
      return encodeEdnLiteral(`#{${toDistinctTexts(form.items, source).toSorted().join(' ')}}`)
    case 'map': {
      const keys = toDistinctTexts(
        form.entries.map(([key]) => key),
        source,
      )
      return ednMapLiteral(form.entries.map(([, value], i) => `${keys[i]} ${toText(value, source)}`))
    }
    case 'tagged': {
      const text = toText(form.form, source)
      return encodeEdnLiteral(
        `#${form.tag}${form.tag === '' ? '' : ' '}${form.tag === 'uuid' ? text.toLowerCase() : text}`,
      )
    }
    case 'invalid':
      throw unexpectedTextError(source, form.at, form.expected)
  }
}

const toText = (form: EdnForm, source: NamedSourceText): string => toCanonicalEdn(ednFormToValue(form, source))

function toDistinctTexts(forms: readonly EdnForm[], source: NamedSourceText): readonly string[] {
  const texts = new Set<string>()
  for (const form of forms) {
    const text = toText(form, source)
    if (texts.has(text))
      throw historyErrorAt(source, form.at, `found ${text} a second time`, 'no duplicates in a map or set')
    texts.add(text)
  }
  return [...texts]
}

/** Builds a canonical EDN map from entries such as `:a 1`, given in any order. */
export const ednMapLiteral = (entries: readonly string[]): string =>
  encodeEdnLiteral(`{${entries.toSorted().join(', ')}}`)

export function getEdnFormName(form: EdnForm | undefined): string | undefined {
  if (form === undefined) return undefined
  if (form.kind === 'keyword' || form.kind === 'symbol') return form.name
  return form.kind === 'atom' && typeof form.value === 'string' ? getEdnName(form.value) : undefined
}

/** Returns a string as is, an EDN literal as text (a keyword without its colon), or else `undefined`. */
export const getEdnName = (value: unknown): string | undefined =>
  typeof value === 'string' ? (getEdnLiteralText(value)?.replace(/^:/, '') ?? value) : undefined

export function getEdnSetMembers(value: Value): readonly Value[] | undefined {
  const literal = parseLiteral(value, '#{')
  if (literal?.form?.kind !== 'set') return undefined
  return literal.form.items.map((item) => ednFormToValue(item, literal.source))
}

export const isEdnListOrSet = (value: Value): boolean =>
  Array.isArray(value) || getEdnLiteralText(value)?.startsWith('#{') === true

export function getEdnMapEntries(value: Value): readonly (readonly [key: Value, value: Value])[] | undefined {
  const literal = parseLiteral(value, '{')
  if (literal?.form?.kind !== 'map') return undefined
  const { form, source } = literal
  return form.entries.map(([key, item]) => [ednFormToValue(key, source), ednFormToValue(item, source)])
}

function parseLiteral(value: Value, prefix: string) {
  const text = getEdnLiteralText(value)
  if (!text?.startsWith(prefix)) return undefined
  const source = { name: 'a value', text, firstLine: 1 }
  return { form: new EdnReader(source).next(), source }
}

export const isSameEdnValue = (a: Value, b: Value): boolean => a === b || toCanonicalEdn(a) === toCanonicalEdn(b)

export const asListOrEmpty = (value: Value | undefined): readonly Value[] => (Array.isArray(value) ? value : [])
