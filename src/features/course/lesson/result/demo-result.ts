import { createRunPlan, type RunPlan } from '#core/engine/plan.ts'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import { findLastEdit } from '#core/engine/scenario/user-edits.ts'
import { runInWorker } from '#ui/browser/workers.ts'
import { getShownRunSource, type Workspace } from '#ui/state/workspace.ts'
import { getStageCaption, type StageCaption } from '#view-model/narration/caption.ts'
import { describeFinding } from '#view-model/narration/counterfactual/text/finding.ts'
import { describeEditWithDuration } from '#view-model/narration/user-edit.ts'
import { buildEffectCaption } from './effect-caption.ts'

/** A pause point makes a demo's faults a part of the authored run. In the returned plan, they are edits again. */
function getPlanWithEdits(workspace: Workspace): RunPlan {
  const { plan } = workspace.player.run()
  const { origin, variant } = getShownRunSource(workspace)
  const original = variant === undefined ? origin : applyScenarioVariant(origin, variant)
  const { script } = createRunPlan(original, plan.protocol).scenario
  return { ...plan, authored: { ...plan.authored, script } }
}

/** Describes the effect of a demo's last change to its scenario. Returns `undefined` if it has changed nothing. */
export async function findDemoResult(workspace: Workspace): Promise<StageCaption | undefined> {
  const run = workspace.player.run()
  const { moment } = workspace.player.getState()
  const plan = getPlanWithEdits(workspace)
  const edit = findLastEdit(plan, moment.at)
  if (!edit) return undefined

  const comparison = await runInWorker('counterfactual', async (api) => {
    await api.load(plan.scenario, plan.authored)
    return api.compareAt(moment)
  })
  if (!comparison) return undefined

  const { isCutShort } = comparison
  const finding = { ...comparison.finding, ...(isCutShort && { isOpen: true as const }) }
  const caption = getStageCaption(run, moment)
  return buildEffectCaption({
    editText: describeEditWithDuration(edit, run, moment, !edit.isRemoved),
    finding,
    findingText: describeFinding(finding, plan, !isCutShort),
    caption,
    isCutShort,
    hasNewViolation: caption.tone === 'broken',
    isOnlyEdit: false,
    hasQuestion: false,
    hasGoal: false,
    isGoalReached: false,
    outcomes: [],
  })
}
