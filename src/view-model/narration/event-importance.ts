import { getRoleChanges } from '#core/engine/run/role-history.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import type { Run } from '#runtime/run.ts'

/** From least to most important. */
const IMPORTANCE = ['step', 'response', 'surprise', 'new leader', 'fault'] as const

/** Sorts captioned events by importance, with the most important first. Among equals, the latest comes first. */
export function sortByImportance(run: Run, moment: RunMoment, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const leaderChanges = getRoleChanges(run.timeline, moment).filter(({ kind, up }) => kind === 'leader' && up === 'up')
  const leaderSteps = new Set(leaderChanges.map(({ step }) => step))

  function classify(event: TraceEvent): (typeof IMPORTANCE)[number] {
    if (event.kind === 'script') return event.applied && run.plan.script[event.line]?.do !== 'op' ? 'fault' : 'step'
    if (event.kind === 'return') return 'response'
    if (event.kind !== 'note') return 'step'
    if (leaderSteps.has(event.step)) return 'new leader'
    return event.significance === 'surprising' ? 'surprise' : 'step'
  }
  const rank = (event: TraceEvent) => IMPORTANCE.indexOf(classify(event))
  return events.toSorted((a, b) => rank(b) - rank(a) || b.id - a.id)
}
