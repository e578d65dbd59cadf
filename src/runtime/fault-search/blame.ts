import { getInterventionTarget } from '../../core/checkers/learner-changes.ts'
import { createKeyedRng, type KeyedRng } from '../../core/engine/keyed-rng.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { withSetting } from '../../core/engine/setting.ts'
import type { TrialRunner } from './trial-runner.ts'
import type { Suspect } from './suspect.ts'

/** How many runs near it must keep the promise as it was before; and of how many two must break it as it is now. */
export const NEAR_KEPT = 30
const NEAR_BROKEN = 12

/** While a story is shrunk, fewer do: what is left of it is asked in full. */
export const NEAR_IN_HASTE = 5

/** Undefined: it cannot be played. */
export function breaks(bench: TrialRunner, scenario: Scenario, check: string): boolean | undefined {
  const broken = bench.broken(scenario, { check })
  return broken && broken.length > 0
}

/**
 * Whether a promise that this run breaks would have been kept but for the suspect. For an invariant the same run tells. Other promises may
 * break by chance whatever is set, and then say nothing of the suspect: there runs near it are asked, too. So they are where other rules
 * are off, which may break an invariant by themselves.
 */
export function isToBlame(
  bench: TrialRunner,
  scenario: Scenario,
  check: string,
  { before }: Suspect,
  nearKept = NEAR_KEPT,
): boolean {
  const mended = withSetting(scenario, before)
  if (breaks(bench, mended, check) !== false) return false
  if (bench.isInvariant(check) && before.rule !== undefined && !mended.rulesOff?.length) return true
  const near = (run: Scenario, i: number) => breaks(bench, nearby(run, createKeyedRng(i)), check)
  for (let i = 0; i < nearKept; i++) if (near(mended, i)) return false
  if (nearKept < NEAR_KEPT) return true
  let broken = 0
  for (let i = 0; i < NEAR_BROKEN && broken < 2; i++) if (near(scenario, i)) broken++
  return broken === 2
}

/** The same, a little otherwise. What is done to one node or link moves as one, so that nothing ends before it begins. */
function nearby(scenario: Scenario, dice: KeyedRng): Scenario {
  const moved = (atMs: number, name: string, by: readonly number[]) => Math.max(0, atMs + dice.pick(name, by))
  return {
    ...scenario,
    seed: dice.chance('same', 0.5) ? scenario.seed : dice.integer('seed', 1, 1_000_000),
    script: scenario.script
      .filter((line) => dice.chance(`stays/${getInterventionTarget(line)}`, 0.9))
      .map((line) => ({
        ...line,
        atMs: moved(line.atMs, getInterventionTarget(line), [-30, -10, -3, -1, 0, 0, 0, 1, 3, 10, 30]),
      })),
    workload: (scenario.workload ?? []).map((request, i) =>
      request.txn
        ? request
        : { ...request, atMs: moved(request.atMs ?? 0, `request/${i}`, [-20, -5, 0, 0, 0, 0, 5, 20]) },
    ),
  }
}
