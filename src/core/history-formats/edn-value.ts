import { toCanonicalEdn, ednLiteral, getEdnLiteralText } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { EdnReader, type Form } from './edn.ts'
import { errorAt } from './error.ts'
import { foundAt, type Source } from './source.ts'

/**
 * The value of a form. Two forms give equal values exactly if Clojure's `=` holds for them: a list equals a vector, and maps and sets
 * have no order. Throws a `HistoryError` for a form that is not EDN, and for a duplicate in a map or set.
 */
export function valueOf(form: Form | undefined, source: Source): Value {
  if (form === undefined) return null
  const textOf = (part: Form): string => toCanonicalEdn(valueOf(part, source))
  const distinct = (parts: readonly Form[]): readonly string[] => {
    const texts = new Set<string>()
    for (const part of parts) {
      const text = textOf(part)
      if (texts.has(text))
        throw errorAt(source, part.at, `found ${text} a second time`, 'no duplicates in a map or set')
      texts.add(text)
    }
    return [...texts]
  }
  switch (form.kind) {
    case 'atom':
      return form.value
    case 'keyword':
      return ednLiteral(`:${form.name}`)
    case 'symbol':
      return ednLiteral(form.name)
    case 'list':
      return form.items.map((item) => valueOf(item, source))
    case 'set':
      return ednLiteral(`#{${distinct(form.items).toSorted().join(' ')}}`)
    case 'map': {
      const keys = distinct(form.entries.map(([key]) => key))
      return mapLiteral(form.entries.map(([, value], i) => `${keys[i]} ${textOf(value)}`))
    }
    case 'tagged': {
      const text = textOf(form.form)
      return ednLiteral(`#${form.tag}${form.tag === '' ? '' : ' '}${form.tag === 'uuid' ? text.toLowerCase() : text}`)
    }
    case 'strange':
      throw errorAt(source, form.at, `found ${foundAt(source.text, form.at)}`, form.expected)
  }
}

/** A map from entries such as `:a 1`, in any order. */
export const mapLiteral = (entries: readonly string[]): string => ednLiteral(`{${entries.toSorted().join(', ')}}`)

/** Of a keyword, a symbol or a text; undefined: it is none of these. */
export function nameIn(form: Form | undefined): string | undefined {
  if (form === undefined) return undefined
  if (form.kind === 'keyword' || form.kind === 'symbol') return form.name
  return form.kind === 'atom' && typeof form.value === 'string' ? nameOf(form.value) : undefined
}

/** A string itself, a keyword without its colon, or the text of another literal. Undefined for any other value. */
export const nameOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? (getEdnLiteralText(value)?.replace(/^:/, '') ?? value) : undefined

/** The members of a set, or undefined for any other value. */
export function membersOf(value: Value): readonly Value[] | undefined {
  const { form, source } = reread(value, '#{')
  return form?.kind === 'set' ? form.items.map((item) => valueOf(item, source)) : undefined
}

export const isCollection = (value: Value): boolean =>
  Array.isArray(value) || getEdnLiteralText(value)?.startsWith('#{') === true

/** The entries of a map, or undefined for any other value. */
export function entriesOf(value: Value): readonly (readonly [key: Value, value: Value])[] | undefined {
  const { form, source } = reread(value, '{')
  if (form?.kind !== 'map') return undefined
  return form.entries.map(([key, held]) => [valueOf(key, source), valueOf(held, source)])
}

function reread(value: Value, opening: string): { readonly form: Form | undefined; readonly source: Source } {
  const source = { name: 'a value', text: getEdnLiteralText(value) ?? '', firstLine: 1 }
  return { form: source.text.startsWith(opening) ? new EdnReader(source).next() : undefined, source }
}
