import type { Verdict } from '#core/checkers/verdict.ts'
import { isFault, isRepair } from '#core/engine/faults/interventions.ts'
import type { Protocol } from '#core/engine/protocol.ts'
import { budgetNames, type BudgetName } from '#core/engine/protocol/exploration.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { countWithNoun } from '#lib/format-text.ts'
import { generateRounds } from '#runtime/fault-search/round-generator.ts'
import { createStepDeadline, getFaultSearchScenario, SHRINK_STEPS } from '#runtime/fault-search/search.ts'
import { shrinkScenario } from '#runtime/fault-search/shrink.ts'
import { SIM_STEPS_PER_CPU_SECOND, TrialRunner } from '#runtime/fault-search/trial-runner.ts'
import { toRunViolations, type Counterexample } from '../report/guarantee-report.ts'
import type { Problem } from '../cases/problem.ts'

/** Where time or chance decides what a user's code does, random runs follow the exhaustive search. */

export interface RandomRuns {
  readonly violations: readonly Counterexample[]
  /** A sentence on how many runs were tried, and with which faults. */
  readonly assumption: string
}

const MAX_RUNS = 500
const MAX_STEPS = 2 * SIM_STEPS_PER_CPU_SECOND

/** The search delays any message, whatever its bounds. */
const DELAYS: Protocol['tolerates'] = ['hold', 'slowLink']

const faultsByBudget: Readonly<Record<BudgetName, Protocol['tolerates']>> = {
  timeouts: ['timeout'],
  crashes: ['crash'],
  restarts: ['crash', 'restart'],
  drops: ['drop'],
  duplicates: ['duplicate'],
}

/** Searches the runs of a problem's cluster for a violation of a guarantee. Deterministic. */
export function tryRandomRuns(problem: Problem): RandomRuns {
  const { scenario, protocol, guaranteeIds } = problem
  const script = scenario.script.filter((entry) => !isFault(entry) && !isRepair(entry))
  const original = getFaultSearchScenario({ scenario: { ...scenario, script } }, protocol)

  const runner = new TrialRunner(protocol)
  const isGuaranteed = ({ check, isNotGuaranteed }: Verdict) => guaranteeIds?.includes(check) ?? !isNotGuaranteed
  const listViolations = (run: Scenario) => runner.findViolations(run, 'all')?.filter(isGuaranteed) ?? []

  let count = 0
  let failing: Scenario | undefined
  for (const run of generateRuns(problem, original)) {
    count++
    if (listViolations(run).length > 0) failing = run
    if (failing || count === MAX_RUNS || runner.stepsUsed > MAX_STEPS) break
  }

  const tried = countWithNoun(count, 'random run was', 'random runs were')
  const assumption = `${tried} tried, with other seeds, delays and requests, and the kinds of fault that the bounds allow.`
  if (!failing) return { assumption, violations: [] }

  const isOver = createStepDeadline(runner, SHRINK_STEPS)
  const reproduces = (run: Scenario) => !isOver() && listViolations(run).length > 0
  const shrunk = shrinkScenario(failing, { protocol, original, reproduces })
  const hasCut = shrunk.script.some((entry) => entry.do === 'cut' || entry.do === 'partition')
  const remark = hasCut ? ' A cut link counts as a long delay.' : ''
  return { assumption: assumption + remark, violations: toRunViolations(shrunk, listViolations(shrunk), 'random') }
}

function* generateRuns({ protocol, bounds }: Problem, original: Scenario): Generator<Scenario> {
  const allowed = [...DELAYS, ...budgetNames.flatMap((name) => (bounds[name] > 0 ? faultsByBudget[name] : []))]
  const assumes: Protocol['assumes'] = (config, servers) => {
    const { tolerates = protocol.tolerates, ...model } = protocol.assumes?.(config, servers) ?? {}
    return { ...model, tolerates: tolerates.filter((kind) => allowed.includes(kind)) }
  }

  const runner = new TrialRunner({ ...protocol, assumes })
  let count = 0
  for (const { runs } of generateRounds(runner, { original, libraryRuns: [], seed: 0 })) {
    // A round keeps its seed, but here chance may matter more than the faults.
    for (const run of runs) yield count++ % 2 === 0 ? run : { ...run, seed: count }
  }
}
