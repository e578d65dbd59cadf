import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { Timeline } from '#core/engine/timeline.ts'
import type { TraceEvent } from '#core/engine/trace.ts'

/** Whether an event happens at a single node. Excludes script events and the sending or loss of messages. */
export const isNodeLocalEvent = (event: TraceEvent): event is Exclude<TraceEvent, { kind: 'script' }> =>
  event.kind !== 'script' && event.kind !== 'send' && event.kind !== 'undelivered'

/** Returns true if some node has had different events in two compared runs by time `at`. */
export type RunDivergenceCheck = (at: Micros) => boolean

/** Returns a test for whether two runs differ by a given time. Both must already be simulated up to that time. */
export function createDivergenceCheck(
  a: Timeline,
  b: Timeline,
  since: Micros,
  ignored: ReadonlySet<NodeId>,
): RunDivergenceCheck {
  for (const timeline of [a, b]) timeline.advanceTo(since)
  const cursors = new Map([a, b].map((timeline) => [timeline, timeline.traceCount(timeline.momentAt(since - 1))]))
  /** Time of the first difference. Stored so that queries for earlier times still return false. */
  let divergedAt = Infinity
  const next = (timeline: Timeline, at: Micros): TraceEvent | undefined => {
    let index = cursors.get(timeline) ?? 0
    for (let event = timeline.trace[index]; event && event.at <= at; event = timeline.trace[++index])
      if (isNodeLocalEvent(event) && !ignored.has(event.node)) break
    cursors.set(timeline, index)
    const event = timeline.trace[index]
    return event && event.at <= at ? event : undefined
  }
  return (at) => {
    while (divergedAt === Infinity) {
      const eventA = next(a, at)
      const eventB = next(b, at)
      if (!eventA && !eventB) return false
      if (!eventA || !eventB || !isSameEvent(eventA, eventB))
        divergedAt = Math.min(eventA?.at ?? Infinity, eventB?.at ?? Infinity)
      for (const [timeline, index] of cursors) cursors.set(timeline, index + 1)
    }
    return divergedAt <= at
  }
}

/** Serializes an event without its trace indexes, which shift when unrelated events differ. */
const serializeEvent = (event: TraceEvent): string =>
  JSON.stringify({ ...event, id: 0, step: 0, cause: 0, ...('send' in event && { send: 0 }) })

const isSameEvent = (a: TraceEvent, b: TraceEvent): boolean => a === b || serializeEvent(a) === serializeEvent(b)
