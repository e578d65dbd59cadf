import { omit } from '#lib/omit.ts'
import { listChecks } from './checks.ts'
import type { GuaranteeReport } from './guarantee-report.ts'
import { GuaranteeSearch, type GuaranteeOptions, type Order } from './guarantee-search.ts'
import { retryOnWrongGuess } from './ignored-messages.ts'
import { Model } from './model.ts'
import { createOpening, type Problem } from './problem.ts'
import { DEFAULT_MAX_STATES, type SearchOptions } from './state-store.ts'

/** With a rule off or a user's code, a violation is likely. If it is not among this many states, it is too deep for breadth first. */
const SHALLOW_STATES = 20_000

/**
 * Checks the guarantees in every execution of a problem (explicit-state model checking). Deterministic. Throws a
 * `ScenarioError` if the scenario is invalid, or an `UnsupportedMomentError`.
 */
export function checkGuarantees(problem: Problem, options: GuaranteeOptions = {}): GuaranteeReport {
  const report = searchGuarantees(problem, options)
  if (report.outcome === 'violated' || !problem.scenario.rulesOff?.length) return report

  // A property that is not guaranteed counts too, if it is violated only because a rule is off.
  const withRules = { ...problem, scenario: { ...problem.scenario, rulesOff: [] } }
  const counterexample = report.notGuaranteed.find(({ verdict }) => {
    const other = searchGuarantees(withRules, { maxStates: options.maxStates, checks: [verdict.check] })
    return other.isFinished && other.outcome !== 'violated' && other.notGuaranteed.length === 0
  })
  if (!counterexample) return report

  const comparison = `With all rules on, no execution within the bounds violates “${counterexample.verdict.title}”.`
  return {
    ...omit(report, 'whyIncomplete'),
    outcome: 'violated',
    counterexample,
    notGuaranteed: report.notGuaranteed.filter((other) => other !== counterexample),
    assumptions: [...report.assumptions, comparison],
    warnings: [],
  }
}

function searchGuarantees(problem: Problem, options: GuaranteeOptions): GuaranteeReport {
  const { maxStates = DEFAULT_MAX_STATES, checks: wanted = problem.guaranteeIds, skipped, onProgress } = options
  const opening = createOpening(problem)
  const checks = listChecks(opening, wanted).filter((check) => !skipped?.(check))
  const invariants = checks.flatMap(({ invariant }) => invariant ?? [])
  const model = new Model(problem, opening, invariants, options.isReduced)
  const search = (order: Order, limits: SearchOptions) =>
    retryOnWrongGuess(() => new GuaranteeSearch(model, checks, order, { ...options, ...limits }).run())

  if (options.isDeep) return search('novelty', {})

  const { source, isChanged } = problem.protocol
  const isSuspect = source !== undefined || isChanged || Object.values(model.first.config.rules).includes(false)
  const shallowStates = isSuspect ? Math.min(SHALLOW_STATES, maxStates) : maxStates
  const shallow = search('breadth', { maxStates: shallowStates })
  const isDone = shallow.isFinished || shallow.outcome === 'violated' || shallowStates === maxStates
  if (isDone) return shallow

  // The reported progress does not go back when the second search starts.
  return search('novelty', { onProgress: onProgress && ((states) => onProgress(Math.max(states, shallow.states))) })
}
