import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Timeline } from '../../../core/engine/timeline.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'

/** What a node lives through; what it sends, and what becomes of that, it shares with others. */
const isLived = (event: TraceEvent): event is Exclude<TraceEvent, { kind: 'script' }> =>
  event.kind !== 'script' && event.kind !== 'send' && event.kind !== 'gone'

/** Whether somebody who is not in `but` has lived through something else by then. */
export type Divergence = (at: Micros) => boolean

/** Both runs must have been played that far. It goes on from where it was asked last. */
export function partingOf(a: Timeline, b: Timeline, since: Micros, but: ReadonlySet<NodeId>): Divergence {
  for (const timeline of [a, b]) timeline.advanceTo(since)
  const places = new Map([a, b].map((each) => [each, each.traceCount(each.momentAt(since - 1))]))
  /** Whoever looks at an earlier moment again finds them together. */
  let partedAt = Infinity
  const next = (timeline: Timeline, at: Micros): TraceEvent | undefined => {
    let place = places.get(timeline) ?? 0
    for (let event = timeline.trace[place]; event && event.at <= at; event = timeline.trace[++place])
      if (isLived(event) && !but.has(event.node)) break
    places.set(timeline, place)
    const event = timeline.trace[place]
    return event && event.at <= at ? event : undefined
  }
  return (at) => {
    while (partedAt === Infinity) {
      const [one, other] = [next(a, at), next(b, at)]
      if (!one && !other) return false
      if (!one || !other || !isSame(one, other)) partedAt = Math.min(one?.at ?? Infinity, other?.at ?? Infinity)
      for (const [timeline, place] of places) places.set(timeline, place + 1)
    }
    return partedAt <= at
  }
}

/** Without numbers within the trace, which differ where something else has happened elsewhere. */
const plain = (event: TraceEvent): string =>
  JSON.stringify({ ...event, id: 0, step: 0, cause: 0, ...('send' in event && { send: 0 }) })

const isSame = (one: TraceEvent, other: TraceEvent): boolean => one === other || plain(one) === plain(other)
