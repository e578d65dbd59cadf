import { isFault, type Intervention } from '#core/engine/faults/interventions.ts'
import { ignoreScenarioError } from '#core/engine/scenario/errors.ts'
import { omit } from '#lib/omit.ts'
import { findSmallestSubset } from '#lib/smallest-subset.ts'
import { getListedVerdicts, runScenarioHeadless, type HeadlessRunResult } from '#runtime/verdicts.ts'

/** Finds the faults that a violation needs, by running the scenario again without the others. */

/** Beyond these, the other runs would take far longer than the run itself. */
const MAX_FAULTS = 12
const MAX_STEPS = 200_000

/**
 * Returns a smallest set of the script's faults that still violates each violated check, by check. The set is empty if the
 * check is violated without any of them. Returns no sets for a recording, or for a run that is too large.
 */
export function findBlamedFaults(run: HeadlessRunResult): ReadonlyMap<string, readonly Intervention[]> {
  const { scenario, script, protocol, seed, budget } = run.plan
  const faults = script.filter(isFault)
  if (protocol.tape || faults.length === 0 || faults.length > MAX_FAULTS || run.events > MAX_STEPS) return new Map()

  // The checks often depend on the same faults, so they share the runs.
  const cache = new Map<string, readonly string[]>()
  function getViolatedChecks(kept: readonly Intervention[]): readonly string[] {
    const key = kept.map((fault) => faults.indexOf(fault)).join()
    const cached = cache.get(key)
    if (cached) return cached

    // The plan's script has its random delays already.
    const remaining = script
      .filter((entry) => !isFault(entry) || kept.includes(entry))
      .map((entry) => omit(entry, 'withinMs') as Intervention)
    const other = ignoreScenarioError(() =>
      runScenarioHeadless({ ...scenario, script: remaining }, protocol, seed, budget),
    )
    const checks = other?.verdicts.flatMap(({ check, holds }) => (holds === false ? check : [])) ?? []
    cache.set(key, checks)
    return checks
  }

  const violated = getListedVerdicts(run).filter(({ holds }) => holds === false)
  return new Map(
    violated.map(({ check }) => {
      const isEnough = (kept: readonly Intervention[]) => getViolatedChecks(kept).includes(check)
      return [check, isEnough([]) ? [] : findSmallestSubset(faults, isEnough)]
    }),
  )
}
