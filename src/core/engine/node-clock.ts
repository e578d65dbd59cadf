import type { Micros } from './protocol.ts'

/**
 * A node's clocks, in whole microseconds. The monotonic clock (`mono`) can drift but never jumps, and the wall clock
 * adds an offset to it. `at` is always the true simulation time, which no node can read.
 */
export interface NodeClock {
  /** The true time at which the monotonic clock read `mono`. */
  readonly since: Micros
  readonly mono: Micros
  readonly driftPpm: number
  /** Wall clock minus monotonic clock. */
  readonly offset: Micros
}

export const createNodeClock = (offset: Micros, driftPpm: number): NodeClock => ({
  since: 0,
  mono: 0,
  driftPpm,
  offset,
})

export function readMonotonicClock(clock: NodeClock, at: Micros): Micros {
  const elapsed = at - clock.since
  if (clock.driftPpm === 0) return clock.mono + elapsed
  return clock.mono + elapsed + Math.floor((elapsed * clock.driftPpm) / 1_000_000)
}

export const readWallClock = (clock: NodeClock, at: Micros): Micros => readMonotonicClock(clock, at) + clock.offset

/** Returns the earliest true time at which the monotonic clock reads at least `mono`. */
export function monotonicToTrueTime(clock: NodeClock, mono: Micros): Micros {
  const remaining = mono - clock.mono
  if (clock.driftPpm === 0) return clock.since + remaining
  let at = clock.since + Math.ceil((remaining * 1_000_000) / (1_000_000 + clock.driftPpm))
  while (readMonotonicClock(clock, at) < mono) at++
  while (at > clock.since && readMonotonicClock(clock, at - 1) >= mono) at--
  return at
}

export const withClockDrift = (clock: NodeClock, at: Micros, driftPpm: number): NodeClock => ({
  since: at,
  mono: readMonotonicClock(clock, at),
  driftPpm,
  offset: clock.offset,
})

/** Returns the clock with its wall time set to the true time plus `offset`, as of `at`. */
export const withClockOffset = (clock: NodeClock, at: Micros, offset: Micros): NodeClock => ({
  ...clock,
  offset: at + offset - readMonotonicClock(clock, at),
})
