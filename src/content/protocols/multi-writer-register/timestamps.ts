import { microsToMs, type Micros } from '../../../core/engine/protocol.ts'

/**
 * The timestamp that orders a write. For `clock`, `time` is in milliseconds and `count` orders writes within one
 * millisecond. For `counter`, `time` is the counter. For `vector`, `time` numbers the writes of one server.
 */
export interface WriteTimestamp {
  readonly kind: 'clock' | 'counter' | 'vector'
  readonly time: number
  readonly count: number
}

/** Returns a negative number if `a` is earlier than `b`. Ignores `kind` and compares only the numbers. */
export const compareWriteTimestamps = (a: WriteTimestamp, b: WriteTimestamp): number =>
  a.time - b.time || a.count - b.count

export const maxTimestamp = (a: WriteTimestamp | null, b: WriteTimestamp | null): WriteTimestamp | null =>
  a === null || (b !== null && compareWriteTimestamps(b, a) > 0) ? b : a

export const wallClockTimestamp = (wall: Micros): WriteTimestamp => ({
  kind: 'clock',
  time: Math.floor(microsToMs(wall)),
  count: 0,
})

/** Returns a timestamp later than `last`: the wall time, or else `last` plus one tick (Kulkarni et al. 2014, §3.2). */
export function nextMonotonicTimestamp(wall: Micros, last: WriteTimestamp | null): WriteTimestamp {
  const stamp = wallClockTimestamp(wall)
  if (last === null || compareWriteTimestamps(stamp, last) > 0) return stamp
  return { ...stamp, time: last.time, count: last.count + 1 }
}

export const logicalCounterTimestamp = (time: number): WriteTimestamp => ({ kind: 'counter', time, count: 0 })

/** Formats a timestamp: `12 ms`, `5.002 s`, `5.002 s +1` (second write in that millisecond) or `#3` (counter). */
export function formatWriteTimestamp({ kind, time, count }: WriteTimestamp): string {
  if (kind !== 'clock') return `#${time}`
  const clock = Math.abs(time) < 1000 ? `${time} ms` : `${(time / 1000).toFixed(3)} s`
  return count === 0 ? clock : `${clock} +${count}`
}
