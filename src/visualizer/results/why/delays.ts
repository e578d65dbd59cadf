import type { TraceEvent } from '#engine/simulator/trace.ts'
import { listCauses } from '#visualizer/captions/steps/causes.ts'
import type { Result } from '../result.ts'
import { isDelayedByFault } from './faults.ts'
import { getEvents, getLost, getMarkedSends, type History } from './history.ts'

/** Returns the start and the end of some late work, and the messages that have held it up. */
export function followDelay(result: Result, history: History): readonly TraceEvent[] {
  const { subject, marks } = result
  const work = getEvents(subject.events, history).filter(({ kind }) => ['call', 'note', 'return'].includes(kind))
  const stopped = getLost(getMarkedSends(marks, history), history)
  const last = work.at(-1)
  const late = (last ? listCauses(last, history.trace) : []).findLast((event) =>
    isDelayedByFault(event, result, history),
  )

  return [...work.toReversed(), ...stopped, ...(late ? [late] : [])]
}
