import { microsToMs, type Micros, type Protocol } from '../../core/engine/protocol.ts'
import { strings } from './strings.ts'

/** The protocol, of which it matters what its seconds stand for. */
type Counting = Pick<Protocol, 'timeUnit'>

const DAY_S = 86_400

/** `50 ms`, `1.5 s`; `14 days`, `12 h` where a second stands for a day: as short as it can be said. */
export function durationText(us: Micros, { timeUnit: secondIs }: Counting = {}): string {
  const ms = Math.abs(microsToMs(us))
  if (secondIs === 'day') return daysText(ms / 1000)
  if (ms >= 1000) return strings.seconds({ number: trimmed(ms / 1000, 1) })
  return strings.milliseconds({ number: trimmed(ms, ms < 10 ? 2 : 0) })
}

/** No finer than anyone plans with. */
function daysText(days: number): string {
  const seconds = days * DAY_S
  if (days >= 2) return strings.days({ count: Math.round(days) })
  if (seconds >= 2 * 3600) return strings.hours({ number: Math.round(seconds / 3600) })
  if (seconds >= 2 * 60) return strings.minutes({ number: Math.round(seconds / 60) })
  return strings.seconds({ number: Math.round(seconds) })
}

/** `+50 ms`, `−5 s`. */
export const offsetText = (us: Micros, protocol?: Counting): string =>
  `${us < 0 ? '−' : '+'}${durationText(us, protocol)}`

const trimmed = (value: number, digits: number): string => String(Number(value.toFixed(digits)))
