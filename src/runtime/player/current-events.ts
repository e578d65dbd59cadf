import { msToMicros, type Micros, type NodeId } from '#core/engine/protocol.ts'
import type { Timeline } from '#core/engine/timeline.ts'
import { isCaptionWorthy, type TraceEvent } from '#core/engine/trace.ts'
import { isFaultEvent } from './event-importance.ts'

// All durations in seconds are playback at the run's pace, at which a message takes a little less than a second.

/** The picture still shows an event while its first messages arrive. Any later consequence is the next phase. */
const FIRST_HOP_SECONDS = 1
/** Unrelated events at other nodes take over the picture after this time. */
const UNRELATED_SECONDS = 3

export const getEventNodes = (event: TraceEvent): readonly NodeId[] =>
  event.kind === 'script' ? event.nodes : [event.node]

/** Returns the event and its chain of causes, newest first, back to the engine step `step`. */
export function listCauses({ trace }: Timeline, event: TraceEvent, step = 0): readonly TraceEvent[] {
  const causes: TraceEvent[] = []
  for (let cause: TraceEvent | undefined = event; cause && cause.step >= step; cause = trace[cause.cause]) {
    causes.push(cause)
  }
  return causes
}

export const isConsequence = (timeline: Timeline, event: TraceEvent, { step }: TraceEvent): boolean =>
  listCauses(timeline, event, step).at(-1)?.step === step

/**
 * Returns the time at which the picture no longer shows an event: at a fault, at its node's next captioned event or
 * request, or when the run has moved on. Returns Infinity if nothing follows it in the run as simulated so far.
 */
export function findOutdatedTime(timeline: Timeline, event: TraceEvent): Micros {
  const { trace, plan } = timeline
  const nodes = getEventNodes(event)
  const nextPhaseAt = event.at + msToMicros(FIRST_HOP_SECONDS * plan.pace)
  // A request is pending and a fault is in force, whatever they cause.
  const isLasting = event.kind === 'script' || event.kind === 'call'

  let outdatedAt = Infinity
  for (let later = trace[event.id + 1]; later && later.at < outdatedAt; later = trace[later.id + 1]) {
    if (isFaultEvent(later, plan)) return later.at
    if (later.at === event.at) continue
    if (later.kind === 'call' && event.kind === 'return' && later.node === event.node) return later.at
    if (!isCaptionWorthy(later)) continue

    const isAtSameNode = getEventNodes(later).some((node) => nodes.includes(node))
    const isNextPhase = !isLasting && later.at >= nextPhaseAt && isConsequence(timeline, later, event)
    if (isAtSameNode || isNextPhase) return later.at

    outdatedAt = Math.max(later.at, event.at + msToMicros(UNRELATED_SECONDS * plan.pace))
  }
  return outdatedAt
}
