import { isFaultOrRepair, type Intervention } from '#engine/simulator/faults/interventions.ts'
import { sortInterventionsByTime } from '#engine/simulator/plan.ts'
import { createKeyedRng, type KeyedRng } from '#engine/simulator/primitives/keyed-rng.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { buildBaseline, type Baseline } from './baseline.ts'
import { pickRandomFaultAnchor } from './fault-generator.ts'
import { getCalmFromMs, isStall, type ProgressTrial, type SafetyTest, type Stall } from './progress-trial.ts'
import { generateRounds } from './round-generator.ts'
import { createStepDeadline } from './search.ts'
import { FUEL_PER_CPU_SECOND } from './trial-runner.ts'

/** Looks for a stall in the runs of the fault search. */

export interface ProgressSample {
  /** The number of runs that were judged. */
  readonly runs: number
  /** The number of runs that reached the limit on steps before a request succeeded. */
  readonly unfinishedRuns: number
  /** A run without its probes, and how it stalls. */
  readonly found?: { readonly run: Scenario; readonly stall: Stall }
}

/** The average cost of a run that a sample allows for. A sample of a large cluster has fewer runs. */
export const STEPS_PER_RUN = 1200
/** Even a small sample may use the steps of this many runs. */
export const MIN_BUDGET_RUNS = 50
const MAX_FUEL = 120 * FUEL_PER_CPU_SECOND

export const sampleProgress = (trial: ProgressTrial, maxRuns: number): ProgressSample =>
  [...growSample(trial, maxRuns)].at(-1) ?? { runs: 0, unfinishedRuns: 0 }

/** Yields the sample after each run. It ends at a stall, and before the first run that `isUnsafe`. */
export function* growSample(trial: ProgressTrial, maxRuns: number, isUnsafe?: SafetyTest): Generator<ProgressSample> {
  const isOver = createStepDeadline(trial.runner, STEPS_PER_RUN * Math.max(maxRuns, MIN_BUDGET_RUNS), MAX_FUEL)
  let runs = 0
  let unfinishedRuns = 0

  for (const run of generateRuns(trial)) {
    if (runs >= maxRuns || isOver()) return

    const result = trial.judge(run, true, isUnsafe)
    if (result === 'unsafe') return
    if (isStall(result)) return yield { runs: runs + 1, unfinishedRuns, found: { run, stall: result } }
    if (result === 'completes') runs++
    if (result === 'too-long') unfinishedRuns++
    yield { runs, unfinishedRuns }
  }
}

/** Yields the scenario itself, and then endless variations with faults. */
function* generateRuns(trial: ProgressTrial): Generator<Scenario> {
  const { runner, plan } = trial
  const { scenario: original, seed, protocol } = plan
  yield original

  const baseline = buildBaseline(protocol, original, runner.recordTrace(original))
  // After a change of membership or a lie, the script no longer shows which servers are needed.
  const isKept = (entry: Intervention) =>
    entry.do !== 'byzantine' && !(protocol.admitsServers && entry.do === 'op' && entry.node !== undefined)

  let count = 0
  for (const round of generateRounds(runner, { original, libraryRuns: [], seed })) {
    for (const run of round.runs) {
      const rng = createKeyedRng(seed).scope(`crashes${count++}`)
      yield withLastingCrashes({ ...run, script: run.script.filter(isKept) }, trial, baseline, rng)
    }
  }
}

const CRASH_CHANCE = 0.6
const LATE_CRASH_CHANCE = 0.3
const CRASH_DELAYS_MS = [0, 1, 5, 20]

/** Crashes some servers forever, because the fault search repairs all its faults, and a restart can end a stall. */
function withLastingCrashes(run: Scenario, trial: ProgressTrial, baseline: Baseline, rng: KeyedRng): Scenario {
  const draws = Array.from({ length: trial.maxDown }, (_, i) => rng.scope(i))
  const crashes = draws.filter((draw) => draw.chance('crashes', CRASH_CHANCE))
  if (crashes.length === 0 || !baseline.model.tolerates.includes('crash')) return run

  // A late crash shows whether the other servers have caught up. With a primary, an early one must be the only fault.
  const isLate = rng.chance('late', LATE_CRASH_CHANCE)
  const earliestMs = isLate ? getCalmFromMs(run) + trial.recoveryMs : 0
  const isOnlyFault = !isLate && trial.spec.needs === 'primary'
  let script = run.script.filter((entry) => !(isOnlyFault && isFaultOrRepair(entry)))

  for (const draw of crashes) {
    const node = draw.pick('node', trial.dispensable)
    const anchor = pickRandomFaultAnchor(baseline, draw)
    const atMs = earliestMs + Math.ceil(anchor.atMs) + draw.pick('after', CRASH_DELAYS_MS)
    script = [...script.filter((entry) => !isInTheWay(entry, node, atMs)), { atMs, do: 'crash', node }]
  }
  return { ...run, endMs: earliestMs + run.endMs, script: sortInterventionsByTime(script) }
}

/** Returns true if an entry would act on a server after its crash, or would start a fault that is then never repaired. */
function isInTheWay(entry: Intervention, node: string, crashAtMs: number): boolean {
  if (!('node' in entry) || entry.node !== node) return false
  return entry.atMs >= crashAtMs || entry.do === 'diskFull' || entry.do === 'slow'
}
