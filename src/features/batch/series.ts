import { isSameRun } from '../../core/engine/user-edits.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { createPlan, type Plan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { SweepAxis } from '../../runtime/batch/sweep-grid.ts'
import { hasFixedDelays, withJitter } from '../../runtime/batch/jitter.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { getFixedRun } from '../../ui/state/variant-runs.ts'
import { setBatchOptions, startBatch, useBatchStore, type BatchOptions, type BatchSeries } from './store.ts'
import { getBatchParameters, buildSweepSpec, getSelectedAxes } from './sweep.ts'
import { strings } from './strings.ts'

/** Returns the scenario of the current run, including user edits. */
export const getCurrentScenario = ({ player }: Workspace): Scenario => player.run().plan.scenario

/** Returns the fixed variant with the same faults, or `undefined` if there is none or it is already shown. */
export const getFixedScenario = (workspace: Workspace): Scenario | undefined =>
  getFixedRun(workspace.player.run(), workspace)?.plan.scenario

/** Starts a batch of the current scenario with the selected options, beginning at the first run's seed. */
export function startCurrentBatch(workspace: Workspace): void {
  const { options } = useBatchStore.getState()
  const firstSeed = workspace.player.getState().runs[0]?.run.plan.seed ?? 0
  const plan = getSweepPlan(workspace.player.run().plan, options.addJitter)
  const axes = getSelectedAxes(plan, getChosenParameters(workspace, options))
  const series = buildBatchSeries(workspace, { ...options, withFix: options.withFix && canIncludeFix(workspace, axes) })
  const [first, second] = axes
  if (!first) return startBatch(workspace, { series, sweep: undefined }, firstSeed, options.seedCount)
  // Pin the ranges. Opening a result changes the current values, which would shift the default ranges.
  setBatchOptions({ parameters: { workspace, chosen: axes.map(({ parameter: { id }, range }) => ({ id, range })) } })
  startBatch(workspace, buildSweepSpec(plan, series, first, second), firstSeed, options.seedsPerPoint)
}

/** Returns true if there is a fix, no second parameter, and the swept parameter would not override the fix. */
export function canIncludeFix(workspace: Workspace, [first, second]: readonly SweepAxis[]): boolean {
  const fix = second ? undefined : getFixedRun(workspace.player.run(), workspace)?.plan
  if (!fix || !first) return fix !== undefined
  const [current, fixed] = [workspace.player.run().plan, fix].map((plan) => {
    const parameter = getBatchParameters(plan).find(({ id }) => id === first.parameter.id)
    return JSON.stringify(parameter?.settingAt(parameter.current))
  })
  return current === fixed
}

export const getChosenParameters = (workspace: Workspace, { parameters }: BatchOptions) =>
  parameters?.workspace === workspace ? parameters.chosen : []

/** Adds jitter before the sweep parameters are read, so that the axis shows the values that are actually run. */
export function getSweepPlan(plan: Plan, addJitter: boolean): Plan {
  return addJitter && hasFixedDelays(plan.scenario) ? createPlan(withJitter(plan.scenario), plan.protocol) : plan
}

/** Returns the series to run, with no outcomes yet: the current scenario and, optionally, its fix. */
export function buildBatchSeries(
  workspace: Workspace,
  { withFix, addJitter }: Pick<BatchOptions, 'withFix' | 'addJitter'>,
): readonly BatchSeries[] {
  const needsJitter = addJitter && hasFixedDelays(getCurrentScenario(workspace))
  const createSeries = (kind: 'current' | 'fixed', scenario: Scenario): BatchSeries => ({
    title: strings[kind](),
    inlineTitle: strings[`${kind}Inline`](),
    difference: kind === 'fixed' ? strings.theFix() : undefined,
    // Normalized through `createPlan`, so that it equals the scenario of any run opened from this series.
    scenario: createPlan(needsJitter ? withJitter(scenario) : scenario, workspace.protocol).scenario,
    expect: needsJitter ? [] : getAuthoredExpectations(workspace, scenario),
    outcomes: [],
  })
  const fix = withFix ? getFixedScenario(workspace) : undefined
  return [createSeries('current', getCurrentScenario(workspace)), ...(fix ? [createSeries('fixed', fix)] : [])]
}

/** Counts the interventions that target a message by send time, which may not match under another seed. */
export const countSeedSpecificInterventions = ({ script }: Scenario): number =>
  script.filter((intervention) => 'sentAtMs' in intervention && intervention.sentAtMs !== undefined).length

/** Returns the author's expectations if the scenario is the original or one of its variants, unedited. */
function getAuthoredExpectations({ origin, protocol }: Workspace, scenario: Scenario): BatchSeries['expect'] {
  const authored = [origin, ...(origin.variants ?? []).map(({ id }) => applyVariant(origin, id))]
  const matches = (candidate: Scenario) =>
    candidate.endMs === scenario.endMs && isSameRun(createPlan(candidate, protocol).scenario, scenario)
  return authored.find(matches)?.expect ?? []
}
