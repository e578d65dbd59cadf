import type { AnswerField } from './question-type.ts'

/** Reads what a student typed into a `number` or `vector` field. A text with several readings has none. */

export const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ')

/** Each time unit, with the power of ten that converts it to milliseconds. */
const TIME_UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(?:|ms|msecs?|millis|milli ?seconds?)$/, 0],
  [/^(?:s|secs?|seconds?)$/, 3],
  [/^(?:[μu]s|micro ?seconds?)$/, -3],
]

/** The words that may follow a count. Others can change its meaning, as in "3 thousand" or "3 per node". */
const COUNTED_NOUNS = { message: ['message', 'msg'], replica: ['replica', 'server', 'node'], tick: ['tick'] }
const FILLER_WORDS = ['in', 'total', 'sent']

/** Unicode lists the digits of every script from 0 to 9. */
function toAsciiDigit(digit: string): string {
  const code = digit.codePointAt(0) ?? 0
  let first = code
  while (/\p{Nd}/u.test(String.fromCodePoint(first - 1))) first--
  return String((code - first) % 10)
}

/** Gives each digit and sign one spelling. Removes a leading name such as "R =", and final punctuation. */
const normalize = (text: string): string =>
  text
    // NFKC would turn "3²" into "32".
    .replaceAll(/\p{No}/gu, '?')
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/\p{Nd}/gu, toAsciiDigit)
    .replaceAll(/[\p{Pd}−ー]/gu, '-')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[、،]/g, ',')
    .replaceAll(/[。٫]/g, '.')
    .replace(/\+ ?\/? ?-|-\/\+|∓/, '±')
    .replace(/^[\p{L}() ]*[=:≈]/u, '')
    .replace(/[.,;] ?$/, '')
    .trim()

function readVector(text: string, size: number): number[] | undefined {
  const list = text.replace(/^[\p{Ps}< ]+/u, '').replace(/[\p{Pe}> ]+$/u, '')
  // A phone's number pad may have no comma, so "210" and "2.1.0" also mean (2,1,0).
  const separators = [/^\d+$/.test(list) ? '' : / ?[,;|] ?| /, '.', '-', '/', ':']
  // An entry may have the name of its process, as in "P1: 2".
  const named = list.replaceAll(/(p\d) ?[:=] ?/g, '$1=')
  return separators
    .map((mark) => named.split(mark).map((entry, i) => entry.trim().replace(`p${i + 1}=`, '')))
    .find((entries) => entries.length === size && entries.every((entry) => /^\d{1,15}$/.test(entry)))
    ?.map(Number)
}

function isCountedNoun({ unit, label }: AnswerField, word: string): boolean {
  // A count of messages has the message type as its label.
  const nouns = unit && unit !== 'ms' ? [...COUNTED_NOUNS[unit], label.toLowerCase()] : []
  return nouns.some((noun) => [noun, `${noun}s`, noun.replace(/y$/, 'ies'), ...FILLER_WORDS].includes(word))
}

function readNumber(text: string, field: AnswerField): number | undefined {
  const bare = replaceNumberWord(stripBrackets(text))
  const [, sign, digits, words = ''] = /^([+±-]?) ?(\d{1,15}|\d{0,15}[.,]\d{1,15}) ?([\p{L} ]*)$/u.exec(bare) ?? []
  if (digits === undefined || isAmbiguous(digits)) return undefined
  if (sign === '±' && !field.isErrorBound) return undefined

  const decimal = `${sign === '-' ? '-' : ''}${digits.replace(',', '.')}`
  return field.unit === 'ms' ? toMilliseconds(decimal, words) : toCount(field, decimal, words)
}

const stripBrackets = (text: string): string =>
  text
    .replace(/^<(.*)>$/, '$1')
    .replaceAll(/[\p{Ps}\p{Pe} ]+/gu, ' ')
    .trim()

const replaceNumberWord = (text: string): string =>
  text.replace(/^[a-z]+/, (word) => {
    if (word === 'none') return '0'
    return NUMBER_WORDS.includes(word) ? String(NUMBER_WORDS.indexOf(word)) : word
  })

/** "1,000" and "1.000" mean 1 in some countries, and 1000 in others. */
const isAmbiguous = (digits: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)

function toMilliseconds(decimal: string, unit: string): number | undefined {
  const [, exponent] = TIME_UNITS.find(([pattern]) => pattern.test(unit)) ?? []
  return exponent === undefined ? undefined : Number(`${decimal}e${exponent}`)
}

function toCount(field: AnswerField, decimal: string, words: string): number | undefined {
  const isCount = words === '' || words.split(' ').every((word) => isCountedNoun(field, word))
  return isCount && Number.isInteger(Number(decimal)) ? Number(decimal) : undefined
}

/** Returns the entries of a vector, or a list of one number in the field's unit. Returns `undefined` if it cannot. */
export function readTypedNumbers(field: AnswerField, text: string): readonly number[] | undefined {
  if (field.type === 'vector') return readVector(normalize(text), field.size)
  const number = readNumber(normalize(text), field)
  return number === undefined ? undefined : [number]
}

export function describeExpectedNotation(field: AnswerField): string {
  if (field.type === 'vector') return `Type ${field.size} whole numbers with commas between them.`
  return field.unit === 'ms' ? 'Type one number, in milliseconds.' : 'Type only a whole number.'
}
