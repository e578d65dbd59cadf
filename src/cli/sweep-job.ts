import { inputLimits } from '../core/engine/input-limits.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import { createPlan, type Plan } from '../core/engine/plan.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { getSweepParameters, type SweepParameter, type ParameterValue } from '../runtime/batch/parameters.ts'
import { buildSweepCell, getAxisSettings, type SweepCell, type ParameterSetting } from '../runtime/batch/sweep-grid.ts'
import { runWithSeed, type RunOutcome } from '../runtime/batch/outcome.ts'
import { nearestText, UsageError } from './command.ts'
import { headlessBudget, unlimitedBudget } from '../core/engine/budget.ts'
import { plural } from './table.ts'

/** A sweep without a screen: what is to be played, and the playing of all of it or of a part. */

/** All that decides what comes out, as plain data: each part of a sweep bears it. */
export interface Job {
  readonly scenario: Scenario
  /** The dial along the axis; then, if there is one, that which makes several curves. */
  readonly dials: readonly { readonly id: string; readonly values: readonly ParameterValue[] }[]
  /** Runs of each point, under the scenario's seed and those that follow it. */
  readonly seeds: number
  /** Somebody has set the end: runs may take as many steps as they do. */
  readonly isUnbounded: boolean
}

/** The `nth` of so many, from 1. It plays every so manieth seed at all points: so all parts take about as long. */
export interface Shard {
  readonly nth: number
  readonly of: number
}

export interface GridPoint {
  readonly settings: readonly ParameterSetting[]
  readonly cell: SweepCell
}

/** What became of a point: its runs ascending by seed, up to the first that could not be played. */
export interface Played {
  readonly outcomes: readonly RunOutcome[]
  readonly failure?: { readonly seed: number; readonly why: string } | undefined
}

/** All outcomes are kept until they are summed up. */
export const limits = { values: 100, points: 400, runs: 1_000_000, runsOfPart: 100_000 } as const

export const dialsIn = (plan: Plan): readonly SweepParameter[] => getSweepParameters(plan, inputLimits.headlessNodes)

/** Throws a `UsageError` that names the dials there are. */
export function dialNamed(id: string, dials: readonly SweepParameter[]): SweepParameter {
  const dial = dials.find((each) => each.id === id)
  if (dial) return dial
  const ids = dials.map((each) => each.id)
  throw new UsageError(`--sweep: found '${id}'; expected one of ${ids.join(', ')}${nearestText(id, ids)}`)
}

/** Curve after curve. Throws a `UsageError` for dials that cannot be turned together, or more than there is room for. */
export function gridOf(
  { scenario, dials, seeds }: Job,
  protocol: Protocol,
): { readonly plan: Plan; readonly points: readonly GridPoint[] } {
  const plan = createPlan(scenario, protocol)
  const known = dialsIn(plan)
  const [first, second] = dials.map(({ id, values }) => ({ parameter: dialNamed(id, known), values }))
  if (second && second.parameter.conflictKey === first?.parameter.conflictKey) {
    throw new UsageError(
      `--sweep: found ${first.parameter.id} and ${second.parameter.id}; expected two dials that do not set the same`,
    )
  }
  const count = dials.reduce((product, { values }) => product * values.length, 1)
  if (count > limits.points || count * seeds > limits.runs) {
    throw new UsageError(
      `--sweep: found ${plural(count, 'point')} of ${plural(seeds, 'run')}; expected at most ${limits.points} points, and ${limits.runs} runs in all`,
    )
  }
  const curves = second ? getAxisSettings(second).map((setting) => [setting]) : [[]]
  const all = curves.flatMap((curve) => (first ? getAxisSettings(first) : []).map((setting) => [setting, ...curve]))
  return {
    plan,
    points: all.map((settings) => ({ settings, cell: buildSweepCell(plan.scenario, protocol, settings) })),
  }
}

/** Ascending. */
export const seedsOf = ({ scenario, seeds }: Job, { nth, of }: Shard): readonly number[] =>
  Array.from({ length: Math.ceil((seeds - nth + 1) / of) }, (_, i) => scenario.seed + nth - 1 + i * of)

export function playPoint({ cell }: GridPoint, job: Job, protocol: Protocol, shard: Shard): Played {
  const outcomes: RunOutcome[] = []
  if (!('scenario' in cell)) return { outcomes }
  for (const seed of seedsOf(job, shard)) {
    try {
      outcomes.push(runWithSeed(seed, cell.scenario, protocol, job.isUnbounded ? unlimitedBudget : headlessBudget))
    } catch (error) {
      if (!(error instanceof Error)) throw error
      return { outcomes, failure: { seed, why: error.message } }
    }
  }
  return { outcomes }
}
