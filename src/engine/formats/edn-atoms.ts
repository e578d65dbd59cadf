import { encodeEdnLiteral } from '#engine/checkers/history/edn-literals.ts'

/** An EDN scalar. Keyword names omit the colon. Numbers that a JS `number` cannot tell apart are kept as text. */
export type EdnAtom =
  | { readonly kind: 'atom'; readonly value: string | number | boolean | null }
  | { readonly kind: 'keyword' | 'symbol'; readonly name: string }
  /** Invalid EDN, possibly valid Clojure. Reported as an error only if its value is needed. */
  | { readonly kind: 'invalid'; readonly expected: string }

const constants = new Map<string, boolean | null>([
  ['nil', null],
  ['null', null],
  ['true', true],
  ['false', false],
])

const integer = /^([+-]?\d+)N?$/
const decimal = /^([+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?)(M?)$/
const hexadecimal = /^0x[\da-fA-F]{1,200}$/
const ratio = /^([+-]?\d{1,200})\/(0*[1-9]\d{0,200})$/

export function parseEdnAtom(text: string, notation: 'edn' | 'json'): EdnAtom {
  const constant = constants.get(text)
  if (constant !== undefined) return { kind: 'atom', value: constant }
  if (text.startsWith(':')) {
    // `::foo` means `:my.namespace/foo`, but the file does not record the namespace.
    const name = text.slice(text[1] === ':' ? 2 : 1)
    return name === '' ? { kind: 'invalid', expected: 'a form' } : { kind: 'keyword', name }
  }
  if (!/^[+-]?\d/.test(text)) return { kind: 'symbol', name: text }
  const value = parseNumber(text, notation)
  return value === undefined ? { kind: 'invalid', expected: 'a form' } : { kind: 'atom', value }
}

/** Parses a number. In EDN, `1`, `1.0` and `1M` stay distinct, as in Clojure. JSON has only one number type. */
function parseNumber(text: string, notation: 'edn' | 'json'): number | string | undefined {
  const whole = integer.exec(text)?.[1]
  if (whole !== undefined) return parseInteger(whole)
  if (hexadecimal.test(text)) return parseInteger(String(BigInt(text)))
  const [, numerator, denominator] = ratio.exec(text) ?? []
  if (numerator !== undefined && denominator !== undefined) return reduceRatio(BigInt(numerator), BigInt(denominator))
  const [, digits, suffix] = decimal.exec(text) ?? []
  if (digits === undefined) return undefined
  if (suffix === 'M') return encodeEdnLiteral(`${trimTrailingZeros(digits.replace('+', ''))}M`)
  const number = Number(digits)
  if (!Number.isFinite(number)) return encodeEdnLiteral(number > 0 ? '##Inf' : '##-Inf')
  if (!Number.isInteger(number) || (notation === 'json' && Number.isSafeInteger(number))) return number + 0
  return encodeEdnLiteral(Math.abs(number) < 1e21 ? number.toFixed(1) : String(number))
}

function parseInteger(digits: string): number | string {
  // Adding 0 turns -0 into 0.
  const number = Number(digits) + 0
  return Number.isSafeInteger(number) ? number : encodeEdnLiteral(digits.replace(/^\+?(-?)0*/, '$1'))
}

function reduceRatio(numerator: bigint, denominator: bigint): number | string {
  let divisor = denominator
  let rest = (numerator < 0n ? -numerator : numerator) % denominator
  while (rest > 0n) [divisor, rest] = [rest, divisor % rest]
  return divisor === denominator
    ? parseInteger(String(numerator / denominator))
    : encodeEdnLiteral(`${numerator / divisor}/${denominator / divisor}`)
}

function trimTrailingZeros(digits: string): string {
  if (!digits.includes('.') || /e/i.test(digits)) return digits
  let end = digits.length
  while (digits[end - 1] === '0') end--
  return digits.slice(0, digits[end - 1] === '.' ? end - 1 : end)
}

const namedCharacters = new Map([
  ['newline', '\n'],
  ['return', '\r'],
  ['space', ' '],
  ['tab', '\t'],
  ['backspace', '\b'],
  ['formfeed', '\f'],
])

/** Parses the text after the backslash of a character literal. Returns `undefined` if it is invalid. */
export function parseEdnCharacter(text: string): string | undefined {
  const code = /^u([\da-fA-F]{4})$/.exec(text)?.[1]
  if (code !== undefined) return String.fromCharCode(parseInt(code, 16))
  return namedCharacters.get(text) ?? (/^\S$/u.test(text) ? text : undefined)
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

export function unescapeEdnString(text: string): string | undefined {
  if (!text.includes('\\')) return text
  let isValid = true
  const unescaped = text.replaceAll(/\\(?:u([\da-fA-F]{4})|([^]?))/g, (_, code?: string, char: string = '') => {
    if (code !== undefined) return String.fromCharCode(parseInt(code, 16))
    isValid &&= escapes.has(char)
    return escapes.get(char) ?? ''
  })
  return isValid ? unescaped : undefined
}
