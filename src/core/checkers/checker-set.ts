import { memoizeWeak } from '../../lib/memoize.ts'
import { chunkedSlice } from '../engine/chunked-list.ts'
import { microsToMs, type Outcome } from '../engine/protocol.ts'
import { getReadabilityReducer } from '../engine/program-readability.ts'
import { getLeaderlessTime, getLeadershipIntervals } from '../engine/role-history.ts'
import { wasAwaited } from '../engine/world.ts'
import { createAckedWritesChecker } from './acked-writes-survive.ts'
import type { Checker, CheckInput } from './checker.ts'
import { getRequestedCheckers } from './optional-checkers.ts'
import { createHistoryGetter, createHistoryChecker } from './history-checker.ts'
import { appliesIfOpUsed, createInvariantChecker } from './invariant-checker.ts'
import {
  ackLatenciesMs,
  getAvailability,
  getGoodput,
  longestWaitMs,
  lostWindowMs,
  median,
  percentile,
  timeToRestoreMs,
} from './service-metrics.ts'
import { createIsolationCheckers, createRunIsolationCheck } from './isolation-level.ts'
import { createLinearizableChecker, createRunLinearizabilityCheck } from './linearizable.ts'
import { createHoldsPlaceholder, requireReadableData, skipIfCounter, whyNotSet, whyUnreadable } from './missing-data.ts'
import { createDuplicateEffectsChecker } from './no-duplicate-effects.ts'
import { createGarbageReadsChecker } from './garbage-reads-checker.ts'
import { createSingleWriterChecker } from './single-writer.ts'
import { observesState } from './operations.ts'
import { createConvergenceChecker } from './replicas-converge.ts'
import { createSequentialChecker } from './sequential.ts'
import { checkMonotonicReads, checkReadYourWrites } from './session-guarantees/read-guarantees.ts'
import { checkMonotonicWrites } from './session-guarantees/monotonic-writes.ts'
import {
  whyReadYourWritesVacuous,
  whyWritesFollowReadsVacuous,
  whyMonotonicReadsVacuous,
  whyMonotonicWritesVacuous,
} from './session-guarantees/vacuity.ts'
import type { HistoryVacuityCheck } from './session-guarantees/vacuity.ts'
import { checkWritesFollowReads } from './session-guarantees/writes-follow-reads.ts'
import { assignsRowIds, uniqueRowIdsChecker, rowIdMetrics } from './row-ids.ts'
import type { CheckerSuite } from './checker-suite.ts'
import {
  vacuousIfNothingToCompare,
  vacuousIfNoWriter,
  vacuousIfNoAckedWrites,
  vacuousIfNoWrites,
  vacuousIfNoCommits,
  vacuousIfNoReads,
  vacuousIfNothingObserved,
} from './vacuity.ts'
import { findDivergedWrites } from './write-status.ts'
import type { LinearizabilityResult } from './linearizability/result.ts'

/** A number computed from a run at a given time. `read` returns null while there is nothing to measure. */
interface RunMetric {
  readonly id: string
  readonly unit: string
  read(input: CheckInput): number | null
  /** Returns a lower bound if the value is censored (the measured interval is still running), otherwise null. */
  readonly lowerBound?: (input: CheckInput) => number | null
  /** Returns whether the metric is relevant to this run. By default it always is. */
  readonly appliesTo?: (input: CheckInput) => boolean
}

/** The checkers and metrics of a `CheckerSuite`. Separate, so that the page can render before it checks. */
export interface CheckerSet {
  /** The row id checker, protocol invariants, generic checkers and optional checkers, in this order. */
  readonly checkers: readonly Checker[]
  readonly metrics: readonly RunMetric[]
  /** Returns a linearization of the history, or the reason why there is none. */
  readonly linearizability: (input: CheckInput) => LinearizabilityResult
}

/** Treats a duration as censored if it would be longer one microsecond later, with nothing else changed. */
const withCensoring = (metric: RunMetric): RunMetric => ({
  ...metric,
  lowerBound(input) {
    const [now, later] = [metric.read(input), metric.read({ ...input, at: input.at + 1 })]
    return now !== null && later !== null && later > now ? now : null
  },
})

function toRunMetric(spec: CheckerSuite['metrics'][number]): RunMetric {
  const metric: RunMetric = {
    id: spec.id,
    unit: spec.unit,
    ...appliesIfOpUsed(spec.of),
    read: (input) => spec.value(input.stateOf(spec), input.at),
  }
  if (spec.lowerBound)
    return { ...metric, lowerBound: ({ stateOf, at }) => spec.lowerBound?.(stateOf(spec), at) ?? null }
  return spec.unit === 'ms' ? withCensoring(metric) : metric
}

/** Restricts metrics to operations whose client waited for a response. They do not apply if no client waited. */
function forAwaitedOps(...runMetrics: readonly RunMetric[]): readonly RunMetric[] {
  const awaited = memoizeWeak((input: CheckInput) => ({
    ...input,
    operations: input.operations.filter(wasAwaited),
  }))
  return runMetrics.map((metric) => ({
    ...metric,
    read: (input) => metric.read(awaited(input)),
    appliesTo: ({ operations }) => operations.length === 0 || operations.some(wasAwaited),
  }))
}

const withVacuity = (whyVacuous: NonNullable<Checker['whyVacuous']>, ...checkers: readonly Checker[]) =>
  checkers.map((checker) => ({ ...checker, whyVacuous }))

/** Only committed entries count as applied, and a program need not have a commit count. */
const vacuousIfNothingApplied = (input: CheckInput): string | undefined =>
  vacuousIfNoWrites(input) ?? whyUnreadable(input, 'allCommits')

const requireReadableWrites = (metric: RunMetric): RunMetric => ({
  ...metric,
  read: (input) => (whyUnreadable(input, 'writes') === undefined ? metric.read(input) : null),
})

const sessionGuarantees = [
  ['read-your-writes', 'You read your own writes', checkReadYourWrites, whyReadYourWritesVacuous],
  ['monotonic-reads', 'Reads never go back', checkMonotonicReads, whyMonotonicReadsVacuous],
  ['monotonic-writes', 'Writes keep their order', checkMonotonicWrites, whyMonotonicWritesVacuous],
  ['writes-follow-reads', 'Writes follow what was read', checkWritesFollowReads, whyWritesFollowReadsVacuous],
] as const

export function createCheckerSet(suite: CheckerSuite): CheckerSet {
  const { protocol, copyChanges, duplicates, writers, initialData, installed, roles, invariants, metrics, durability } =
    suite
  const latencies = memoizeWeak((input: CheckInput) => ackLatenciesMs(input.operations, protocol))
  const countLost = (input: CheckInput): number =>
    [...durability(input).values()].filter(({ fate }) => fate === 'lost').length
  const historyAt = createHistoryGetter(initialData)
  const countOutcome = (outcome: Outcome): RunMetric => ({
    id: outcome,
    unit: 'operations',
    read: ({ operations }) => operations.filter((record) => record.outcome === outcome).length,
  })
  const sessionVacuity = (vacuityCheck: HistoryVacuityCheck) => {
    const cached = memoizeWeak(vacuityCheck)
    return (input: CheckInput) => vacuousIfNoReads(input) ?? cached(historyAt(input))
  }
  const checkLinearizability = createRunLinearizabilityCheck(protocol, initialData)
  const linearizability = memoizeWeak((input: CheckInput): LinearizabilityResult => {
    const why = whyNotSet(input)
    return why === undefined ? checkLinearizability(input) : { holds: null, why }
  })
  const kinds = protocol.operations.flatMap((operation) => operation.semantics ?? [])
  // The data checkers do not apply to protocols that store no client data.
  const storesData = kinds.some((kind) => kind !== 'read')
  // Transactions are covered by the isolation checkers.
  const hasPlainOps = storesData && kinds.some((kind) => kind !== 'txn')
  const isReadable = storesData && kinds.some(observesState)
  const serves = (op: string) => protocol.operations.some((spec) => spec.op === op)
  const servesWrites = getReadabilityReducer(protocol) !== undefined && ['write', 'append', 'cas'].some(serves)
  const includeIf = <T>(condition: boolean, ...items: readonly T[]): readonly T[] => (condition ? items : [])
  return {
    linearizability,
    checkers: [
      ...(assignsRowIds(protocol) ? [uniqueRowIdsChecker] : []),
      ...invariants.map(createInvariantChecker),
      ...includeIf(
        hasPlainOps,
        ...withVacuity(vacuousIfNoAckedWrites, createAckedWritesChecker(copyChanges, durability)),
      ),
      ...includeIf(
        storesData && protocol.replicates !== false,
        ...withVacuity(vacuousIfNothingToCompare, createConvergenceChecker(copyChanges)),
      ),
      ...includeIf(
        hasPlainOps,
        ...withVacuity(vacuousIfNothingObserved, skipIfCounter(createGarbageReadsChecker(historyAt, initialData))),
      ),
      ...includeIf(storesData, ...withVacuity(vacuousIfNothingApplied, createDuplicateEffectsChecker(duplicates))),
      ...includeIf(
        storesData && protocol.acceptsWrites !== undefined,
        ...withVacuity(vacuousIfNoWriter(writers), createSingleWriterChecker(writers)),
      ),
      ...includeIf(
        isReadable,
        ...withVacuity(
          vacuousIfNoReads,
          createLinearizableChecker(linearizability),
          createSequentialChecker(historyAt, linearizability),
        ),
        ...sessionGuarantees.map(([id, title, check, vacuityCheck]) => ({
          ...createHistoryChecker(id, title, historyAt, check),
          whyVacuous: sessionVacuity(vacuityCheck),
        })),
      ).map(skipIfCounter),
      ...(installed === undefined
        ? []
        : withVacuity(
            vacuousIfNoCommits,
            ...createIsolationCheckers(memoizeWeak(createRunIsolationCheck(protocol, installed))),
          )),
      ...includeIf(
        !storesData && servesWrites,
        createHoldsPlaceholder('acked-writes-survive', createAckedWritesChecker(copyChanges, durability).title),
        ...includeIf(
          serves('read'),
          createHoldsPlaceholder('linearizable', createLinearizableChecker(linearizability).title),
        ),
      ),
      ...getRequestedCheckers(suite),
    ].map(requireReadableData),
    metrics: [
      ...forAwaitedOps(
        countOutcome('ok'),
        countOutcome('failed'),
        countOutcome('unknown'),
        { id: 'ackLatencyMs', unit: 'ms', read: (input) => median(latencies(input)) },
        { id: 'ackLatencyP99Ms', unit: 'ms', read: (input) => percentile(latencies(input), 99) },
      ),
      ...forAwaitedOps({ id: 'longestWaitMs', unit: 'ms', read: longestWaitMs }).map(withCensoring),
      ...includeIf<RunMetric>(
        storesData,
        {
          id: 'ackedLost',
          unit: 'writes',
          read: countLost,
          lowerBound: (input) => (findDivergedWrites(durability(input)).length > 0 ? countLost(input) : null),
        },
        { id: 'lostWindowMs', unit: 'ms', read: (input) => lostWindowMs(input, durability(input)) },
      ).map(requireReadableWrites),
      ...forAwaitedOps(
        { id: 'availability', unit: 'share', read: getAvailability },
        { id: 'goodput', unit: 'ops/s', read: getGoodput },
      ),
      ...forAwaitedOps({ id: 'timeToRestoreMs', unit: 'ms', read: timeToRestoreMs }).map(withCensoring),
      { id: 'messagesSent', unit: 'messages', read: (input) => input.messagesSent },
      { id: 'bytesSent', unit: 'bytes', read: (input) => input.bytesSent },
      withCensoring({
        id: 'leaderlessMs',
        unit: 'ms',
        read: ({ stateOf, at }) => {
          const leaderships = getLeadershipIntervals(chunkedSlice(stateOf(roles)))
          return leaderships.length === 0 ? null : microsToMs(getLeaderlessTime(leaderships, at))
        },
      }),
      ...metrics.map(toRunMetric),
      ...(assignsRowIds(protocol) ? rowIdMetrics : []),
    ],
  }
}
