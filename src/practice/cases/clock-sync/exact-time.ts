import { NotationError, type NotationLine } from '../notation.ts'

/**
 * A time is kept as written, and computed as a multiple of 10⁻⁴⁰, so that sums and halves are exact. A time with a
 * unit or with hours and minutes is computed in seconds.
 */

const MAX_DIGITS = 30
const SCALE_DIGITS = 40
const TIME = /^([+-]?)(?:(\d+):(\d\d)(?::(\d\d)(?:\.(\d+))?)?|(?=\.?\d)(\d*)(?:\.(\d*))?(us|μs|ms|s|min|h)?)$/

/** Returns 10^−`decimals` time units as an exact (fixed-point) time. */
export const getResolution = (decimals: number): bigint => 10n ** BigInt(SCALE_DIGITS - decimals)

const ONE = getResolution(0)

/** Two clock times that differ by more than this are probably on different days. */
export const HALF_DAY = 12n * 3600n * ONE

export const MIDNIGHT_REMEDY = 'For a time after midnight, add 24 hours, as in 24:05.'
export const TIME_REMEDY = 'Write it as 12.5, 30ms, 3:25 or 3:25:07.5. The units are us, ms, s, min and h.'

/** From the finest to the coarsest. */
const UNITS = new Map([
  ['us', getResolution(6)],
  ['μs', getResolution(6)],
  ['ms', getResolution(3)],
  ['s', ONE],
  ['min', 60n * ONE],
  ['h', 3600n * ONE],
])

export const isTimeUnit = (word: string): boolean => UNITS.has(word)

export const getTimeUnit = (time: string): string => TIME.exec(time)?.[8] ?? ''

/** Returns whether a time is a plain number other than 0, which is the same in every unit. */
export const lacksUnit = (time: string): boolean => /^[^:]*[\d.]$/.test(time) && /[1-9]/.test(time)

const toUnit = (time: bigint, unit: string): bigint => (time * ONE) / (UNITS.get(unit) ?? ONE)

/** Returns the item if it is a time, and throws otherwise. */
export function validateClockTimeText(line: NotationLine, item: string): string {
  const match = TIME.exec(item)
  if (!match) throw new NotationError(line.number, 'syntax', `'${item}' is not a time.`, TIME_REMEDY)
  if (match.slice(1).some((digits?: string) => (digits ?? '').length > MAX_DIGITS))
    throw new NotationError(
      line.number,
      'range',
      'A time has too many digits.',
      `Use at most ${MAX_DIGITS} on each side of the point.`,
    )
  if (Number(match[3]) > 59 || Number(match[4]) > 59)
    throw new NotationError(
      line.number,
      'range',
      `'${item}' has too many minutes or seconds.`,
      'Use at most 59 of each.',
    )
  return item
}

export function toExactTime(time: string): bigint {
  const [, sign, hours = '', minutes = '', seconds = '', ofSecond = '', whole = '', ofWhole = '', unit = ''] =
    TIME.exec(time) ?? []
  const units = BigInt(hours) * 3600n + BigInt(minutes) * 60n + BigInt(seconds) + BigInt(whole)
  const exact =
    ((units * ONE + BigInt((ofSecond + ofWhole).padEnd(SCALE_DIGITS, '0'))) * (UNITS.get(unit) ?? ONE)) / ONE
  return sign === '-' ? -exact : exact
}

export const absExactTime = (time: bigint): bigint => (time < 0n ? -time : time)

export const compareExactTimes = (a: bigint, b: bigint): number => Number(a > b) - Number(a < b)

/** Rounds to `decimals` places, and a half away from zero. The result has no trailing zeros. */
function toDecimalText(time: bigint, decimals: number): string {
  const unit = getResolution(decimals)
  const rounded = (absExactTime(time) + unit / 2n) / unit
  const digits = String(rounded).padStart(decimals + 1, '0')
  const text = `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`.replace(/\.?0*$/, '')
  return time < 0n && rounded > 0n ? `-${text}` : text
}

export const exactTimeToNumber = (time: bigint): number => Number(toDecimalText(time, 6))

export interface TimeFormat {
  /** Empty if the case has only plain numbers. */
  readonly unit: string
  readonly duration: (time: bigint) => string
  readonly signed: (time: bigint) => string
}

/** Formats durations in the finest unit of `typed`, or in seconds if it has only hours and minutes. */
export function createTimeFormat(typed: readonly string[]): TimeFormat {
  const units = new Set(typed.map(getTimeUnit))
  const unit =
    [...UNITS.keys()].find((name) => units.has(name)) ?? (typed.some((time) => time.includes(':')) ? 's' : '')
  const duration = (time: bigint) => `${toDecimalText(toUnit(time, unit), 6).replace('-', '−')} ${unit}`.trim()
  return { unit, duration, signed: (time) => duration(time).replace(/^(?!−|0(?: |$))/, '+') }
}

/** Writes a time in the notation of `model`: as a number with the same unit, or with hours and minutes. */
function formatTimeInSameNotation(model: string, time: bigint, decimals = MAX_DIGITS): string {
  const unit = getTimeUnit(model)
  const text = toDecimalText(toUnit(time, unit), decimals)
  if (!model.includes(':')) return text + unit
  const [whole = '', fraction] = text.replace('-', '').split('.')
  const [minutes, seconds] = [(BigInt(whole) / 60n) % 60n, BigInt(whole) % 60n].map((part) =>
    String(part).padStart(2, '0'),
  )
  const hasSeconds = /:.*:/.test(model) || seconds !== '00' || fraction !== undefined
  return `${text.startsWith('-') ? '-' : ''}${BigInt(whole) / 3600n}:${minutes}${hasSeconds ? `:${seconds}` : ''}${fraction ? `.${fraction}` : ''}`
}

export const formatReading = (model: string, time: bigint): string =>
  formatTimeInSameNotation(model, time, Math.max(6, countDecimals(model) + 1))
    .replace('-', '−')
    .replace(/(?<=\d)(?=\p{L})/u, ' ')

const countDecimals = (time: string): number => /\.(\d*)/.exec(time)?.[1]?.length ?? 0

/** Adds `steps` units of the last digit. */
export function incrementLastDigit(time: string, steps: number): string {
  const decimals = countDecimals(time)
  const unit = getTimeUnit(time)
  const number = time.slice(0, time.length - unit.length)
  const step = time.split(':').length === 2 ? 60n * ONE : getResolution(decimals)
  const stepped = formatTimeInSameNotation(number, toExactTime(number) + BigInt(steps) * step)
  const [whole = '', fraction = ''] = stepped.split('.')
  return (decimals > 0 ? `${whole}.${fraction.padEnd(decimals, '0')}` : whole) + unit
}
