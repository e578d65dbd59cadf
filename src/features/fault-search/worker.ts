import { expose } from 'comlink'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import type { ExerciseSpec } from '../../runtime/exercise-grading/grade.ts'
import { searchForViolation, type FaultSearchProgress, type SearchRequest } from '../../runtime/fault-search/search.ts'
import { findSimplestSolution } from '../../runtime/fault-search/goal-solver.ts'

/** Searches beside the page. A search never pauses: whoever wants it to stop ends the worker. */

export type Tell = (progress: Partial<FaultSearchProgress>) => void

const TELL_EVERY_MS = 100

function seldom(tell: Tell): Tell {
  let last: { readonly at: number; readonly stage?: FaultSearchProgress['stage'] | undefined } = { at: 0 }
  return (progress) => {
    const now = { at: performance.now(), stage: progress.stage }
    if (now.at - last.at < TELL_EVERY_MS && now.stage === last.stage) return
    last = now
    tell(progress)
  }
}

/** From the first find on. The search counts steps, and those of some protocols take three times as long as those of others. */
const SHORTER_MS = 1400

async function breakIt(quest: SearchRequest, library: readonly Scenario[], seed: number, tell: Tell) {
  const protocol = await loadProtocolFor(quest.scenario)
  const told = seldom(tell)
  let foundAt = Infinity
  const onProgress = (progress: FaultSearchProgress) => {
    if (progress.stage === 'shrinking') foundAt = Math.min(foundAt, performance.now())
    told(progress)
  }
  const isImpatient = () => performance.now() - foundAt > SHORTER_MS
  return searchForViolation(quest, protocol, { library, seed, onProgress, shouldStop: isImpatient })
}

const WAY_SECONDS = 2

async function reach(exercise: ExerciseSpec, seed: number, tell: Tell) {
  const protocol = await loadProtocolFor(exercise.authored)
  return findSimplestSolution(exercise, protocol, { seed, seconds: WAY_SECONDS, onProgress: seldom(tell) })
}

const seeker = { breakIt, reach }
export type Seeker = typeof seeker

expose(seeker)
