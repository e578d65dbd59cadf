/** Repeats the type in `protocol.ts`, which imports this file. */
type Micros = number

/**
 * A node's clocks, in whole microseconds. The monotonic clock (`mono`) can drift but never jumps, and the wall clock
 * adds an offset to it. `at` is always the true simulation time, which no node can read.
 */
export interface NodeClock {
  /** The true time at which the monotonic clock read `mono`. */
  readonly since: Micros
  readonly mono: Micros
  readonly driftPpm: number
  /** Wall clock minus monotonic clock, without `slew`. */
  readonly offset: Micros
  /** The latest gradual correction, which began when the monotonic clock read `mono`. */
  readonly slew?: ClockAdjustment & { readonly mono: Micros }
}

/** The readings of a node's clocks at one instant. */
export interface ClockReading {
  readonly wall: Micros
  readonly mono: Micros
  /** Wall clock minus true simulation time. The node itself cannot read this. */
  readonly offset: Micros
  readonly driftPpm: number
}

/** A correction that a node makes to its wall clock. It replaces an unfinished slew. Timers are not affected. */
export interface ClockAdjustment {
  readonly byUs: Micros
  /** Makes the correction gradual: the clock runs this much faster or slower until it is done. Default: a step. */
  readonly slewPpm?: number
}

/** Drift and slew rates are in parts per million. */
const MILLION = 1_000_000

/** Returns the part of a slew that is done after `elapsed` on the monotonic clock. */
function getSlewProgress({ byUs, slewPpm = 0 }: ClockAdjustment, elapsed: Micros): Micros {
  const slewed = Math.floor((elapsed * slewPpm) / MILLION)
  return Math.sign(byUs) * Math.min(Math.abs(byUs), slewed)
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

  const drift = Math.floor((elapsed * clock.driftPpm) / MILLION)
  return clock.mono + elapsed + drift
}

export const monotonicToWallTime = ({ offset, slew }: NodeClock, mono: Micros): Micros =>
  mono + offset + (slew ? getSlewProgress(slew, mono - slew.mono) : 0)

export const readWallClock = (clock: NodeClock, at: Micros): Micros =>
  monotonicToWallTime(clock, readMonotonicClock(clock, at))

export function readClock(clock: NodeClock, at: Micros): ClockReading {
  const mono = readMonotonicClock(clock, at)
  const wall = monotonicToWallTime(clock, mono)
  return { wall, mono, offset: wall - at, driftPpm: clock.driftPpm }
}

/** Returns the earliest true time at which the monotonic clock reads at least `mono`. */
export function monotonicToTrueTime(clock: NodeClock, mono: Micros): Micros {
  const remaining = mono - clock.mono
  if (clock.driftPpm === 0) return clock.since + remaining

  // The estimate is rounded differently from a reading of the clock, so the loops correct it.
  let at = clock.since + Math.ceil((remaining * MILLION) / (MILLION + clock.driftPpm))
  while (readMonotonicClock(clock, at) < mono) at++
  while (at > clock.since && readMonotonicClock(clock, at - 1) >= mono) at--
  return at
}

export const withClockDrift = (clock: NodeClock, at: Micros, driftPpm: number): NodeClock => ({
  ...clock,
  since: at,
  mono: readMonotonicClock(clock, at),
  driftPpm,
})

/** Returns the clock with its wall time set to the true time plus `offset`, as of `at`. Ends a slew. */
export const withClockOffset = (clock: NodeClock, at: Micros, offset: Micros): NodeClock =>
  withClockAdjustment(clock, at, { byUs: at + offset - readWallClock(clock, at) })

export function withClockAdjustment(clock: NodeClock, at: Micros, { byUs, slewPpm }: ClockAdjustment): NodeClock {
  const mono = readMonotonicClock(clock, at)
  const offset = monotonicToWallTime(clock, mono) - mono
  const { slew: _, ...steady } = clock

  if (slewPpm) return { ...steady, offset, slew: { byUs, slewPpm, mono } }
  return { ...steady, offset: offset + byUs }
}

/** Returns a clock that continues from the readings of a snapshot that was taken at `since`. */
export const restoreNodeClock = (
  { wall, mono, driftPpm, slewing }: Pick<NodeClock, 'mono' | 'driftPpm'> & { wall: Micros; slewing?: NodeClock },
  since: Micros,
): NodeClock => slewing ?? { since, mono, driftPpm, offset: wall - mono }
