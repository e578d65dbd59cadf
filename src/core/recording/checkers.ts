import type { Checker, CheckerInput } from '../checkers/checker.ts'
import { impliesIsolationLevel, type IsolationLevel } from '../checkers/isolation/levels.ts'
import { checkLinearizability } from '../checkers/linearizability/check-linearizability.ts'
import { vacuousIfNoAckedWrites } from '../checkers/nothing-to-check-reasons.ts'
import { runToOperationHistory } from '../checkers/run-to-history.ts'
import {
  faultIntervalContains,
  getFullyConnectedIntervals,
  getLivenessCheckIntervals,
} from '../checkers/stable-fault-intervals.ts'
import { formatMicrosAsMs } from '../checkers/strings.ts'
import type { Config, Micros } from '../engine/protocol.ts'
import { recordedIsolationLevels, type RecordedConfig } from './definitions.ts'
import type { MaelstromWorkload } from './workloads.ts'

/** A recording does not show the servers' data, so only the checkers of the clients' history apply. */

const SERVER_STATE_CHECKS = new Set(['acked-writes-survive', 'no-ghosts', 'no-duplicate-effects'])

/** Returns the id of the check that a program must pass. The other checks of its workload are weaker or optional. */
export const getRequiredCheckId = ({ optionalCheck, operations }: MaelstromWorkload, config: Config): string =>
  optionalCheck?.check ?? (operations[0]?.semantics === 'txn' ? (config as RecordedConfig).isolation : 'linearizable')

const withVacuity = (checker: Checker, whyVacuous: NonNullable<Checker['whyVacuous']>): Checker => ({
  ...checker,
  whyVacuous: (input) => checker.whyVacuous?.(input) ?? whyVacuous(input),
})

/** Returns a reason unless every server answered a final read, because earlier reads may miss any update. */
function whyNoFinalRead({ operations, plan }: CheckerInput, gracePeriod: Micros): string | undefined {
  const updates = operations.filter(({ op }) => op.op !== 'read')
  const firstAckAt = updates.find(({ outcome }) => outcome === 'ok')?.returnedAt
  if (firstAckAt === undefined) return 'No update has been acknowledged.'
  const from = Math.max(firstAckAt + gracePeriod, updates.at(-1)?.calledAt ?? 0)
  const intervals = getFullyConnectedIntervals(getLivenessCheckIntervals(plan, gracePeriod))
  const finalReads = operations.filter(
    ({ op, outcome, calledAt, returnedAt = Infinity }) =>
      op.op === 'read' &&
      outcome === 'ok' &&
      calledAt >= from &&
      intervals.some((interval) => faultIntervalContains(interval, calledAt - gracePeriod, returnedAt)),
  )
  const unread = plan.nodes.find(({ id, role }) => role === 'server' && !finalReads.some(({ op }) => op.to === id))
  return (
    unread &&
    `${unread.id} has not answered a final read: a read after the last update, and after ${formatMicrosAsMs(gracePeriod)} without faults.`
  )
}

function whyNoTransactionPair({ operations }: CheckerInput): string | undefined {
  const steps = operations.flatMap(({ value }) => (Array.isArray(value) ? (value as unknown[][]) : []))
  const isRead = (step: unknown[]) => step[0] === 'r'
  if (steps.every(isRead)) return 'No transaction with a write has been committed.'
  return steps.some(isRead) ? undefined : 'No transaction with a read has been committed.'
}

const LENIENT_SEARCH_LIMIT = 50_000

/** Says if the run is linearizable without the requests that returned error 20 or 22, as Maelstrom checks it. */
function reportStrictErrors(checker: Checker): Checker {
  // A recording has only one run, so the number of successful operations identifies the history.
  const results = new Map<number, boolean>()
  function holdsWithoutErrors({ operations, protocol }: CheckerInput): boolean {
    const okCount = operations.filter(({ outcome }) => outcome === 'ok').length
    if (!results.has(okCount)) {
      const history = runToOperationHistory(operations, protocol)
      const calls = history.calls.filter(
        ({ does, outcome, output }) => !(outcome === 'ok' && output === (does === 'read' ? null : false)),
      )
      results.set(okCount, checkLinearizability({ ...history, calls }, { limit: LENIENT_SEARCH_LIMIT }).holds === true)
    }
    return results.get(okCount) === true
  }
  return {
    ...checker,
    check(input) {
      const finding = checker.check(input)
      if (finding.holds !== false || input.config?.['lenient'] || !holdsWithoutErrors(input)) return finding
      const note =
        'This verdict depends on responses that report a missing key or a failed comparison (errors 20 and 22). Maelstrom ignores such responses, and so does --lenient.'
      return { ...finding, why: `${finding.why} ${note}` }
    },
  }
}

const markUnlessRequired = (checker: Checker): Checker => ({
  ...checker,
  check(input) {
    const finding = checker.check(input)
    const { isolation } = input.config as RecordedConfig
    if (impliesIsolationLevel(isolation, checker.id as IsolationLevel)) return finding
    return { ...finding, isNotGuaranteed: true, why: `${finding.why} This run requires only ${isolation}.` }
  },
})

/** Removes the checkers that read server state, and makes the others undecided if too little was answered. */
export const adaptCheckersToRecording = (checkers: readonly Checker[], gracePeriod: Micros): readonly Checker[] =>
  checkers
    .filter(({ id }) => !SERVER_STATE_CHECKS.has(id))
    .map((checker) => {
      const { id } = checker
      if (id === 'linearizable') return reportStrictErrors(withVacuity(checker, vacuousIfNoAckedWrites))
      if (id === 'sequential') return withVacuity(checker, vacuousIfNoAckedWrites)
      if (id === 'all-know-in-the-end' || id === 'counts-add-up')
        return withVacuity(checker, (input) => whyNoFinalRead(input, gracePeriod))
      const isIsolationLevel = recordedIsolationLevels.some((level) => level === id)
      return isIsolationLevel ? markUnlessRequired(withVacuity(checker, whyNoTransactionPair)) : checker
    })
