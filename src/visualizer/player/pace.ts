/** Combines the stretches of steps, waits, slow motion and holds into the pace of playback. */
import { findStepAt, type PlaybackStep, type Stretch } from './steps.ts'

export interface PaceSources {
  /** The scenario's pace in simulated µs per real ms. It applies outside all stretches. */
  readonly usPerMs: number
  /** The speed that the user has chosen. */
  readonly speed: number
  /** If steps overlap, the first one applies. */
  readonly steps: readonly PlaybackStep[]
  /** They apply only between steps, and without slow motion. If they overlap, the first one applies. */
  readonly waits: readonly Stretch[]
  /** Each takes at least its duration. A `speed` above 1 shortens that, but a speed below 1 does not lengthen it. */
  readonly slowMotion: readonly Stretch[]
  /** Each takes at least its duration, at any speed. */
  readonly holds: readonly Stretch[]
}

interface Pace {
  readonly usPerMs: number
  /** The simulated time until which this pace applies. */
  readonly until: number
  /** How many times as fast as the chosen speed a wait is played. It is 1 outside a wait. */
  readonly fastForward: number
}

export function findPace(sources: PaceSources, at: number): Pace {
  const { speed, steps, waits, slowMotion, holds } = sources
  const inStep = findStepAt(steps, at)?.stretches.find((stretch) => contains(stretch, at))
  const wait = inStep ? undefined : waits.find((stretch) => contains(stretch, at))
  const stretch = inStep ?? wait

  const wanted = (stretch ? getUsPerMs(stretch) : sources.usPerMs) * speed
  const slowLimit = wait ? Infinity : findSlowest(slowMotion, at) * Math.max(speed, 1)
  const usPerMs = Math.min(wanted, slowLimit, findSlowest(holds, at))

  const nextStepAt = Math.min(...steps.map((step) => (step.at > at ? step.at : Infinity)))
  const stretchEdge = inStep?.to ?? findNextEdge(waits, at)
  const until = Math.min(nextStepAt, stretchEdge, findNextEdge(slowMotion, at), findNextEdge(holds, at))

  const isSpedUp = stretch?.isWait && !holds.some((hold) => contains(hold, at))
  return { usPerMs, until, fastForward: isSpedUp ? Math.max(1, getSpeedup(stretch, sources.usPerMs)) : 1 }
}

/** Returns how many simulated µs playback advances from `at` during `elapsedMs` of real time. */
export function getAdvanceUs(sources: PaceSources, at: number, elapsedMs: number): number {
  let now = at
  for (let remainingMs = elapsedMs; remainingMs > 0;) {
    const { usPerMs, until } = findPace(sources, now)
    const target = Math.min(until, now + remainingMs * usPerMs)
    remainingMs -= (target - now) / usPerMs
    if (target === now) break
    now = target
  }
  return now - at
}

/** Returns how many times as fast as `usPerMs` a stretch plays. */
export const getSpeedup = ({ from, to, durationMs }: Stretch, usPerMs: number): number =>
  (to - from) / usPerMs / durationMs

export const contains = ({ from, to }: Stretch, at: number): boolean => from <= at && at < to

const getUsPerMs = ({ from, to, durationMs }: Stretch): number => (to - from) / durationMs

/** Returns the lowest pace of the stretches that contain `at`, or `Infinity` if there is none. */
const findSlowest = (stretches: readonly Stretch[], at: number): number =>
  Math.min(...stretches.filter((stretch) => contains(stretch, at)).map(getUsPerMs))

/** Returns the next time after `at` at which one of the stretches begins or ends. */
function findNextEdge(stretches: readonly Stretch[], at: number): number {
  let edge = Infinity
  for (const { from, to } of stretches) {
    if (to > at) edge = Math.min(edge, from > at ? from : to)
  }
  return edge
}
