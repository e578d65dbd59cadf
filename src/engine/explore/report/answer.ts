import { msToMicros } from '#engine/simulator/protocol.ts'
import { STALL_TITLE } from '#engine/simulator/protocol/progress.ts'
import { countWithNoun, joinWithAnd, plural } from '#engine/lib/format-text.ts'
import type { ProgressReport } from '#engine/fault-search/progress.ts'
import { isOwnProtocol, type Problem } from '../cases/problem.ts'
import type { Inquiry } from '../inquiry.ts'
import type { Evidence } from './evidence.ts'
import { combineReports, type Findings, type Violation } from './findings.ts'
import { toRunViolations, type Blame, type Counterexample, type GuaranteeReport } from './guarantee-report.ts'

/** The step from the evidence to a verdict. The page, the command and the library share it, so that they agree. */

export interface Answer extends Conclusion {
  readonly evidence: Evidence
  readonly findings: Findings
  /** The most severe violation of a guarantee, unless that is a stall. */
  readonly violation: Violation | undefined
  /** The run that shows the `violation` or the stall, and what it says about a change. */
  readonly counterexample: Counterexample | undefined
  readonly blame: Blame | undefined
}

interface Conclusion {
  readonly outcome: 'holds' | 'violated' | 'incomplete'
  /** Set if the outcome is `incomplete`: a sentence. */
  readonly whyIncomplete?: string
}

/** `earlyReport` stands in for the report of the first case while its search goes on. */
export function getAnswer(
  evidence: Evidence,
  { first }: Pick<Inquiry, 'first'>,
  earlyReport?: GuaranteeReport,
): Answer {
  const { cases, violations, stall } = evidence
  const reports = earlyReport && cases.length === 0 ? [earlyReport] : cases.map(({ report }) => report)
  const findings = combineReports(reports, violations)

  const worst = findings.violations.find(({ isGuaranteed }) => isGuaranteed)
  const isStallWorse = stall?.blame === 'blocked' && worst?.counterexample.blame !== 'unsafe'
  const violation = isStallWorse ? undefined : worst
  const counterexample = violation?.counterexample ?? stall

  const conclusion: Conclusion = counterexample ? { outcome: 'violated' } : conclude(first, reports[0], findings)
  return { ...conclusion, evidence, findings, violation, counterexample, blame: counterexample?.blame }
}

/** Says what random runs have added to a search in which time or chance decides. */
export function listRunAssumptions({ randomRuns, faultsTried, violations }: Evidence): readonly string[] {
  if (randomRuns === 0) return []

  const tried = countWithNoun(randomRuns, 'random run was', 'random runs were')
  const script = violations.flatMap(({ source, scenario }) => (source === 'random' ? scenario.script : []))
  const hasCut = script.some((entry) => entry.do === 'cut' || entry.do === 'partition')
  const remark = hasCut && 'A cut link counts as a long delay.'
  return [[`${tried} tried, with other seeds and requests.`, faultsTried, remark].filter(Boolean).join(' ')]
}

/** Names the faults that the random runs have really had, because a reader would assume all that are tolerated. */
export function describeRunFaults({
  randomRuns,
  variety: { faults },
}: Pick<Evidence, 'randomRuns' | 'variety'>): string {
  const subject = `The random ${plural(randomRuns, 'run', 'runs')}`
  if (faults.length === 0) return `${subject} had no faults.`

  const kinds = joinWithAnd(faults.map((kind) => `“${kind}”`))
  return `${subject} had only the ${plural(faults.length, 'fault', 'faults')} ${kinds}.`
}

/** Returns the counterexample of a stall, if the check of progress has found one. */
export function toStallViolation(progress: ProgressReport | undefined): Counterexample | undefined {
  if (progress?.outcome !== 'stalls') return undefined

  const { scenario, why, failsAtMs, failedIds } = progress
  const verdict = {
    check: 'enough-answered',
    title: STALL_TITLE,
    holds: false,
    at: msToMicros(failsAtMs),
    why,
    evidence: { operations: failedIds },
  }
  return toRunViolations(scenario, [verdict], 'random')[0]
}

/** Says how much it shows that nothing was found. `first` is the report of `problem`, the case that the user asked about. */
function conclude(problem: Problem | undefined, first: GuaranteeReport | undefined, { holding }: Findings): Conclusion {
  if (!problem || !first)
    return { outcome: 'incomplete', whyIncomplete: 'Single runs cannot show that a guarantee holds.' }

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
