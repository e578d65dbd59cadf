import { canonicalJson } from '#engine/lib/json-equality.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { Timeline } from '#engine/simulator/timeline.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'

/** Returns a cache that maps each other timeline to the length of its common trace prefix with this timeline. */
const getPrefixCache = memoizeWeak((_a: Timeline) => new WeakMap<Timeline, number>())

/** Serializes an event for comparison. A script event holds only an index, so its intervention is added. */
const serializeEvent = (event: TraceEvent | undefined, { plan }: Timeline): string =>
  event?.kind === 'script' ? canonicalJson([event, plan.script[event.line]]) : JSON.stringify(event)

function countSharedEvents(a: Timeline, b: Timeline): number {
  const cache = getPrefixCache(a)
  let shared = cache.get(b) ?? 0
  const count = Math.min(a.trace.length, b.trace.length)

  while (shared < count) {
    const eventA = a.trace[shared]
    const eventB = b.trace[shared]
    // A fork shares its event objects with its parent, so identity is a fast path.
    if (eventA !== eventB && serializeEvent(eventA, a) !== serializeEvent(eventB, b)) break
    shared++
  }

  cache.set(b, shared)
  return shared
}

/** Returns the trace index of the first event at which two runs differ, or `undefined` if none does. */
export function findFirstDifferingEvent(a: Timeline, b: Timeline): number | undefined {
  const shared = countSharedEvents(a, b)
  const eventA = a.trace[shared]
  const eventB = b.trace[shared]
  if (eventA && eventB) return shared

  // If one trace ends here, the runs differ only if it was simulated past the other's next event.
  const hasDiverged = isSimulatedPast(eventA, b) || isSimulatedPast(eventB, a)
  return hasDiverged ? shared : undefined
}

const isSimulatedPast = (event: TraceEvent | undefined, { frontier }: Timeline): boolean =>
  event !== undefined && event.at <= frontier.at

export function countStepsBeforeDivergence(a: Timeline, b: Timeline): number {
  const shared = countSharedEvents(a, b)
  const stepA = a.trace[shared]?.step
  const stepB = b.trace[shared]?.step

  if (stepA !== undefined && stepB !== undefined) return Math.min(stepA, stepB) - 1
  return Math.min(a.frontier.step, b.frontier.step)
}
