/**
 * Describes typed answers in the patterns of Moodle's short-answer field. There, `*` matches any text, case is ignored,
 * and the first pattern that matches decides. `*1*0*` accepts any brackets and separators, but also "1, 2, 0". So it
 * comes after patterns that reject every surplus symbol.
 */
import type { AnswerField } from '#practice/questions/question-type.ts'
import { NUMBER_WORDS, readTypedNumbers } from '#practice/questions/typed-numbers.ts'

/** The patterns for a right answer, in the order in which Moodle must try them. */
export interface TypedPatterns {
  /** Whole texts that are right. Moodle shows the first one as the right answer. */
  readonly exact: readonly string[]
  /** A step sees only the texts that no earlier step has rejected or accepted. */
  readonly steps: readonly { readonly rejected: readonly string[]; readonly accepted: readonly string[] }[]
}

const DIGITS = Array.from('0123456789')
const MINUS_SIGNS = ['-', '−', '–']
/** The micro sign and the Greek letter look the same, but Moodle tells them apart. */
const MICROSECONDS = ['µ', 'μ', 'us', 'mic']
/** Parts of the names of time units other than seconds and milliseconds. */
const OTHER_UNITS = [...MICROSECONDS, 'ns', 'nano', 'min']

const toPattern = (parts: readonly string[]): string => `*${parts.join('*')}*`

/** Returns patterns for the texts that contain one of `symbols` more often than `items` do. */
function rejectSurplus(symbols: readonly string[], items: readonly string[]): string[] {
  const text = items.join(' ').toLowerCase()
  return [...new Set(symbols)].map((symbol) => toPattern(text.split(symbol.toLowerCase()).map(() => symbol)))
}

/** Keeps the texts that the Practice page reads as `numbers`. */
const keepReadable = (field: AnswerField, numbers: readonly number[], texts: readonly string[]): string[] =>
  texts.filter((text) => readTypedNumbers(field, text)?.join() === numbers.join())

const inSeconds = (numeral: string): string[] => [`${numeral} s`, `${numeral}s`]

export function getNumberPatterns(field: AnswerField, number: number): TypedPatterns {
  const size = String(Math.abs(number))
  const accept = (texts: readonly string[]) =>
    texts
      .flatMap((text) => [text, text.replace('.', ',')])
      .flatMap((text) => (number < 0 ? MINUS_SIGNS.map((sign) => toPattern([sign, text])) : toPattern([text])))
  const micros = String(Math.round(Math.abs(number) * 1000))
  const inMicros = MICROSECONDS.flatMap((unit) => [`${micros} ${unit}`, `${micros}${unit}`])
  const wrongSigns = field.isErrorBound
    ? // A minus sign after the start can be part of "+/-".
      MINUS_SIGNS.map((sign) => `${sign}*`)
    : ['±', ...(number < 0 ? ['+'] : MINUS_SIGNS)].map((sign) => toPattern([sign]))
  const seconds = [String(Math.abs(number) / 1000), (Math.abs(number) / 1000).toFixed(3)]
  const wrongUnits = [
    ...OTHER_UNITS.map((unit) => toPattern([size, unit])),
    ...[size, '0'].flatMap(inSeconds).map((text) => toPattern([text])),
  ]
  const isTime = field.unit === 'ms'
  const word = NUMBER_WORDS[number] ?? ''
  return {
    exact: keepReadable(field, [number], [`${number}`, word, 'none']),
    // Decimals can add zeros, so surplus zeros are rejected last.
    steps: [
      {
        rejected: [...rejectSurplus(DIGITS.slice(1), [size]), ...wrongSigns],
        accepted: isTime ? accept(seconds.flatMap((numeral) => inSeconds(numeral.replace(/^0\./, '.')))) : [],
      },
      { rejected: [], accepted: isTime ? accept(inMicros) : [] },
      { rejected: isTime ? wrongUnits : [], accepted: accept([`${size}.0`]) },
      {
        rejected: [...rejectSurplus(['0'], [size]), toPattern([`.${size}`]), toPattern([`,${size}`])],
        accepted: [...accept([size]), ...(word && field.unit ? [`${word} ${field.unit}*`] : [])],
      },
    ],
  }
}

export function getVectorPatterns(field: AnswerField, vector: readonly number[]): TypedPatterns {
  const entries = vector.map(String)
  const named = entries.flatMap((entry, i) => [`P${i + 1}`, entry])
  return {
    exact: keepReadable(field, vector, [`(${entries.join(',')})`, entries.join(',')]),
    steps: [named, entries].map((items) => ({ rejected: rejectSurplus(DIGITS, items), accepted: [toPattern(items)] })),
  }
}

/** `names` are the names of all options, and `orders` are the right lists of names. */
export function getOrderPatterns(names: readonly string[], orders: readonly (readonly string[])[]): TypedPatterns {
  const [first = []] = orders
  const join = (separators: readonly string[]) => orders.flatMap((order) => separators.map((mark) => order.join(mark)))
  // A name that is surplus in one right order can be needed in another.
  if (orders.some((order) => order.toSorted().join() !== first.toSorted().join()))
    return { exact: join([', ', ',', ' ', '; ', ';', ' → ', '→', ' -> ', '->']), steps: [] }
  const rejected = rejectSurplus([...names, ...(names.some((name) => /^\d+$/.test(name)) ? DIGITS : [])], first)
  return { exact: join([', ']), steps: [{ rejected, accepted: first.length === 0 ? [] : orders.map(toPattern) }] }
}
