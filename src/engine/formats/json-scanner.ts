import { historyErrorAt } from './parse-error.ts'
import { quoteSourceAtOffset, type NamedSourceText } from './source-text.ts'

/** A JSON (RFC 8259) scanner that locates errors. `JSON.parse` does not report positions consistently. */

type Token = 'text' | 'scalar' | '[' | '{' | ']' | '}' | ',' | ':'
const valueTokens: readonly Token[] = ['text', 'scalar', '[', '{']

const tooDeep = 'fewer levels of nesting'

/** The tokens allowed in each parser state. The keys are also used in error messages. */
const grammar = {
  'a value': valueTokens,
  "a value or ']'": [...valueTokens, ']'],
  'a field name': ['text'],
  "a field name or '}'": ['text', '}'],
  "':'": [':'],
  "',' or ']'": [',', ']'],
  "',' or '}'": [',', '}'],
  'the end of the input': [],
  [tooDeep]: [],
} as const satisfies Record<string, readonly Token[]>
type Expected = keyof typeof grammar

/** Nesting limit that bounds memory use. Hand-written JSON is far shallower. */
const MAX_DEPTH = 10_000

export type JsonPath = readonly (string | number)[]

export interface JsonSyntaxError {
  readonly offset: number
  readonly expected: string
}

export function locateJsonSyntaxError(text: string, maxDepth = MAX_DEPTH): JsonSyntaxError {
  return scan(text, () => false, maxDepth)
}

/** Parses JSON. Throws a `HistoryParseError` with the line and column of a syntax error. */
export function parseJsonSource(source: NamedSourceText): unknown {
  const { text } = source
  try {
    if (!isJsonTooDeep(text)) return JSON.parse(text)
  } catch {
    // Fall through to an error that includes the location.
  }
  const { offset, expected } = locateJsonSyntaxError(text)
  throw historyErrorAt(source, offset, `invalid JSON: found ${quoteSourceAtOffset(text, offset)}`, expected)
}

/** Returns the offset of the value at `path` in valid JSON, or of its nearest ancestor if it is missing. */
export function findJsonOffset(text: string, path: JsonPath): number {
  let nearest = 0
  scan(text, (offset, open) => {
    if (open.length > path.length || !open.every(({ key }, depth) => key === path[depth])) return false
    nearest = offset
    return open.length === path.length
  })
  return nearest
}

/** Returns the first of `names` to occur as a key of the top-level object, or of an array's first object. */
export function findFirstJsonField<Name extends string>(text: string, names: readonly Name[]): Name | undefined {
  let found: Name | undefined
  scan(text, (_, open) => {
    const [outer, inner] = open
    if (outer?.isObject === false && outer.key !== 0) return true
    const object = outer?.isObject ? outer : inner
    const isField = object?.isObject === true && object === open.at(-1)
    found = isField ? names.find((name) => name === object.key) : undefined
    return found !== undefined
  })
  return found
}

/** Returns true if JSON is nested deeply enough to exhaust memory. A quick bracket count is confirmed by a scan. */
export function isJsonTooDeep(text: string, maxDepth = MAX_DEPTH): boolean {
  let depth = 0
  for (let at = 0; at < text.length && depth <= maxDepth; at++) {
    const char = text.charCodeAt(at)
    // 0x5b and 0x7b are `[` and `{`; 0x5d and 0x7d are `]` and `}`.
    if (char === 0x5b || char === 0x7b) depth++
    else if (char === 0x5d || char === 0x7d) depth--
  }
  return depth > maxDepth && locateJsonSyntaxError(text, maxDepth).expected === tooDeep
}

/** An object or array that the scanner is inside of, with the key or index being read. */
interface Frame {
  readonly isObject: boolean
  readonly key: string | number
}

/** Scans JSON, calling `visit` with each value's offset and ancestors. Stops on an error or if it returns true. */
function scan(
  text: string,
  visit: (offset: number, open: readonly Frame[]) => boolean,
  maxDepth = MAX_DEPTH,
): { readonly offset: number; readonly expected: Expected } {
  const open: Frame[] = []
  let expected: Expected = 'a value'
  for (let offset = 0; ;) {
    while (' \t\r\n'.includes(text[offset] ?? '-')) offset++
    const lexeme = readLexeme(text, offset)
    const token = classifyLexeme(lexeme)
    const allowed: readonly Token[] = grammar[expected]
    if (token === undefined || !allowed.includes(token)) return { offset, expected }

    const top = open.at(-1)
    const isName = expected.startsWith('a field name')
    if (isName && token === 'text') open[open.length - 1] = { isObject: true, key: parseKey(lexeme) }
    if (!isName && valueTokens.includes(token) && visit(offset, open)) return { offset, expected }
    if (token === ',' && top && !top.isObject) open[open.length - 1] = { ...top, key: Number(top.key) + 1 }
    if (token === ']' || token === '}') open.pop()
    if (token === '[' || token === '{') open.push({ isObject: token === '{', key: 0 })
    expected = open.length > maxDepth ? tooDeep : nextExpected(token, expected, open.at(-1))
    offset += lexeme.length
  }
}

function nextExpected(token: Token, expected: Expected, parent: Frame | undefined): Expected {
  switch (token) {
    case '[':
      return "a value or ']'"
    case '{':
      return "a field name or '}'"
    case ':':
      return 'a value'
    case ',':
      return parent?.isObject ? 'a field name' : 'a value'
    case 'text':
      if (expected.startsWith('a field name')) return "':'"
  }
  if (parent === undefined) return 'the end of the input'
  return parent.isObject ? "',' or '}'" : "',' or ']'"
}

const parseKey = (lexeme: string) => JSON.parse(lexeme) as string

function classifyLexeme(lexeme: string): Token | undefined {
  if (lexeme === '') return undefined
  if (lexeme.startsWith('"')) return 'text'
  return '[]{},:'.includes(lexeme) ? (lexeme as Token) : 'scalar'
}

const nonStringLexeme = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null|[[\]{},:]/y
const escape = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y

function readLexeme(text: string, offset: number): string {
  if (text[offset] === '"') return readString(text, offset)
  nonStringLexeme.lastIndex = offset
  return nonStringLexeme.exec(text)?.[0] ?? ''
}

/** Scans a string literal with a loop, because a regular expression could overflow the stack. */
function readString(text: string, offset: number): string {
  for (let at = offset + 1; at < text.length; at++) {
    const char = text.charCodeAt(at)
    if (char === 0x22) return text.slice(offset, at + 1)
    if (char < 0x20) return ''
    if (char !== 0x5c) continue
    escape.lastIndex = at
    const found = escape.exec(text)?.[0]
    if (found === undefined) return ''
    at += found.length - 1
  }
  return ''
}
