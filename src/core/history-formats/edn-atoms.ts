import { ednLiteral } from '../checkers/edn-literals.ts'

/** A keyword's name has no colon. A number that a JavaScript number would confuse with another is a literal. */
export type Atom =
  | { readonly kind: 'atom'; readonly value: string | number | boolean | null }
  | { readonly kind: 'keyword' | 'symbol'; readonly name: string }
  /** No form of EDN, but of Clojure perhaps; `expected` stood there instead. Only whoever needs it complains. */
  | { readonly kind: 'strange'; readonly expected: string }

const words = new Map<string, boolean | null>([
  ['nil', null],
  // In JSON.
  ['null', null],
  ['true', true],
  ['false', false],
])

const integer = /^([+-]?\d+)N?$/
const decimal = /^([+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?)(M?)$/
const hexadecimal = /^0x[\da-fA-F]{1,200}$/
const ratio = /^([+-]?\d{1,200})\/(0*[1-9]\d{0,200})$/

export function atomOf(text: string, notation: 'edn' | 'json'): Atom {
  const word = words.get(text)
  if (word !== undefined) return { kind: 'atom', value: word }
  if (text.startsWith(':')) {
    // `::here` is `:my.namespace/here`, whose first part the file does not tell.
    const name = text.slice(text[1] === ':' ? 2 : 1)
    return name === '' ? { kind: 'strange', expected: 'a form' } : { kind: 'keyword', name }
  }
  if (!/^[+-]?\d/.test(text)) return { kind: 'symbol', name: text }
  const value = numberOf(text, notation)
  return value === undefined ? { kind: 'strange', expected: 'a form' } : { kind: 'atom', value }
}

/** In Clojure, `1`, `1.0`, `1M` and `1/2`, `0.5` are all different numbers. JSON has only one kind of number. */
function numberOf(text: string, notation: 'edn' | 'json'): number | string | undefined {
  const whole = integer.exec(text)?.[1]
  if (whole !== undefined) return integerOf(whole)
  if (hexadecimal.test(text)) return integerOf(String(BigInt(text)))
  const [, above, below] = ratio.exec(text) ?? []
  if (above !== undefined && below !== undefined) return ratioOf(BigInt(above), BigInt(below))
  const [, digits, suffix] = decimal.exec(text) ?? []
  if (digits === undefined) return undefined
  if (suffix === 'M') return ednLiteral(`${withoutTrailingZeros(digits.replace('+', ''))}M`)
  const number = Number(digits)
  if (!Number.isFinite(number)) return ednLiteral(number > 0 ? '##Inf' : '##-Inf')
  if (!Number.isInteger(number) || (notation === 'json' && Number.isSafeInteger(number))) return number + 0
  return ednLiteral(Math.abs(number) < 1e21 ? number.toFixed(1) : String(number))
}

function integerOf(digits: string): number | string {
  // Adding 0 turns -0 into 0.
  const number = Number(digits) + 0
  return Number.isSafeInteger(number) ? number : ednLiteral(digits.replace(/^\+?(-?)0*/, '$1'))
}

function ratioOf(above: bigint, below: bigint): number | string {
  let [divisor, rest] = [below, (above < 0n ? -above : above) % below]
  while (rest > 0n) [divisor, rest] = [rest, divisor % rest]
  return divisor === below ? integerOf(String(above / below)) : ednLiteral(`${above / divisor}/${below / divisor}`)
}

function withoutTrailingZeros(digits: string): string {
  if (!digits.includes('.') || /e/i.test(digits)) return digits
  let end = digits.length
  while (digits[end - 1] === '0') end--
  return digits.slice(0, digits[end - 1] === '.' ? end - 1 : end)
}

const named = new Map([
  ['newline', '\n'],
  ['return', '\r'],
  ['space', ' '],
  ['tab', '\t'],
  ['backspace', '\b'],
  ['formfeed', '\f'],
])

/** Of what follows the backslash; undefined: no such character. */
export function characterOf(text: string): string | undefined {
  const code = /^u([\da-fA-F]{4})$/.exec(text)?.[1]
  if (code !== undefined) return String.fromCharCode(parseInt(code, 16))
  return named.get(text) ?? (/^\S$/u.test(text) ? text : undefined)
}

const escapes = new Map([
  ['"', '"'],
  ['\\', '\\'],
  ['/', '/'],
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['b', '\b'],
  ['f', '\f'],
])

/** What stands between quotes; undefined: some escape in it does not exist. */
export function unescaped(text: string): string | undefined {
  if (!text.includes('\\')) return text
  const parts: string[] = []
  let from = 0
  for (let at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', from)) {
    parts.push(text.slice(from, at))
    const [found, char] = escapeAt(text, at)
    if (char === undefined) return undefined
    parts.push(char)
    from = at + found.length
  }
  parts.push(text.slice(from))
  return parts.join('')
}

function escapeAt(text: string, at: number): readonly [string, string | undefined] {
  const code = /^\\u([\da-fA-F]{4})/.exec(text.slice(at, at + 6))
  if (code) return [code[0], String.fromCharCode(parseInt(code[1] ?? '', 16))]
  const found = text.slice(at, at + 2)
  return [found, escapes.get(found.slice(1))]
}
