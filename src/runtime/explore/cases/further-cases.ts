import { offers } from '#core/engine/capabilities.ts'
import { createRunPlan, getInitialServerIds, getSystemAssumptions } from '#core/engine/plan.ts'
import { budgetNames, type Bounds } from '#core/engine/protocol/exploration.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { uniqueBy } from '#lib/lists.ts'
import { omit } from '#lib/omit.ts'
import type { CaseReport } from '../report/evidence.ts'
import type { Counterexample, GuaranteeReport } from '../report/guarantee-report.ts'
import type { Check } from '../search/checks.ts'
import { checkGuarantees } from '../search/guarantees.ts'
import { createOpening, type Problem } from './problem.ts'

/** One small case misses many bugs. After it, the search tries other requests and higher bounds while its budget lasts. */

/** One more step of some kind, or the freedom to send each request to any server. */
export type Raise = keyof Bounds | 'servers'

/** A small case, and the ways in which it may grow. */
export interface CaseFamily {
  readonly problem: Problem
  readonly raises: readonly Raise[]
}

/** Up to half a minute on a laptop. */
const MAX_STATES = 1_200_000
/** The most that is spent on looking for a lost write once a guarantee is known to be violated. */
const MAX_STATES_AFTER_VIOLATION = 300_000
/** If a change has made the first case too large, the further ones will not finish either. */
const MAX_STATES_AFTER_CUT_SHORT = 300_000
const MAX_STATES_PER_CASE = 60_000
/** For changed code, a case that begins in mid-run gets this many more. It is set up for a deep flaw, such as Raft's Figure 8. */
const EXTRA_STATES_IN_MID_RUN = 140_000
/** Preparing a case, and computing one step of a node, take about as long as this many states. */
const STATES_PER_START = 2000
const STATES_PER_NODE_STEP = 5
/** The most increases of one case. */
const MAX_RAISES = 3

export const toCaseReport = (problem: Problem, report: GuaranteeReport): CaseReport => ({
  setup: omit(problem, 'protocol', 'spec'),
  timers: problem.spec.timers,
  requests: createOpening(problem).requests,
  report,
})

/**
 * Checks further cases, smallest first, and yields the report of each after its `review`. `first` is the report of the
 * first family's own case. Each case stays within the algorithm's system model. Deterministic.
 */
export function* checkFurtherCases(
  families: readonly CaseFamily[],
  first: GuaranteeReport,
  review = (report: GuaranteeReport) => report,
): Generator<CaseReport> {
  const reports = [first]
  let statesLeft = isTooLargeForChange(first, families) ? MAX_STATES_AFTER_CUT_SHORT : MAX_STATES

  // The first search stopped when changed code got stuck. That code may also be unsafe, so search the case again.
  const repeatsFirst = first.counterexample?.blame === 'blocked'

  for (const problem of listCases(families).slice(repeatsFirst ? 0 : 1)) {
    if (reports.some(({ counterexample }) => counterexample?.blame === 'unsafe')) return

    const skipped = getKnownChecks(reports)
    if (isAnswered(reports))
      statesLeft = Math.min(statesLeft, mayLoseWrite(first, skipped) ? MAX_STATES_AFTER_VIOLATION : 0)
    if (statesLeft <= 0) return

    const extraStates = isMidRunCaseOfChange(problem, families) ? EXTRA_STATES_IN_MID_RUN : 0
    const maxStates = Math.min(statesLeft, MAX_STATES_PER_CASE) + extraStates
    const report = review(checkGuarantees(problem, { maxStates, isDeep: true, skipped }))
    statesLeft += extraStates - (STATES_PER_START + report.states + STATES_PER_NODE_STEP * report.nodeSteps)
    if (report.counterexample && isExcused(report.counterexample)) continue

    reports.push(report)
    yield toCaseReport(problem, report)
  }
}

const isTooLargeForChange = ({ isFinished, counterexample }: GuaranteeReport, families: readonly CaseFamily[]) =>
  !isFinished && !counterexample && families.some(({ problem }) => offers(problem.protocol, 'original'))

function isMidRunCaseOfChange(problem: Problem, families: readonly CaseFamily[]): boolean {
  const isChangedCode = offers(problem.protocol, 'original')
  const beginsInMidRun = problem.fromMs !== families[0]?.problem.fromMs
  const isUnraised = families.some((family) => family.problem === problem)
  return isChangedCode && beginsInMidRun && isUnraised
}

/** A run outside the system model is no counterexample, nor is one that the unchanged code fails too. */
const isExcused = ({ verdict, blame }: Counterexample): boolean => verdict.isOutsideModel ?? blame === 'original'

/** Any counterexample answers the question for unchanged code. One for changed code has a `blame`, and does not count. */
const isAnswered = (reports: readonly GuaranteeReport[]): boolean =>
  reports.some(({ counterexample }) => counterexample && !counterexample.blame)

/** Many violations follow from the first. After it, the only question left is whether a write can be lost. */
function getKnownChecks(reports: readonly GuaranteeReport[]): (check: Pick<Check, 'id'>) => boolean {
  const found = reports.flatMap(({ counterexample, notGuaranteed }) => [counterexample ?? [], notGuaranteed].flat())

  return ({ id }) => {
    const isFound = found.some(({ verdict }) => verdict.check === id)
    return isFound || (isAnswered(reports) && id !== DURABILITY_CHECK)
  }
}

function mayLoseWrite(report: GuaranteeReport, isKnown: (check: { id: string }) => boolean): boolean {
  const checks = [...report.checked, ...report.unchecked, ...report.unviolated]
  return checks.some((check) => check.id === DURABILITY_CHECK && !isKnown(check))
}

/** Returns each family's own case, then every case with one increase, then with two, and so on. None appears twice. */
function listCases(families: readonly CaseFamily[]): readonly Problem[] {
  const listRaised = (count: number) =>
    families.flatMap(({ problem, raises }) =>
      listMultisets(raises, count).map((some) => some.reduce(withRaise, problem)),
    )

  const cases = Array.from({ length: MAX_RAISES + 1 }, (_, count) => listRaised(count))
  return uniqueBy(cases.flat(), getCaseKey)
}

function getCaseKey({ scenario, bounds, spec, fromMs, maxRequests, choosesServers = false }: Problem): string {
  const budgets = budgetNames.map((name) => bounds[name])
  return JSON.stringify([scenario, budgets, bounds.rounds, spec.timers, fromMs, maxRequests, choosesServers])
}

/** A crash for good, or a lost message on an unordered link, shows nothing that a restart or a delay does not. */
export function listRaises(problem: Problem): readonly Raise[] {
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

function withRaise(problem: Problem, raise: Raise): Problem {
  if (raise === 'servers') return { ...problem, choosesServers: true }

  const raised = (problem.bounds[raise] ?? 0) + 1
  return { ...problem, bounds: { ...problem.bounds, [raise]: raised } }
}

/** Returns the ways to pick `count` items, with repetition and without order. */
function listMultisets<Item>(items: readonly Item[], count: number): readonly (readonly Item[])[] {
  if (count === 0) return [[]]
  return items.flatMap((item, i) => listMultisets(items.slice(i), count - 1).map((rest) => [item, ...rest]))
}
