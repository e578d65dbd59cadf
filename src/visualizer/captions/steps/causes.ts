import type { NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'

type Trace = readonly TraceEvent[]

/** A chain of messages can be as long as the run, as in a token ring. */
const MAX_CAUSES = 200

const TRIGGER_KINDS: ReadonlySet<TraceEvent['kind']> = new Set(['deliver', 'timer', 'call', 'start', 'script'])

export const getEventNodes = (event: TraceEvent): readonly NodeId[] =>
  event.kind === 'script' ? event.nodes : [event.node]

export const findParent = (event: TraceEvent, trace: Trace): TraceEvent | undefined =>
  trace['send' in event ? event.send : event.cause]

/** Returns the delivery, timeout, call or start that a node was handling. */
export function findTrigger(event: TraceEvent, trace: Trace): TraceEvent {
  const parent = findParent(event, trace)
  return TRIGGER_KINDS.has(event.kind) || !parent ? event : findTrigger(parent, trace)
}

/** Returns the event and the events that have led to it, newest first, back to a timeout or a call. */
export function listCauses(event: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const causes: TraceEvent[] = []
  for (let cause: TraceEvent | undefined = event; cause; cause = findParent(cause, trace)) {
    causes.push(cause)
    if (cause.kind === 'timer' || cause.kind === 'call' || causes.length === MAX_CAUSES) break
  }
  return causes
}

/** Returns true if the engine step of `origin` has led to `event`, through messages or timers. */
export function isConsequence(event: TraceEvent, origin: TraceEvent, trace: Trace): boolean {
  let cause: TraceEvent | undefined = event
  while (cause && cause.step > origin.step) cause = findParent(cause, trace)
  return cause?.step === origin.step
}
