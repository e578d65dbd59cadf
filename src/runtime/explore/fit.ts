import type { InterventionKind } from '../../core/engine/faults/interventions.ts'
import type { Bounds, BudgetName } from '../../core/engine/protocol/exploration.ts'
import { checkGuarantees } from './guarantees.ts'
import { StateGraph } from './outcomes.ts'
import { createOpening, type Problem } from './problem.ts'
import { findRunEnd, type RunEnd } from './run-end.ts'

/** Chooses the bounds for a run of the user's, whose size nobody has tried in advance. */

/** The choices of `fitToRun`. They can be added to a `ProblemRequest`. */
export interface Fit extends Pick<Problem, 'bounds' | 'isHealed' | 'maxRequests'> {
  readonly timers: readonly string[]
}

/** A case must take about a second to count as small. */
const PROBE_STATES = 60_000
const MAX_PROBES = 8
const MAX_TIMEOUTS = 5
const RETRIES = 2
/** The most faults of one kind that are allowed because the run has them. */
const MAX_FAULTS = 2

const budgetOf: Partial<Record<InterventionKind, BudgetName>> = {
  crash: 'crashes',
  restart: 'restarts',
  drop: 'drops',
  duplicate: 'duplicates',
}

/**
 * Returns a case that is small enough to finish, and that includes the outcome of the run which the problem continues.
 * It keeps the `chosen` bounds. It has as many of the requests as it can, and then as many of the default timeouts.
 */
export function fitToRun(problem: Problem, chosen: Partial<Bounds> = {}): Fit {
  const end = problem.fromMs === undefined ? undefined : findRunEnd(problem)
  const first = getFirstFit(problem, end, chosen)
  // The executions are not meant to include the run if the user has decided otherwise about healing.
  const run = end && first.isHealed === repairs(end) ? end : undefined
  const hasTimeouts = problem.spec.timers.length > 0 && chosen.timeouts === undefined
  // From the start, an algorithm that needs a timeout does nothing without one.
  const fewestTimeouts = hasTimeouts ? Math.min(problem.bounds.timeouts, end ? 0 : 1) : first.bounds.timeouts
  // A wait says little unless the nodes have had a chance to try again.
  const wantedTimeouts = Math.max(problem.bounds.timeouts, end?.isBlocked ? RETRIES : 0)

  let fit: Fit | undefined = withTimeouts(first, fewestTimeouts)
  let best: Fit | undefined
  let tooLarge: Fit | undefined
  for (let probes = 0; fit && probes < MAX_PROBES; probes++) {
    const { isSmall, includesRun } = probe(problem, fit, run)
    if (includesRun && isSmall) best = fit
    else if (includesRun) tooLarge ??= fit

    if (!isSmall) fit = best ? undefined : withFewerRequests(problem, fit)
    else if (!hasTimeouts) fit = undefined
    else if (!includesRun) fit = withMoreTimers(problem, fit, run)
    else fit = fit.bounds.timeouts < wantedTimeouts ? withTimeouts(fit, fit.bounds.timeouts + 1) : undefined
  }
  return best ?? tooLarge ?? withTimeouts(first, fewestTimeouts)
}

/** Allows the faults that the run has later. If the run repairs a fault later, the executions start without it. */
function getFirstFit({ bounds, spec, isHealed }: Problem, run: RunEnd | undefined, chosen: Partial<Bounds>): Fit {
  const kinds = run?.changes.map((entry) => entry.do) ?? []
  const allowed = { ...bounds }
  for (const [kind, budget] of Object.entries(budgetOf)) {
    const { length } = kinds.filter((other) => other === kind)
    allowed[budget] = Math.max(allowed[budget], Math.min(length, MAX_FAULTS))
  }
  return { bounds: { ...allowed, ...chosen }, timers: spec.timers, isHealed: isHealed ?? repairs(run) }
}

const repairs = (run: RunEnd | undefined): boolean =>
  run?.changes.some((entry) => ['heal', 'resume', 'release'].includes(entry.do)) ?? false

const withTimeouts = (fit: Fit, timeouts: number): Fit => ({ ...fit, bounds: { ...fit.bounds, timeouts } })

/** Tries each number of timeouts first with the usual timers, and then with all that fire in the run. */
function withMoreTimers({ spec }: Problem, fit: Fit, run: RunEnd | undefined): Fit | undefined {
  const { timeouts } = fit.bounds
  const missing = run?.timers.filter((name) => !fit.timers.includes(name) && !spec.freeTimers?.includes(name)) ?? []
  if (timeouts > 0 && missing.length > 0) return { ...fit, timers: [...fit.timers, ...missing] }
  return timeouts < MAX_TIMEOUTS ? withTimeouts({ ...fit, timers: spec.timers }, timeouts + 1) : undefined
}

function withFewerRequests(problem: Problem, fit: Fit): Fit | undefined {
  const { length } = createOpening({ ...problem, ...fit }).requests
  const fewest = problem.fromMs === undefined ? 1 : 0
  return length > fewest ? { ...fit, maxRequests: Math.min(length - 1, 3) } : undefined
}

function probe(problem: Problem, { timers, ...fit }: Fit, run: RunEnd | undefined) {
  const candidate = { ...problem, ...fit, spec: { ...problem.spec, timers } }
  const limit = { maxStates: PROBE_STATES }
  const { isComplete, outcomes } = new StateGraph(candidate, limit).report
  const includesRun = run === undefined || !outcomes.some(({ isOutside }) => isOutside)
  if (!isComplete) return { isSmall: false, includesRun }

  const { isFinished, outcome } = checkGuarantees(candidate, limit)
  return { isSmall: isFinished || outcome === 'violated', includesRun }
}
