import { NotationError, type NotationLine } from '../notation.ts'

/** A time is kept as written, and computed as a multiple of 10⁻⁴⁰, so that sums and halves are exact. */

const MAX_DIGITS = 30
const SCALE_DIGITS = 40
const TIME = /^([+-]?)(?:(\d+):(\d\d)(?::(\d\d)(?:\.(\d+))?)?|(?=\.?\d)(\d*)(?:\.(\d*))?)$/

/** Returns 10^−`decimals` time units as an exact (fixed-point) time. */
export const getResolution = (decimals: number): bigint => 10n ** BigInt(SCALE_DIGITS - decimals)

const ONE = getResolution(0)

/** Returns the item if it is a time, and throws otherwise. */
export function validateClockTimeText(line: NotationLine, item: string): string {
  const match = TIME.exec(item)
  if (!match)
    throw new NotationError(line.number, 'syntax', `'${item}' is not a time.`, 'Write it as 12.5, 3:25 or 3:25:07.5.')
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
  const [, sign, hours = '', minutes = '', seconds = '', ofSecond = '', whole = '', ofWhole = ''] =
    TIME.exec(time) ?? []
  const units = BigInt(hours) * 3600n + BigInt(minutes) * 60n + BigInt(seconds) + BigInt(whole)
  const exact = units * ONE + BigInt((ofSecond + ofWhole).padEnd(SCALE_DIGITS, '0'))
  return sign === '-' ? -exact : exact
}

export const absExactTime = (time: bigint): bigint => (time < 0n ? -time : time)

/** Rounds to `decimals` places, and a half away from zero. The result has no trailing zeros. */
function toDecimalText(time: bigint, decimals: number): string {
  const unit = getResolution(decimals)
  const rounded = (absExactTime(time) + unit / 2n) / unit
  const digits = String(rounded).padStart(decimals + 1, '0')
  const text = `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`.replace(/\.?0*$/, '')
  return time < 0n && rounded > 0n ? `-${text}` : text
}

export const exactTimeToNumber = (time: bigint): number => Number(toDecimalText(time, 6))

export const formatExactTime = (time: bigint): string => toDecimalText(time, 6).replace('-', '−')

export const formatSignedTime = (time: bigint): string => formatExactTime(time).replace(/^(?!−|0$)/, '+')

/** Writes a time in the notation of `model`: as a number, or with hours and minutes. */
export function formatTimeInSameNotation(model: string, time: bigint, decimals = MAX_DIGITS): string {
  const text = toDecimalText(time, decimals)
  if (!model.includes(':')) return text
  const [whole = '', fraction] = text.replace('-', '').split('.')
  const [minutes, seconds] = [(BigInt(whole) / 60n) % 60n, BigInt(whole) % 60n].map((part) =>
    String(part).padStart(2, '0'),
  )
  const hasSeconds = /:.*:/.test(model) || seconds !== '00' || fraction !== undefined
  return `${text.startsWith('-') ? '-' : ''}${BigInt(whole) / 3600n}:${minutes}${hasSeconds ? `:${seconds}` : ''}${fraction ? `.${fraction}` : ''}`
}

/** Adds `steps` units of the last digit. */
export function incrementLastDigit(time: string, steps: number): string {
  const decimals = time.split('.')[1]?.length ?? 0
  const unit = time.split(':').length === 2 ? 60n * ONE : getResolution(decimals)
  const [whole = '', fraction = ''] = formatTimeInSameNotation(time, toExactTime(time) + BigInt(steps) * unit).split(
    '.',
  )
  return decimals > 0 ? `${whole}.${fraction.padEnd(decimals, '0')}` : whole
}
