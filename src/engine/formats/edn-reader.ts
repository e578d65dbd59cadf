import { encodeEdnLiteral, escapeEdnString } from '#engine/checkers/history/edn-literals.ts'
import { parseEdnAtom, parseEdnCharacter, unescapeEdnString, type EdnAtom } from './edn-atoms.ts'
import { historyErrorAt, unexpectedTextError } from './parse-error.ts'
import { getSourceLocation, type NamedSourceText } from './source-text.ts'

/** A parsed EDN (https://github.com/edn-format/edn) or JSON value, with its offset `at` in the text. */
export type EdnForm = { readonly at: number } & (
  | EdnAtom
  | { readonly kind: 'list'; readonly items: readonly EdnForm[] }
  | { readonly kind: 'set'; readonly items: readonly EdnForm[] }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [EdnForm, EdnForm])[] }
  | { readonly kind: 'tagged'; readonly tag: string; readonly form: EdnForm }
)

/** Nesting limit that prevents a stack overflow. Real histories are far shallower. */
const MAX_DEPTH = 100

const closing = { '(': ')', '[': ']', '{': '}', '#{': '}' } as const

interface OpenBracket {
  readonly at: number
  readonly bracket: keyof typeof closing
}

/** Yields the top-level forms, or the items if the text is one list or vector. Throws `HistoryParseError`. */
export function* readEdnForms(source: NamedSourceText, notation: keyof typeof patterns): Generator<EdnForm, void> {
  const reader = new EdnReader(source, 0, notation)
  const open = reader.enter()
  if (open) for (let form = reader.nextIn(open); form; form = reader.nextIn(open)) yield form
  for (let form = reader.next(); form; form = reader.next()) {
    if (open) throw unexpectedTextError(source, form.at, 'the end of the input')
    yield form
  }
}

const patterns = {
  edn: { blank: /[\s,]*/y, atom: /[^\s,;"\\()[\]{}]+/y },
  json: { blank: /[\s,:]*/y, atom: /[^\s,:"\\()[\]{}]+/y },
} as const

/** Clojure's output for an object with no EDN representation, e.g. `#<Socket unconnected>`. */
const unreadable = /#<[^]*?>(?=[\s,)\]}]|$)/y

/** Adds an offset to an atom. A spread would be several times slower. */
function locateAtom(atom: EdnAtom, at: number): EdnForm {
  if (atom.kind === 'atom') return { at, kind: atom.kind, value: atom.value }
  return atom.kind === 'invalid'
    ? { at, kind: atom.kind, expected: atom.expected }
    : { at, kind: atom.kind, name: atom.name }
}

export class EdnReader {
  offset: number
  private readonly source: NamedSourceText
  private readonly notation: keyof typeof patterns
  private readonly patterns: (typeof patterns)[keyof typeof patterns]

  constructor(source: NamedSourceText, offset = 0, notation: keyof typeof patterns = 'edn') {
    this.source = source
    this.offset = offset
    this.notation = notation
    this.patterns = patterns[notation]
  }

  enter(): OpenBracket | undefined {
    this.skip(0)
    const at = this.offset
    const bracket = this.source.text[at]
    if (bracket !== '[' && bracket !== '(') return undefined
    this.offset++
    return { at, bracket }
  }

  /** Returns the next form, or `undefined` at the end of the text. Throws `HistoryParseError`. */
  next(depth = 0): EdnForm | undefined {
    this.skip(depth)
    return this.offset < this.source.text.length ? this.readForm(depth) : undefined
  }

  /** Returns the next item, or `undefined` at the closing bracket. Throws `HistoryParseError`. */
  nextIn({ at, bracket }: OpenBracket, depth = 0): EdnForm | undefined {
    const { source } = this
    this.skip(depth)
    if (this.offset >= source.text.length) {
      const { line, column } = getSourceLocation(source, at)
      throw this.unexpectedEnd(`'${closing[bracket]}' to close the '${bracket}' on line ${line}, column ${column}`)
    }
    if (source.text[this.offset] !== closing[bracket]) return this.readForm(depth)
    this.offset++
    return undefined
  }

  private readForm(depth: number): EdnForm {
    const at = this.offset
    this.assertDepth(depth)
    const first = this.source.text[at]
    switch (first) {
      case '(':
      case '[':
        return { at, kind: 'list', items: this.readItems({ at, bracket: first }, depth) }
      case '{':
        return { at, kind: 'map', entries: this.readEntries({ at, bracket: first }, depth) }
      case '#':
        return this.readDispatch(at, depth)
      case '"':
        return locateAtom(this.readString(), at)
      case '\\':
        return locateAtom(this.readCharacter(), at)
      case ')':
      case ']':
      case '}':
        throw historyErrorAt(this.source, at, `found an unmatched '${first}'`, 'a form')
    }
    return locateAtom(parseEdnAtom(this.consume(this.patterns.atom), this.notation), at)
  }

  private readItems(open: OpenBracket, depth: number): readonly EdnForm[] {
    this.offset = open.at + open.bracket.length
    const items: EdnForm[] = []
    for (let item = this.nextIn(open, depth + 1); item; item = this.nextIn(open, depth + 1)) items.push(item)
    return items
  }

  private readEntries(open: OpenBracket, depth: number): readonly (readonly [EdnForm, EdnForm])[] {
    const items = this.readItems(open, depth)
    const unpaired = items.length % 2 === 1 ? items.at(-1) : undefined
    if (unpaired) throw unexpectedTextError(this.source, unpaired.at, 'a value for this key')
    const entries: (readonly [EdnForm, EdnForm])[] = []
    for (let i = 0; i < items.length; i += 2) entries.push([items[i] as EdnForm, items[i + 1] as EdnForm])
    return entries
  }

  private readDispatch(at: number, depth: number): EdnForm {
    const { text } = this.source
    if (text[at + 1] === '{') return { at, kind: 'set', items: this.readItems({ at, bracket: '#{' }, depth) }
    const tag = this.consume(unreadable) || this.consume(this.patterns.atom)
    if (tag.startsWith('##')) return { at, kind: 'atom', value: encodeEdnLiteral(tag) }
    // `#:jepsen{:type :ok}` is a namespaced map, and `#"a+"` is a regular expression.
    const isTag = /^#(?::|[A-Za-z])/.test(tag)
    if (!isTag && !(tag === '#' && /["(]/.test(text[this.offset] ?? '')))
      return { at, kind: 'invalid', expected: 'a set, a tag or a discarded form' }
    const form = this.next(depth + 1)
    if (!form) throw this.unexpectedEnd(`a form for the tag ${tag}`)
    return { at, kind: 'tagged', tag: tag.slice(1), form }
  }

  private readString(): EdnAtom {
    const { text } = this.source
    const start = this.offset + 1
    let end = start
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1
    if (end >= text.length) {
      const { line, column } = getSourceLocation(this.source, this.offset)
      throw this.unexpectedEnd(`'"' to close the string that starts on line ${line}, column ${column}`)
    }
    this.offset = end + 1
    const value = unescapeEdnString(text.slice(start, end))
    return value === undefined
      ? { kind: 'invalid', expected: 'a string with valid EDN escapes' }
      : { kind: 'atom', value: escapeEdnString(value) }
  }

  private readCharacter(): EdnAtom {
    const at = this.offset
    // Always consume the first character, which may be a delimiter, as in `\(`.
    this.offset += 2
    const value = parseEdnCharacter(this.source.text.slice(at + 1, this.offset) + this.consume(this.patterns.atom))
    if (value === undefined) return { kind: 'invalid', expected: 'a character' }
    const name = /\w/.test(value) ? value : `u${value.charCodeAt(0).toString(16).padStart(4, '0')}`
    return { kind: 'atom', value: encodeEdnLiteral(`\\${name}`) }
  }

  private skip(depth: number): void {
    const { text } = this.source
    for (;;) {
      this.consume(this.patterns.blank)
      if (text[this.offset] === ';') {
        const end = text.indexOf('\n', this.offset)
        this.offset = end < 0 ? text.length : end
      } else if (text[this.offset] === '^' || text.startsWith('#_', this.offset)) {
        // Metadata such as `^{:line 3}` is discarded too.
        this.assertDepth(depth)
        this.offset += text[this.offset] === '^' ? 1 : 2
        if (!this.next(depth + 1)) throw this.unexpectedEnd('a form to discard')
      } else return
    }
  }

  private assertDepth(depth: number): void {
    if (depth <= MAX_DEPTH) return
    throw historyErrorAt(this.source, this.offset, 'found too many levels of nesting', `at most ${MAX_DEPTH} levels`)
  }

  private consume(pattern: RegExp): string {
    const { text } = this.source
    const start = (pattern.lastIndex = this.offset)
    if (pattern.test(text)) this.offset = pattern.lastIndex
    return text.slice(start, this.offset)
  }

  private unexpectedEnd(expected: string) {
    return historyErrorAt(this.source, this.source.text.length, 'found the end of the input', expected)
  }
}
