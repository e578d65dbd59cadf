import type { TraceEvent } from '#core/engine/trace.ts'
import type { Result } from '../result.ts'
import { isDelayedByFault } from './faults.ts'
import { getEvents, getLost, getMarkedSends, getParent, type History } from './history.ts'

/** Returns the start and the end of some late work, and the messages that have held it up. */
export function followDelay(result: Result, history: History): readonly TraceEvent[] {
  const { subject, marks } = result
  const work = getEvents(subject.events, history).filter(({ kind }) => ['call', 'note', 'return'].includes(kind))
  const stopped = getLost(getMarkedSends(marks, history), history)
  const late = listCauses(work.at(-1), history).findLast((event) => isDelayedByFault(event, result, history))

  return [...work.toReversed(), ...stopped, ...(late ? [late] : [])]
}

/** Returns the events that have led to `last`, back to a call or a timeout. */
function listCauses(last: TraceEvent | undefined, history: History): readonly TraceEvent[] {
  const causes: TraceEvent[] = []
  for (let event = last; event && event.kind !== 'call' && event.kind !== 'timer'; event = getParent(event, history)) {
    causes.push(event)
  }
  return causes
}
