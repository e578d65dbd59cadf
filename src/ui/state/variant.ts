import { isSameRun } from '../../core/engine/user-edits.ts'
import { ignoreScenarioError } from '../../core/engine/errors.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Variant } from '../../core/engine/scenario.ts'
import type { RunEntry, RunSource } from '../../runtime/player/run-list.ts'
import type { Run } from '../../runtime/run.ts'
import type { Workspace } from './workspace.ts'

type Told = Pick<Workspace, 'origin' | 'isPreset'>

interface Varied {
  readonly run: Run
  /** Left out: it is the present run under other settings, which the variant was not written for. */
  readonly source?: RunSource
}

/** A run with everything that was done in it, but under a variant of its scenario. */
function varied(run: Run, { origin, isPreset }: Told, { id, patch }: Variant): Varied {
  const { scenario, authored: told, protocol } = run.plan
  const now = applyVariant({ ...scenario, variants: origin.variants ?? [] }, id)
  const own = applyVariant(origin, id)
  const source = { origin, isPreset, variant: id }
  if (isSameRun(told, createPlan(origin, protocol).scenario)) {
    return { run: run.derive(now, own), source }
  }
  if ('script' in patch) return { run: run.derive(own), source }
  // Stops stay with the run that they were written for: neither the variant's nor those of the present run are about this one.
  const { stops: _, ...rest } = now
  const { question, lesson } = scenario
  const words = { question, ...(lesson && { lesson }) }
  return { run: run.derive({ ...rest, ...words }, told) }
}

/** Plays the shown run under a variant of the scenario, beside it. */
export function playBeside(work: Workspace, variant: Variant, title: string): void {
  const { player } = work
  const { shown } = player.getState()
  const { run, ...from } = varied(player.run(), work, variant)
  player.addRun(run, { title, ...from, ...(variant.id === 'fixed' && { kind: 'fix' }) })
  player.compare(shown)
}

/** Whether a run is played with the scenario's fix, whatever was done in it. */
export const isFixed = memoizeWeak((run: Run, { origin }: Told): boolean => {
  const { scenario, authored: told, protocol } = run.plan
  return (
    origin.variants?.some(({ id }) => id === 'fixed') === true &&
    ignoreScenarioError(() => {
      const mended = applyVariant({ ...told, variants: origin.variants ?? [] }, 'fixed')
      const other = createPlan(mended, protocol).scenario
      return isSameRun({ ...other, script: [] }, { ...scenario, script: [] })
    }) === true
  )
})

/** The same with the scenario's fix; undefined where there is none, or the run has it already. */
export const mendedOf = memoizeWeak((run: Run, told: Told): Run | undefined => {
  const fix = told.origin.variants?.find(({ id }) => id === 'fixed')
  if (!fix) return undefined
  // A fix that somebody wrote may not fit what was done here.
  return ignoreScenarioError(() => {
    const mended = varied(run, told, fix).run
    return isSameRun(mended.plan.scenario, run.plan.scenario) ? undefined : mended
  })
})

/** Whether one run is the other with the fix, and nothing else. */
export function isMendedBy(broken: Run, fixed: Run, told: Told): boolean {
  const mended = mendedOf(broken, told)
  return mended !== undefined && isSameRun(mended.plan.scenario, fixed.plan.scenario)
}

/** The shown run and the one that differs from it by the fix alone: first without it, then with it. */
export function mendedPair(
  runs: readonly RunEntry[],
  shown: number,
  told: Told,
): readonly [RunEntry, RunEntry] | undefined {
  const present = runs[shown]
  if (!present) return undefined
  const inSight = runs.filter(({ isHidden: isPruned }) => !isPruned)
  const fixed = inSight.find(({ run }) => isMendedBy(present.run, run, told))
  if (fixed) return [present, fixed]
  const broken = inSight.find(({ run }) => isMendedBy(run, present.run, told))
  return broken && [broken, present]
}
