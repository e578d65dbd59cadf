import { createRunPlan, getInitialServerIds, getSystemAssumptions } from '#core/engine/plan.ts'
import { budgetNames, type Bounds } from '#core/engine/protocol/exploration.ts'
import { ScenarioError } from '#core/engine/scenario/errors.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { listCasesForChange } from './changed-code.ts'
import type { Check } from '../search/checks.ts'
import type { GuaranteeReport } from '../report/guarantee-report.ts'
import { checkGuarantees } from '../search/guarantees.ts'
import { loadProblem, withChosenBounds, type ProblemRequest, type Raise } from './loader.ts'
import { createOpening, UnsupportedMomentError, type Problem, type Request } from './problem.ts'

/** One small case misses many bugs. After it, the search tries other requests and higher bounds while its budget lasts. */

export interface CaseReport {
  /** The case, with all its bounds. */
  readonly request: ProblemRequest
  readonly requests: readonly Request[]
  readonly report: GuaranteeReport
}

export interface FurtherOptions {
  /** The cases with other requests or settings. Each is tried with higher bounds too. */
  readonly variants?: readonly ProblemRequest[]
  /** The bounds that the user has chosen. Every case keeps them. */
  readonly chosen?: Partial<Bounds>
  /** The number of states for all cases together. */
  readonly maxStates?: number
}

/** Up to half a minute on a laptop. */
const DEFAULT_MAX_STATES = 1_200_000
/** The most that is spent on looking for a lost write once a guarantee is known to be violated. */
const MAX_STATES_AFTER_VIOLATION = 300_000
const MAX_STATES_PER_CASE = 60_000
/** Preparing a case, and computing one step of a node, take about as long as this many states. */
const STATES_PER_START = 2000
const STATES_PER_NODE_STEP = 5
/** The most increases of one case. */
const MAX_RAISES = 3

/**
 * Checks further cases, smallest first, and yields the report of each. `first` is the report of the `main` case. Each
 * case stays within the algorithm's system model. Deterministic.
 */
export async function* checkFurtherCases(
  main: ProblemRequest,
  first: GuaranteeReport,
  options: FurtherOptions = {},
): AsyncGenerator<CaseReport> {
  const reports = [first]
  let statesLeft = options.maxStates ?? DEFAULT_MAX_STATES

  for (const request of await listCases(main, options)) {
    const skipped = getKnownChecks(reports)
    const isViolated = reports.some(({ counterexample }) => counterexample)
    if (isViolated) statesLeft = Math.min(statesLeft, mayLoseWrite(first, skipped) ? MAX_STATES_AFTER_VIOLATION : 0)
    if (statesLeft <= 0) return

    const problem = (await loadProblem(request)) as Problem
    const maxStates = Math.min(statesLeft, MAX_STATES_PER_CASE)
    const report = checkGuarantees(problem, { maxStates, isDeep: true, skipped })
    statesLeft -= STATES_PER_START + report.states + STATES_PER_NODE_STEP * report.nodeSteps
    if (report.counterexample?.verdict.isOutsideModel) continue

    reports.push(report)
    yield { request, requests: createOpening(problem).requests, report }
  }
}

/** Many violations follow from the first. After it, the only question left is whether a write can be lost. */
function getKnownChecks(reports: readonly GuaranteeReport[]): (check: Pick<Check, 'id'>) => boolean {
  const found = reports.flatMap(({ counterexample, notGuaranteed }) => [counterexample ?? [], notGuaranteed].flat())
  const isViolated = reports.some(({ counterexample }) => counterexample)

  return ({ id }) => {
    const isFound = found.some(({ verdict }) => verdict.check === id)
    return isFound || (isViolated && id !== DURABILITY_CHECK)
  }
}

function mayLoseWrite(report: GuaranteeReport, isKnown: (check: { id: string }) => boolean): boolean {
  const checks = [...report.checked, ...report.unchecked, ...report.unviolated]
  return checks.some((check) => check.id === DURABILITY_CHECK && !isKnown(check))
}

/** Returns the variants, then every case with one increase, then with two, and so on. None appears twice. */
async function listCases(main: ProblemRequest, { variants = [], chosen = {} }: FurtherOptions) {
  const bases: { readonly request: ProblemRequest; readonly raises: readonly Raise[] }[] = []
  const withAllRequests = { ...main, maxRequests: undefined }
  const forChange = listCasesForChange(main, await loadIfValid(main))
  for (const base of [main, withAllRequests, ...variants, ...forChange]) {
    const request = withChosenBounds(base, chosen)
    const problem = await loadIfValid(request)
    if (!problem) continue

    const raises = (request.raises ?? listRaises(problem)).filter((raise) => !(raise in chosen))
    bases.push({ request: { ...request, bounds: problem.bounds }, raises })
  }

  const cases = new Map<string, ProblemRequest>()
  for (let count = 0; count <= MAX_RAISES; count++) {
    for (const { request, raises } of bases) {
      for (const chosenRaises of listMultisets(raises, count)) {
        const raised = chosenRaises.reduce(withRaise, request)
        const key = getCaseKey(raised)
        if (!cases.has(key)) cases.set(key, raised)
      }
    }
  }

  // The first case is `main`, which has been checked.
  return [...cases.values()].slice(1)
}

function getCaseKey({ scenario, bounds, timers, fromMs, maxRequests, choosesServers = false }: ProblemRequest): string {
  const budgets = budgetNames.map((name) => bounds?.[name])
  return JSON.stringify([scenario, budgets, bounds?.rounds, timers, fromMs, maxRequests, choosesServers])
}

/** A variant may not fit the user's cluster or settings. */
async function loadIfValid(request: ProblemRequest): Promise<Problem | undefined> {
  try {
    const problem = await loadProblem(request)
    return 'protocol' in problem && createOpening(problem) ? problem : undefined
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof UnsupportedMomentError) return undefined
    throw error
  }
}

/** A crash for good, or a lost message on an unordered link, shows nothing that a restart or a delay does not. */
function listRaises(problem: Problem): readonly Raise[] {
  const { scenario, protocol, spec, bounds } = problem
  const { config, nodes } = createRunPlan(scenario, protocol)
  const { tolerates, fifo } = getSystemAssumptions(protocol, config, getInitialServerIds(nodes).length)
  const hasClients = createOpening(problem).requests.some(({ client }) => client !== undefined)
  const hasFifoLinks = (scenario.network?.fifo ?? fifo) === true

  const raises: Raise[] = []
  if (spec.timers.length > 0) raises.push('timeouts')
  if (tolerates.includes('restart')) raises.push('restarts')
  else if (tolerates.includes('crash')) raises.push('crashes')
  if (tolerates.includes('duplicate')) raises.push('duplicates')
  if (tolerates.includes('drop') && hasFifoLinks) raises.push('drops')
  if (hasClients) raises.push('servers')
  if (bounds.rounds !== undefined) raises.push('rounds')
  return raises
}

function withRaise(request: ProblemRequest, raise: Raise): ProblemRequest {
  if (raise === 'servers') return { ...request, choosesServers: true }

  const raised = (request.bounds?.[raise] ?? 0) + 1
  return { ...request, bounds: { ...request.bounds, [raise]: raised } }
}

/** Returns the ways to pick `count` items, with repetition and without order. */
function listMultisets<Item>(items: readonly Item[], count: number): readonly (readonly Item[])[] {
  if (count === 0) return [[]]
  return items.flatMap((item, i) => listMultisets(items.slice(i), count - 1).map((rest) => [item, ...rest]))
}
