import { expose } from 'comlink'
import { LimitExceededError } from '../../core/engine/errors.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { replaySolution, type ExerciseSolution, type ExerciseSpec } from '../../runtime/exercise-grading/grade.ts'
import { runWithSeed, type RunOutcome } from '../../runtime/batch/outcome.ts'
import { extendedBudget } from '../../core/engine/budget.ts'

/** After so long it tells what it has. */
const AT_A_STRETCH_MS = 80

/** Several scenarios, each under the same seeds: one after the other from `firstSeed` on. */
export interface Batch {
  readonly scenarios: readonly Scenario[]
  readonly firstSeed: number
  readonly seeds: number
  /** A run of more steps is a failure, and the worker plays no more of its scenario. The default is the limit of an extended run. */
  readonly stepsMost?: number
}

export interface Played {
  /** The number of the seed to go on with. */
  readonly next: number
  /** For each scenario of the batch, ascending by seed. */
  readonly outcomes: readonly (readonly RunOutcome[])[]
  readonly failures: readonly Failure[]
}

/** A run that could not be played. */
export interface Failure {
  /** Of its scenario in the batch. */
  readonly place: number
  readonly seed: number
  readonly why: string
}

/** By the places of the scenarios. A worker is hired for one batch. */
const givenUp = new Map<number, Failure>()

/** Plays runs without a trace, and tells what became of them: from the seed with that number on, every so manieth. */
async function play(batch: Batch, from: number, every: number): Promise<Played> {
  const { scenarios, firstSeed, seeds, stepsMost = extendedBudget.maxSteps } = batch
  const budget = { ...extendedBudget, maxSteps: stepsMost }
  const protocol = await loadProtocolFor(scenarios[0] ?? { protocol: '' })
  const outcomes: RunOutcome[][] = scenarios.map(() => [])
  const failures: Failure[] = []
  const begunAt = performance.now()
  let next = from
  for (; next < seeds && performance.now() - begunAt < AT_A_STRETCH_MS; next += every) {
    const seed = firstSeed + next
    for (const [place, scenario] of scenarios.entries()) {
      const known = givenUp.get(place)
      try {
        if (known) failures.push(known)
        else outcomes[place]?.push(runWithSeed(seed, scenario, protocol, budget))
      } catch (error) {
        const failure = { place, seed, why: error instanceof Error ? error.message : String(error) }
        if (error instanceof LimitExceededError) givenUp.set(place, failure)
        failures.push(failure)
      }
    }
  }
  return { next, outcomes, failures }
}

/** What was handed in to an exercise. */
const playOne = async (done: ExerciseSolution, exercise: ExerciseSpec) =>
  replaySolution(done, exercise, await loadProtocolFor(exercise.authored))

const player = { play, playOne }
export type RunPlayer = typeof player

expose(player)
