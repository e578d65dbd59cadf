import type { Verdict } from '#engine/checkers/verdict.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { ScenarioSource } from './round-generator.ts'
import { isLexicographicallyLess } from './trial-runner.ts'

/** A scenario that violates a guarantee, simplified as far as the search could manage. */
export interface FaultSearchCounterexample {
  /** The failing scenario, without narration. */
  readonly scenario: Scenario
  readonly check: string
  /** Where the configuration came from. Its settings are reset to the user's unless the violation needs them. */
  readonly origin: ScenarioSource
  /** The number of other seeds, out of `COUNTEREXAMPLE_RERUN_COUNT`, with which the same violation occurs. */
  readonly failingSeeds: number
}

/** A property that can be violated, with a shrunk run that violates it. */
export interface FoundResult extends FaultSearchCounterexample {
  readonly verdict: Verdict
  /** `cause`: the setting under test causes this violation. `unrelated`: the run also fails with that setting reverted. */
  readonly setting?: 'cause' | 'unrelated'
}

type Evidence = Pick<FoundResult, 'verdict' | 'origin'>

/**
 * Ranks a violation; lower is better. In order, it prefers the current settings, a run within the system model, a
 * property that is guaranteed, and a violation that lasts for more than an instant.
 */
function rankEvidence({ verdict, origin }: Evidence): readonly number[] {
  const { isOutsideModel, isNotGuaranteed, at = 0, until = Infinity } = verdict
  return [origin.is === 'shown', isOutsideModel, isNotGuaranteed, until <= at].map((flaw) => (flaw ? 1 : 0))
}

export const isBetterEvidence = (a: Evidence, b: Evidence): boolean =>
  isLexicographicallyLess(rankEvidence(a), rankEvidence(b))

/** Keeps the best result for each property, or the earliest of equal ones. One that the setting causes is kept too. */
export function mergeResults(results: readonly FoundResult[]): readonly FoundResult[] {
  const best = new Map<string, FoundResult>()
  for (const result of results) {
    const key = `${result.check}/${result.setting === 'cause'}`
    const known = best.get(key)
    if (!known || isBetterEvidence(result, known)) best.set(key, result)
  }
  return [...best.values()]
}

/** Returns true if a result counts as a failure. A property that is not guaranteed counts only if the setting causes it. */
export const isFailure = ({ verdict, setting }: FoundResult): boolean => !verdict.isNotGuaranteed || setting === 'cause'
