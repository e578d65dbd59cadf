import type { RunPlan } from '../../../core/engine/plan.ts'
import { isSignificantEvent, type TraceEvent } from '../../../core/engine/trace.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { fillNoteTemplate, humanizeIdsAndTimes, narrateEvent } from '../text/event-sentences.ts'
import { getStatechartEventLabel } from '../text/format.ts'
import { getMessageLabel } from '../protocol-view-cache.ts'

interface TraceSource {
  readonly plan: RunPlan
  readonly trace: readonly TraceEvent[]
}

/** Returns true for a timer that leads only to routine messages, such as heartbeats, or to nothing. */
export function isRoutineTimer(timer: TraceEvent, { plan, trace }: TraceSource): boolean {
  if (timer.kind !== 'timer') return false
  for (let id = timer.id + 1; trace[id]?.step === timer.step; id++) {
    const event = trace[id] as TraceEvent
    if (event.kind === 'send' ? !getMessageLabel(plan.protocol, event.message).routine : isSignificantEvent(event))
      return false
  }
  return true
}

const MAX_NOTE_LENGTH = 48
const END_OF_CLAUSE = /,? (?:so|because|but) |, (?:and|which|as) |[.:;](?: |$)/

/** Returns the first clause of a note's sentence, if it is short enough. */
const getNoteLabel = memoizeWeak((note: TraceEvent, source: TraceSource): string => {
  const [clause = ''] = narrateEvent(note, source).split(END_OF_CLAUSE)
  return clause.length > MAX_NOTE_LENGTH ? '' : clause
})

/** Returns the protocol's own label for a note, from `laneLabels`. Empty for any other event. */
export const getProtocolNoteLabel = memoizeWeak((event: TraceEvent, { plan }: TraceSource): string => {
  if (event.kind !== 'note') return ''
  return humanizeIdsAndTimes(fillNoteTemplate(plan.protocol.laneLabels?.[event.note] ?? '', event), plan)
})

/** Returns a few words for an event's symbol. Empty if an arrow or the lane's own label already names the event. */
export function getEventLabel(event: TraceEvent, source: TraceSource): string {
  // A protocol with `laneLabels` has chosen which of its notes get a label.
  if (event.kind === 'note') return source.plan.protocol.laneLabels ? '' : getNoteLabel(event, source)
  if (event.kind !== 'timer' || isRoutineTimer(event, source) || source.plan.scenario.stage?.diagram) return ''
  return getStatechartEventLabel(source.plan.protocol, `${event.name}Timeout`)
}
