import { isSameRun } from '../../core/engine/user-edits.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { createPlan, type Plan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { SweepAxis } from '../../runtime/batch/sweep-grid.ts'
import { hasFixedDelays, withJitter } from '../../runtime/batch/jitter.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { getFixedRun } from '../../ui/state/variant-runs.ts'
import { choose, start, useMany, type Choice, type Series } from './store.ts'
import { dialsOnPage, sweepOf, turnsOf } from './sweep.ts'
import { strings } from './texts.ts'

/** The scenario as it stands, with all that the learner has done to it. */
export const presentScenario = ({ player }: Workspace): Scenario => player.run().plan.scenario

/** The scenario's fix, met by the same faults; undefined where there is none, or where the fix is what is shown. */
export const presentFix = (work: Workspace): Scenario | undefined => getFixedRun(work.player.run(), work)?.plan.scenario

/** Plays the present scenario under as many seeds as are chosen, beginning with that of the first run. */
export function startFrom(work: Workspace): void {
  const { choice } = useMany.getState()
  const firstSeed = work.player.getState().runs[0]?.run.plan.seed ?? 0
  const plan = planToTurn(work.player.run().plan, choice.variesDelays)
  const turns = turnsOf(plan, dialsChosen(work, choice))
  const series = seriesOf(work, { ...choice, withFix: choice.withFix && canHaveFix(work, turns) })
  const [first, second] = turns
  if (!first) return start(work, { series, sweep: undefined }, firstSeed, choice.seeds)
  // A run that is opened has other values to begin with: the form goes on saying what was played.
  choose({ dials: { work, chosen: turns.map(({ parameter: { id }, span }) => ({ id, span })) } })
  start(work, sweepOf(plan, series, first, second), firstSeed, choice.seedsEach)
}

/** Not beside the curves of a second dial; nor with a dial that would undo the fix, as it sets what the fix sets. */
export function canHaveFix(work: Workspace, [first, second]: readonly SweepAxis[]): boolean {
  const fix = second ? undefined : getFixedRun(work.player.run(), work)?.plan
  if (!fix || !first) return fix !== undefined
  const [here, there] = [work.player.run().plan, fix].map((plan) => {
    const dial = dialsOnPage(plan).find(({ id }) => id === first.parameter.id)
    return JSON.stringify(dial?.settingAt(dial.current))
  })
  return here === there
}

export const dialsChosen = (work: Workspace, { dials }: Choice) => (dials?.work === work ? dials.chosen : [])

/** Delays are let vary before a dial is turned, so that the axis says what is played. */
export function planToTurn(plan: Plan, variesDelays: boolean): Plan {
  return variesDelays && hasFixedDelays(plan.scenario) ? createPlan(withJitter(plan.scenario), plan.protocol) : plan
}

/** What is to be played, without any runs yet. */
export function seriesOf(
  work: Workspace,
  { withFix, variesDelays }: Pick<Choice, 'withFix' | 'variesDelays'>,
): readonly Series[] {
  const varies = variesDelays && hasFixedDelays(presentScenario(work))
  const made = (as: 'asItIs' | 'fixed', scenario: Scenario): Series => ({
    title: strings[as](),
    within: strings[`${as}Within`](),
    differs: as === 'fixed' ? strings.theFix() : undefined,
    // As its plan has it, and so as every run of it will have it.
    scenario: createPlan(varies ? withJitter(scenario) : scenario, work.protocol).scenario,
    expect: varies ? [] : publishedFor(work, scenario),
    outcomes: [],
  })
  const fix = withFix ? presentFix(work) : undefined
  return [made('asItIs', presentScenario(work)), ...(fix ? [made('fixed', fix)] : [])]
}

/** How many lines of the script name a message that was sent in this very run: others may have none like it. */
export const linesOfOneRun = ({ script }: Scenario): number =>
  script.filter((line) => 'sentAtMs' in line && line.sentAtMs !== undefined).length

/** What the author of an unchanged scenario expects of it. */
function publishedFor({ origin, protocol }: Workspace, scenario: Scenario): Series['expect'] {
  const published = [origin, ...(origin.variants ?? []).map(({ id }) => applyVariant(origin, id))]
  const isIt = (each: Scenario) =>
    each.endMs === scenario.endMs && isSameRun(createPlan(each, protocol).scenario, scenario)
  return published.find(isIt)?.expect ?? []
}
