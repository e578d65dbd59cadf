import { type Micros, type NodeId, msToMicros } from '../../core/engine/protocol.ts'
import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import { isSignificantEvent, type TraceEvent } from '../../core/engine/trace.ts'
import type { Plan } from '../../core/engine/plan.ts'

/** Moments in order: by time, and within one instant by how many steps have been done. */
export const isAfter = (a: Moment, b: Moment): boolean => a.at > b.at || (a.at === b.at && a.step > b.step)

export const later = (a: Moment, b: Moment): Moment => (isAfter(a, b) ? a : b)

/** Which events a step stops at: all, what is worth telling, where a message ends, or what happens to one node. */
export type Stride = 'event' | 'significant' | 'message' | { readonly node: NodeId }

/** That a client waits or is idle again says less than what it asked and was told. */
function isWanted(event: TraceEvent, stride: Stride, { plan }: Timeline): boolean {
  if (stride === 'event') return true
  if (stride === 'message') return event.kind === 'deliver' || event.kind === 'gone'
  if (typeof stride === 'object') {
    return event.kind === 'script' ? event.nodes.includes(stride.node) : event.node === stride.node
  }
  const isClients = event.kind === 'state' && plan.nodes.some(({ id, client }) => client && id === event.node)
  return isSignificantEvent(event) && !isClients
}

/** The moment of the next event after `moment`; plays on where the trace ends. Undefined: nothing is left until the end. */
export function nextMoment(timeline: Timeline, moment: Moment, stride: Stride): Moment | undefined {
  let id = timeline.traceCount(moment)
  for (;;) {
    for (; id < timeline.trace.length; id++) {
      const event = timeline.trace[id]
      if (event && isWanted(event, stride, timeline)) return timeline.momentOfStep(event.step)
    }
    if (!timeline.advanceStep()) return undefined
  }
}

/** The moment of the last event before what is seen now: that event itself if the playhead has moved on since. */
export function previousMoment(timeline: Timeline, at: Micros, moment: Moment, stride: Stride): Moment | undefined {
  for (let id = timeline.traceCount(moment) - 1; id >= 0; id--) {
    const event = timeline.trace[id]
    if (!event || !isWanted(event, stride, timeline)) continue
    if (event.step < moment.step || event.at < at) return timeline.momentOfStep(event.step)
  }
  return undefined
}

/** So many seconds of watching, at 1×, without anything worth telling. */
const QUIET_SECONDS = 2
export const quietUsOf = ({ pace }: Plan): Micros => msToMicros(QUIET_SECONDS * pace)

/**
 * The next moment after which it is quiet: nothing significant happens for two seconds of watching, and no client waits for an answer.
 * Undefined: it does not fall quiet any more. Plays the timeline on as far as it must, at most to the run's end.
 */
export function untilQuiet(timeline: Timeline, now: Moment): Moment | undefined {
  const { endsAt } = timeline.plan
  const quietUs = quietUsOf(timeline.plan)
  let last = nextMoment(timeline, now, 'significant')
  while (last && last.at + quietUs <= endsAt) {
    const next = nextMoment(timeline, last, 'significant')
    const until = last.at + quietUs
    if ((next === undefined || next.at > until) && !isAwaited(timeline, until)) return last
    last = next
  }
  return undefined
}

/** An answer is significant: whoever waited during the stretch waits at its end. */
function isAwaited(timeline: Timeline, at: number): boolean {
  timeline.advanceTo(at)
  return timeline.worldAt(timeline.momentAt(at)).operations.some(({ outcome }) => outcome === 'open')
}
