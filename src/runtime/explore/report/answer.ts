import { isFault } from '#core/engine/faults/interventions.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import { STALL_TITLE } from '#core/engine/protocol/progress.ts'
import type { ProgressReport } from '#runtime/fault-search/progress.ts'
import type { Findings } from './findings.ts'
import { toRunViolations, type Counterexample, type GuaranteeReport } from './guarantee-report.ts'
import { isOwnProtocol, type Problem } from '../cases/problem.ts'
import { tryRandomRuns } from '../search/random-runs.ts'
import { findRunViolations } from './run-end.ts'

/** The steps from a report to an outcome. The library and the command share them, so that they give the same one. */

/** The findings that simulated runs add to the report of a search. */
export interface RunEvidence {
  readonly violations: readonly Counterexample[]
  readonly assumptions: readonly string[]
}

/**
 * Checks the scenario's own run with `findOwn`, and tries random runs if the search could not decide because of time or
 * chance.
 */
export function checkRuns(problem: Problem, report: GuaranteeReport, findOwn = findRunViolations): RunEvidence {
  const { scenario, protocol, guaranteeIds } = problem
  // The scenario of a user's protocol describes only a cluster, unless it has faults.
  const hasRun = !isOwnProtocol(problem) || scenario.script.some(isFault)
  const all = hasRun ? findOwn(scenario, protocol) : []
  const own = all.filter(({ verdict }) => guaranteeIds?.includes(verdict.check) ?? true)

  const isViolated = report.outcome === 'violated' || own.some(({ verdict }) => !verdict.isNotGuaranteed)
  if (isViolated || !report.dependsOn) return { violations: own, assumptions: [] }

  const { violations, assumption } = tryRandomRuns(problem)
  return { violations: [...own, ...violations], assumptions: [assumption] }
}

/** Returns the counterexample of a stall, if the check of progress has found one. */
export function toStallViolation(progress: ProgressReport | undefined): Counterexample | undefined {
  if (progress?.outcome !== 'stalls') return undefined

  const { scenario, why, failsAtMs } = progress
  const verdict = {
    check: 'enough-answered',
    title: STALL_TITLE,
    holds: false,
    at: msToMicros(failsAtMs),
    why,
    evidence: {},
  }
  return toRunViolations(scenario, [verdict], 'random')[0]
}

export type Conclusion =
  | { readonly outcome: 'holds' | 'violated'; readonly whyIncomplete?: never }
  | { readonly outcome: 'incomplete'; readonly whyIncomplete: string }

/** `first` is the report of `problem`, the case that the user asked about. */
export function conclude(
  problem: Problem,
  first: GuaranteeReport,
  { isViolated, holding }: Findings,
  progress?: ProgressReport,
): Conclusion {
  if (isViolated || progress?.outcome === 'stalls') return { outcome: 'violated' }

  const whyIncomplete = isOwnProtocol(problem)
    ? describeUnchecked(first, problem)
    : holding.length === 0 && (first.whyIncomplete ?? 'The guarantees are violated only while the faults last.')
  return whyIncomplete ? { outcome: 'incomplete', whyIncomplete } : { outcome: 'holds' }
}

const reasons = {
  'no-risk': 'nothing in these executions could violate it',
  endless: 'something may wait forever, and the search can neither show nor rule out a livelock',
  unsupported: 'it reads times or step numbers, or the simulator does not reproduce its violation',
}

/** The author of a protocol takes `holds` to mean all its invariants. Returns a sentence if one of them is not checked. */
function describeUnchecked(report: GuaranteeReport, { protocol }: Problem): string | undefined {
  const own = report.unchecked.find((check) => protocol.invariants.some(({ id }) => id === check.id))
  if (!own || !report.isFinished) return report.whyIncomplete
  return `“${own.title}” is not checked, because ${reasons[own.whyUnchecked ?? 'unsupported']}.`
}
