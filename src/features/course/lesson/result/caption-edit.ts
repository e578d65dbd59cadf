import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import { createRunPlan, type RunPlan } from '#core/engine/plan.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { getUserPausePoints } from '#runtime/player/pause-points.ts'
import type { Player } from '#runtime/player/player.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { isOutcomeHidden } from '#runtime/player/spoilers.ts'
import { getShownRunSource, type Workspace } from '#ui/state/workspace.ts'
import { findExplainedEdit, getExplainedPlan, type ExplainedEdit } from '#view-model/results/explained-edit.ts'

/** Returns the edit whose result the caption shows, if there is one. */
export function findCaptionEdit(workspace: Workspace): ExplainedEdit | undefined {
  const { player } = workspace
  const { plan } = player.run()
  // A manual schedule no longer fits if one move is left out.
  const isManual = isEndlessRun(plan) ? player.world().isManual : usesManualDelivery(plan.scenario)
  if (isManual) return undefined
  // A result would give away the answer to a demo's question.
  if (isUneditedRun(plan) && isOutcomeHidden(player)) return undefined

  const placedAt = getPlacedFault(player.session())?.at
  return findExplainedEdit(player.run(), player.getState().at, placedAt, getCaptionPlan(workspace))
}

/** Returns the plan whose edits have results. A demo of a scenario ends with the result of its own faults. */
export function getCaptionPlan(workspace: Workspace): RunPlan {
  const { player } = workspace
  const { plan } = player.run()
  return isScenarioDemoOver(player) ? withOriginalScript(plan, workspace) : getExplainedPlan(plan)
}

function isScenarioDemoOver(player: Player): boolean {
  const { plan } = player.run()
  const isDemo = !isEndlessRun(plan) && isUneditedRun(plan) && getUserPausePoints(plan).length > 0
  return isDemo && player.getState().at >= plan.endsAt
}

/** A pause point makes a demo's faults a part of the authored run. In the returned plan, they are edits again. */
const withOriginalScript = memoizeWeak((plan: RunPlan, workspace: Workspace): RunPlan => {
  const { origin, variant } = getShownRunSource(workspace)
  const original = variant === undefined ? origin : applyScenarioVariant(origin, variant)
  const { script } = createRunPlan(original, plan.protocol).scenario
  return { ...plan, authored: { ...plan.authored, script } }
})
