import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import type { PlayerState } from '#visualizer/player/core.ts'

/** Returns true if the learner has played a lesson's unedited run to its end. False for goal attempts. */
export function isAtLessonEnd({ status, beside, runs, shown }: PlayerState): boolean {
  const plan = runs[shown]?.run.plan
  if (status !== 'ended' || beside || !plan || !isUneditedRun(plan)) return false
  return plan.authored.lesson !== undefined && (plan.scenario.stops ?? []).length > 0
}
