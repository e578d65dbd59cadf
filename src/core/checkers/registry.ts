import { offers } from '#core/engine/capabilities.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { chunkedListSlice } from '#core/engine/primitives/chunked-list.ts'
import { microsToMs, type OpOutcome } from '#core/engine/protocol.ts'
import { getCheckabilityReducer } from '#core/engine/program/checkability.ts'
import { getLeaderlessTime, getLeadershipIntervals } from '#core/engine/run/role-history.ts'
import { wasResponseAwaited } from '#core/engine/world.ts'
import { createAckedWritesChecker } from './durability/acked-writes.ts'
import type { Checker, CheckerInput, ProtocolWithOwnCheckers } from './checker.ts'
import { getEnabledOptionalCheckers } from './optional-checkers.ts'
import { createHistoryGetter, createHistoryChecker } from './guarantees/history-checker.ts'
import { getCheckerApplicability, createInvariantChecker } from './guarantees/invariants.ts'
import {
  ackLatenciesMs,
  getAvailability,
  getGoodput,
  longestRequestWaitMs,
  dataLossWindowMs,
  median,
  percentile,
  timeToRestoreMs,
} from './metrics.ts'
import { commonIsolationLevels, createIsolationChecker, createRunIsolationCheck } from './guarantees/isolation.ts'
import { createLinearizableChecker, createRunLinearizabilityCheck } from './guarantees/linearizability.ts'
import {
  createNoDataChecker,
  skipIfDataUnreadable,
  skipCheckerIfCounter,
  detectCounterProgram,
  whyProgramDataUncheckable,
} from './applicability/unreadable-data.ts'
import { createDuplicateEffectsChecker } from './guarantees/duplicate-effects.ts'
import { createGarbageReadsChecker } from './guarantees/garbage-reads.ts'
import { withBrokenAssumptionNote } from './applicability/system-model.ts'
import { withDisclaimer } from './applicability/disclaimers.ts'
import { createSingleWriterChecker } from './guarantees/single-writer.ts'
import { opKindObservesState } from './operation-predicates.ts'
import { createConvergenceChecker } from './guarantees/convergence.ts'
import { createSequentialChecker } from './guarantees/sequential-consistency.ts'
import { checkMonotonicReads, checkReadYourWrites } from './sessions/read-guarantees.ts'
import { checkMonotonicWrites } from './sessions/monotonic-writes.ts'
import {
  whyReadYourWritesVacuous,
  whyWritesFollowReadsVacuous,
  whyMonotonicReadsVacuous,
  whyMonotonicWritesVacuous,
} from './sessions/vacuity.ts'
import type { HistoryVacuityCheck } from './sessions/vacuity.ts'
import { checkWritesFollowReads } from './sessions/writes-follow-reads.ts'
import { protocolAssignsRowIds, uniqueRowIdsChecker, rowIdReuseMetrics } from './durability/row-ids.ts'
import type { CheckerReducers } from './checker-reducers.ts'
import {
  vacuousIfNoReplicasToCompare,
  vacuousIfNoWritableNode,
  vacuousIfNoAckedWrites,
  vacuousIfNoWrites,
  vacuousIfNoCommittedTxns,
  vacuousIfNoReads,
  vacuousIfNothingObserved,
} from './applicability/vacuity.ts'
import { findDivergedWrites } from './durability/write-durability.ts'
import type { LinearizabilityResult } from './linearizability/result.ts'
import { planHasClients } from '#core/engine/protocol/applicable-settings.ts'

/** A number computed from a run at a given time. `read` returns null while there is nothing to measure. */
interface RunMetric {
  readonly id: string
  readonly unit: string
  read(input: CheckerInput): number | null
  /** If the metric is a duration that is still running, returns its value so far. Otherwise returns null. */
  readonly lowerBound?: (input: CheckerInput) => number | null
  /** Returns whether the metric is relevant to this run. By default it always is. */
  readonly appliesTo?: (input: CheckerInput) => boolean
}

/** A protocol's checkers and metrics. Separate from `CheckerReducers`, so the page can render without them. */
export interface CheckersAndMetrics {
  readonly checkers: readonly Checker[]
  readonly metrics: readonly RunMetric[]
  readonly linearizability: (input: CheckerInput) => LinearizabilityResult
}

/** Adds `lowerBound` to a duration metric. The duration is still running if it would be longer 1 µs later. */
const withCensoring = (metric: RunMetric): RunMetric => ({
  ...metric,
  lowerBound(input) {
    const now = metric.read(input)
    const later = metric.read({ ...input, at: input.at + 1 })
    return now !== null && later !== null && later > now ? now : null
  },
})

function toRunMetric(spec: CheckerReducers['metrics'][number]): RunMetric {
  const metric: RunMetric = {
    id: spec.id,
    unit: spec.unit,
    ...getCheckerApplicability(spec),
    read: (input) => spec.value(input.stateOf(spec), input.at),
  }
  if (spec.lowerBound)
    return { ...metric, lowerBound: ({ stateOf, at }) => spec.lowerBound?.(stateOf(spec), at) ?? null }
  return spec.unit === 'ms' ? withCensoring(metric) : metric
}

/** Makes metrics count only operations whose client waited for a response. If no client waited, they do not apply. */
function forAwaitedOps(...runMetrics: readonly RunMetric[]): readonly RunMetric[] {
  const awaited = memoizeWeak((input: CheckerInput) => ({
    ...input,
    operations: input.operations.filter(wasResponseAwaited),
  }))
  return runMetrics.map((metric) => ({
    ...metric,
    read: (input) => metric.read(awaited(input)),
    appliesTo: ({ operations, plan }) =>
      operations.length === 0 ? planHasClients(plan) : operations.some(wasResponseAwaited),
  }))
}

const includeIf = <T>(condition: boolean, ...items: readonly T[]): readonly T[] => (condition ? items : [])

/** Returns the checkers with `whyVacuous` (the "nothing to check" test) added, or `[]` if `applies` is false. */
const checkersIf = (applies: boolean, whyVacuous: NonNullable<Checker['whyVacuous']>, ...checkers: Checker[]) =>
  applies ? checkers.map((checker) => ({ ...checker, whyVacuous })) : []

/** Returns why no write is known to be applied: none was requested, or the program hides what it committed. */
const vacuousIfNothingApplied = (input: CheckerInput): string | undefined =>
  vacuousIfNoWrites(input) ?? whyProgramDataUncheckable(input, 'allCommits')

const requireReadableWrites = (metric: RunMetric): RunMetric => ({
  ...metric,
  read: (input) => (whyProgramDataUncheckable(input, 'writes') === undefined ? metric.read(input) : null),
})

const sessionGuarantees = [
  ['read-your-writes', 'Read your writes', checkReadYourWrites, whyReadYourWritesVacuous],
  ['monotonic-reads', 'Monotonic reads', checkMonotonicReads, whyMonotonicReadsVacuous],
  ['monotonic-writes', 'Monotonic writes', checkMonotonicWrites, whyMonotonicWritesVacuous],
  ['writes-follow-reads', 'Writes follow reads', checkWritesFollowReads, whyWritesFollowReadsVacuous],
] as const

export function createCheckersAndMetrics(suite: CheckerReducers): CheckersAndMetrics {
  const { protocol, copyChanges, duplicates, writers, initialData, installed, roles, invariants, metrics, durability } =
    suite
  const latencies = memoizeWeak((input: CheckerInput) => ackLatenciesMs(input.operations, protocol))
  const countLost = (input: CheckerInput): number =>
    [...durability(input).values()].filter(({ status }) => status === 'lost').length
  const historyAt = createHistoryGetter(initialData)
  const countOutcome = (outcome: OpOutcome): RunMetric => ({
    id: outcome,
    unit: 'operations',
    read: ({ operations }) => operations.filter((record) => record.outcome === outcome).length,
  })
  const sessionVacuity = (vacuityCheck: HistoryVacuityCheck) => {
    const cached = memoizeWeak(vacuityCheck)
    return (input: CheckerInput) => vacuousIfNoReads(input) ?? cached(historyAt(input))
  }
  const checkLinearizability = createRunLinearizabilityCheck(protocol, initialData)
  const linearizability = memoizeWeak((input: CheckerInput): LinearizabilityResult => {
    const why = detectCounterProgram(input)
    return why === undefined ? checkLinearizability(input) : { holds: null, why }
  })
  const kinds = protocol.operations.flatMap((operation) => operation.semantics ?? [])
  // The data checkers do not apply to protocols that store no client data.
  const storesData = kinds.some((kind) => kind !== 'read')
  // Transactions are covered by the isolation checkers.
  const hasPlainOps = storesData && kinds.some((kind) => kind !== 'txn')
  const showsData = storesData && !protocol.hidesData
  const isReadable = storesData && kinds.some(opKindObservesState)
  const serves = (op: string) => protocol.operations.some((spec) => spec.op === op)
  const servesWrites = getCheckabilityReducer(protocol) !== undefined && ['write', 'append', 'cas'].some(serves)
  const ackedWrites = createAckedWritesChecker(copyChanges, durability)
  const garbageReads = skipCheckerIfCounter(createGarbageReadsChecker(historyAt, initialData))
  const linearizable = createLinearizableChecker(linearizability)
  // A recording does not show the servers' data, and has its own isolation checkers.
  const getIsolation =
    installed &&
    offers(protocol, 'serverState') &&
    showsData &&
    memoizeWeak(createRunIsolationCheck(protocol, installed))
  const isolation = getIsolation
    ? commonIsolationLevels.map((level) => createIsolationChecker(level, getIsolation))
    : []
  const isReplicated = showsData && protocol.replicates !== false
  const hasWriters = storesData && protocol.acceptsWrites !== undefined
  const { adaptCheckers = (checkers) => checkers } = protocol as Partial<ProtocolWithOwnCheckers>
  return {
    linearizability,
    checkers: adaptCheckers([
      ...(protocolAssignsRowIds(protocol) ? [uniqueRowIdsChecker] : []),
      ...invariants.map(createInvariantChecker),
      ...checkersIf(hasPlainOps && showsData, vacuousIfNoAckedWrites, ackedWrites),
      ...checkersIf(isReplicated, vacuousIfNoReplicasToCompare, createConvergenceChecker(copyChanges)),
      ...checkersIf(hasPlainOps, vacuousIfNothingObserved, garbageReads),
      ...checkersIf(showsData, vacuousIfNothingApplied, createDuplicateEffectsChecker(duplicates)),
      ...checkersIf(hasWriters, vacuousIfNoWritableNode(writers), createSingleWriterChecker(writers)),
      ...[
        ...checkersIf(isReadable, vacuousIfNoReads, linearizable, createSequentialChecker(historyAt, linearizability)),
        ...sessionGuarantees.flatMap(([id, title, check, whyVacuous]) =>
          checkersIf(isReadable, sessionVacuity(whyVacuous), createHistoryChecker(id, title, historyAt, check)),
        ),
      ].map((checker) => skipCheckerIfCounter(checker)),
      ...checkersIf(installed !== undefined, vacuousIfNoCommittedTxns, ...isolation),
      ...includeIf(!storesData && servesWrites, ackedWrites, ...includeIf(serves('read'), linearizable)).map(
        ({ id, title }) => createNoDataChecker(id, title),
      ),
      ...getEnabledOptionalCheckers(suite),
    ]).map((checker) => withBrokenAssumptionNote(skipIfDataUnreadable(withDisclaimer(checker)))),
    metrics: [
      ...forAwaitedOps(
        countOutcome('ok'),
        countOutcome('failed'),
        countOutcome('unknown'),
        { id: 'ackLatencyMs', unit: 'ms', read: (input) => median(latencies(input)) },
        { id: 'ackLatencyP99Ms', unit: 'ms', read: (input) => percentile(latencies(input), 99) },
      ),
      ...forAwaitedOps({ id: 'longestWaitMs', unit: 'ms', read: longestRequestWaitMs }).map(withCensoring),
      ...includeIf<RunMetric>(
        showsData && offers(protocol, 'serverState'),
        {
          id: 'ackedLost',
          unit: 'writes',
          read: countLost,
          lowerBound: (input) => (findDivergedWrites(durability(input)).length > 0 ? countLost(input) : null),
        },
        { id: 'lostWindowMs', unit: 'ms', read: (input) => dataLossWindowMs(input, durability(input)) },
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
        appliesTo: ({ stateOf, plan }) =>
          (protocol.leaderTitle !== null || planHasClients(plan)) &&
          getLeadershipIntervals(chunkedListSlice(stateOf(roles))).length > 0,
        read: ({ stateOf, at }) => {
          const leaderships = getLeadershipIntervals(chunkedListSlice(stateOf(roles)))
          return leaderships.length === 0 ? null : microsToMs(getLeaderlessTime(leaderships, at))
        },
      }),
      ...metrics.map(toRunMetric),
      ...(protocolAssignsRowIds(protocol) ? rowIdReuseMetrics : []),
    ],
  }
}
