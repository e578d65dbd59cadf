import type { Scenario } from '#core/engine/scenario/schema.ts'
import { findChangedLockedFields, evaluateGoalAttempt, type GoalAttemptResult } from '#runtime/exercise/goal-attempt.ts'
import type { RunListEntry } from '#runtime/player/run-list.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { updateLessonState } from '../store.ts'
import { getCurrentGoal, isGoalAttemptRun, type GoalWithScenario } from './current-goal.ts'
import { explainMissedGoal } from '#view-model/narration/missed-goal.ts'

export type GoalAttemptStatus =
  /** The displayed run is not an attempt at the goal, e.g. it uses another variant or seed. */
  | { readonly kind: 'none' }
  | { readonly kind: 'solution' }
  | {
      readonly kind: 'attempt'
      readonly changeCount: GoalAttemptResult['changeCount']
      readonly state: GoalAttemptResult['state']
      readonly reason: string
      readonly isUntouched: boolean
    }

export function getGoalAttemptStatus(workspace: Workspace): GoalAttemptStatus {
  const { player, origin } = workspace
  const { runs, shown, moment } = player.getState()
  const entry = runs[shown]
  const task = getCurrentGoal(workspace)
  if (!entry || !task) return { kind: 'none' }
  if (entry.kind === 'solution') return { kind: 'solution' }
  if (!isAttempt(entry, origin, task)) return { kind: 'none' }
  const { run } = entry
  const result = evaluateGoalAttempt(run, moment, task.authored, task.reached)
  const { state, changeCount } = result
  const isUntouched = serializeEditable(run.plan.scenario) === serializeEditable(task.authored)
  return { kind: 'attempt', changeCount, state, reason: explainMissedGoal(result), isUntouched }
}

const serializeEditable = ({ script, knobs, rulesOff }: Scenario) => JSON.stringify([script, knobs, rulesOff])

function isAttempt(
  { run, source, variant, kind, title, isOriginal }: RunListEntry,
  origin: Scenario,
  task: GoalWithScenario,
): boolean {
  if (variant !== task.variant || (source?.origin ?? origin).id !== origin.id) return false
  // The original run gets a title when it is added again beside the learner's run.
  if (title !== undefined && !isOriginal && kind !== 'attempt') return false
  return findChangedLockedFields(run.plan.scenario, task.authored).length === 0
}

/** Opens a run for the learner's attempt at the goal, or for its solution, without the lesson's pauses. */
function openGoalRun(workspace: Workspace, kind: 'attempt' | 'solution', script: Scenario['script'] | undefined): void {
  const task = getCurrentGoal(workspace)
  if (!task) return
  const { player, origin, isPreset } = workspace
  const { authored, variant } = task
  updateLessonState(workspace, { isGoalOpen: true })
  player.compare(null)
  player.seekToStart()
  const run = player.run().derive({ ...authored, stops: [], script: [...(script ?? authored.script)] }, authored)
  const title = kind === 'attempt' ? 'your attempt' : 'sample solution'
  player.addRun(run, { kind, title, source: { origin, isPreset, variant } })
}

export const startGoalAttempt = (workspace: Workspace): void => openGoalRun(workspace, 'attempt', undefined)

/** Returns the index of the run in which the learner changed something to reach the goal, or -1. Prefers the shown run. */
export function findEditedAttemptIndex(workspace: Workspace): number {
  const { runs, shown } = workspace.player.getState()
  const task = getCurrentGoal(workspace)
  const matches = (entry: RunListEntry | undefined) =>
    entry !== undefined &&
    task !== undefined &&
    !entry.isHidden &&
    entry.kind !== 'solution' &&
    isAttempt(entry, workspace.origin, task) &&
    serializeEditable(entry.run.plan.scenario) !== serializeEditable(task.authored)
  return matches(runs[shown]) ? shown : runs.findLastIndex(matches)
}

/** Returns to the latest run that was opened to attempt the goal, or opens one. */
export function resumeGoalAttempt(workspace: Workspace): void {
  const { player } = workspace
  const { runs, shown } = player.getState()
  const latest = runs.findLastIndex((entry) => !entry.isHidden && isGoalAttemptRun(entry))
  if (latest < 0) return startGoalAttempt(workspace)
  player.compare(null)
  if (isGoalAttemptRun(runs[shown])) return
  player.show(latest)
  player.seekToStart()
}

export function showGoalSolutionRun(workspace: Workspace): void {
  openGoalRun(workspace, 'solution', getCurrentGoal(workspace)?.solution)
  workspace.player.play()
}
