import type { RunBudget } from '../../core/engine/budget.ts'
import { createCheckerSet } from '../../core/checkers/checker-set.ts'
import { getScenarioSuite, createCheckerSuite } from '../../core/checkers/checker-suite.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { runToEnd, type FinishedRun } from '../verdicts.ts'

/** What a check said of a run, as a small number: ten thousand runs are kept. */
export type Said = typeof BROKE | typeof HELD | typeof UNDECIDED
export const BROKE = 0
export const HELD = 1
export const UNDECIDED = 2

/** What became of one run. Verdicts and measures stand in the order of its protocol's `Names`. */
export interface Outcome {
  readonly seed: number
  readonly checksum: string
  readonly verdicts: readonly Said[]
  /** As they stand when the run ends. */
  readonly measures: readonly (number | null)[]
  /** Those that the end has cut off, by their places, each with the least that it can come to. Left out: none. */
  readonly notYet?: Readonly<Record<number, number>>
}

/** Every run of a scenario is judged by the same checks and measured by the same gauges, in the same order. */
export interface Names {
  readonly checks: readonly { readonly id: string; readonly title: string }[]
  readonly measures: readonly {
    readonly id: string
    readonly unit: string
    readonly title?: string | undefined
  }[]
}

export function namesOf(protocol: Protocol, scenario: Pick<Scenario, 'checks'> = {}): Names {
  const { checkers: checks, metrics: gauges } = createCheckerSet(
    getScenarioSuite(createCheckerSuite(protocol), scenario),
  )
  return {
    checks: checks.map(({ id, title }) => ({ id, title })),
    measures: gauges.map(({ id, unit }) => ({
      id,
      unit,
      title: protocol.metrics.find((each) => each.id === id)?.title,
    })),
  }
}

export function outcomeOf({ plan, checksum, verdicts, measures, censored: notYet }: FinishedRun): Outcome {
  const ids = Object.keys(measures)
  const cutOff = Object.entries(notYet).map(([id, soFar]) => [ids.indexOf(id), soFar] as const)
  return {
    seed: plan.seed,
    checksum,
    verdicts: verdicts.map(({ holds }) => (holds === null ? UNDECIDED : holds ? HELD : BROKE)),
    measures: Object.values(measures),
    ...(cutOff.length > 0 && { notYet: Object.fromEntries(cutOff) }),
  }
}

/** Simulates the scenario to its end under a seed. Throws a `ScenarioError` when something in it is wrong, or it exceeds the budget. */
export const outcomeUnder = (seed: number, scenario: Scenario, protocol: Protocol, budget?: RunBudget): Outcome =>
  outcomeOf(runToEnd(scenario, protocol, seed, budget))

/** Two lists that ascend by seed as one: in whatever order parts arrive, the whole is the same. A seed counts once. */
export function merge(a: readonly Outcome[], b: readonly Outcome[]): readonly Outcome[] {
  const merged: Outcome[] = []
  let [i, k] = [0, 0]
  for (;;) {
    const [left, right] = [a[i], b[k]]
    const next = left && (!right || left.seed <= right.seed) ? left : right
    if (!next) return merged
    if (left?.seed === next.seed) i++
    if (right?.seed === next.seed) k++
    merged.push(next)
  }
}

/** The run in which most promises broke, and how many; of several, the one with the lowest seed. Nothing where none did. */
export function worst(outcomes: readonly Outcome[]): { readonly outcome: Outcome; readonly broke: number } | undefined {
  let found: ReturnType<typeof worst>
  for (const outcome of outcomes) {
    const broke = outcome.verdicts.filter((said) => said === BROKE).length
    if (broke > (found?.broke ?? 0)) found = { outcome, broke }
  }
  return found
}
