import type { RunPlan } from '#core/engine/plan.ts'
import { getTimeBeforeMove, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { plural } from '#lib/format-text.ts'
import { describeImpactMetric, spellOutSmallCount } from '#view-model/narration/phrases.ts'
import { getPropertyName } from '#view-model/narration/what-can-go-wrong.ts'
import { humanizeIdsAndTimes } from '#view-model/scene/text/event-sentences.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import type { Ending } from '../finding/ending.ts'

/** Describes the end of a scenario in two clauses: one about the run, and one about the run without the edit. */
export function describeEnding({ subject, count, usual, edit }: Ending, plan: RunPlan) {
  const now = describeCount(subject, count, plan)
  const other = describeCount(subject, usual, plan)
  return { now, contrast: `${nameOtherRun(edit, plan)}, ${other}` }
}

/** Returns what the checker has found, if the ending is a violation. */
export function describeFinalViolation({ subject }: Ending, plan: RunPlan): string | undefined {
  if (typeof subject === 'string' || subject.holds !== false) return undefined
  return humanizeIdsAndTimes(subject.whyParts?.finding ?? subject.why, plan)
}

function describeCount(subject: Ending['subject'], count: number, { scenario }: RunPlan): string {
  if (subject === 'stakes') return describeImpactMetric(scenario.stakes?.now, count)
  if (subject !== 'lostWrites') return `“${getPropertyName(subject)}” ${count > 0 ? 'is violated' : 'holds'}`
  if (count === 0) return 'no acknowledged write is lost'
  return `${spellOutSmallCount(count)} acknowledged ${plural(count, 'write is', 'writes are')} lost`
}

function nameOtherRun(edit: UserScriptEdit, plan: RunPlan): string {
  if (!edit.replaced) return 'without this change'

  const originalAt = getTimeBeforeMove(edit)
  return originalAt === undefined ? 'with the original action' : `with that action at ${formatTime(originalAt, plan)}`
}
