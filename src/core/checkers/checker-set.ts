import { memoizeWeak } from '../../lib/memoize.ts'
import { chunkedSlice } from '../engine/chunked-list.ts'
import { microsToMs, type Outcome } from '../engine/protocol.ts'
import { getReadabilityReducer } from '../engine/program-readability.ts'
import { getLeaderlessTime, getLeadershipIntervals } from '../engine/role-history.ts'
import { wasAwaited } from '../engine/world.ts'
import { ackedWritesSurvive } from './acked-writes-survive.ts'
import type { Checker, CheckInput } from './checker.ts'
import { askedChecks } from './optional-checkers.ts'
import { answeredHistory, historyCheck } from './history-checker.ts'
import { concernedWith, invariantHolds } from './invariants.ts'
import {
  ackLatenciesMs,
  availability,
  goodput,
  longestWaitMs,
  lostWindowMs,
  median,
  percentile,
  timeToRestoreMs,
} from './service-metrics.ts'
import { isolationChecks, isolator } from './isolation-level.ts'
import { linearizable, linearizer } from './linearizable.ts'
import { needsHoldsCall, requireData, unlessCounter, whyNotSet, whyUnreadable } from './missing-data.ts'
import { noDuplicateEffects } from './no-duplicate-effects.ts'
import { noGarbageReads } from './no-garbage-reads.ts'
import { oneWriterAtOnce } from './one-writer-at-once.ts'
import { showsState } from './operations.ts'
import { replicasConverge } from './replicas-converge.ts'
import { sequential } from './sequential.ts'
import { judgeMonotonicReads, judgeReadYourWrites } from './session-guarantees/own-past.ts'
import { judgeMonotonicWrites } from './session-guarantees/monotonic-writes.ts'
import {
  noOwnWriteRead,
  noReadBehindWriteShown,
  nothingReadTwice,
  noTwoWritesShown,
} from './session-guarantees/untested.ts'
import type { WhyUntested } from './session-guarantees/untested.ts'
import { judgeWritesFollowReads } from './session-guarantees/writes-follow-reads.ts'
import { givesIds, idsNameOneRow, rowGauges } from './rows.ts'
import type { Suite } from './suite.ts'
import {
  nobodyToDifferFrom,
  nobodyWrites,
  nothingAcknowledged,
  nothingAsked,
  nothingCommitted,
  nothingRead,
  nothingShown,
} from './vacuity.ts'
import { divergedWrites } from './write-status.ts'
import type { Linearizability } from './linearizability/result.ts'

/** A number that a run has at each moment; null while there is nothing to measure. */
interface Gauge {
  readonly id: string
  readonly unit: string
  read(facts: CheckInput): number | null
  /** Where what it measures has begun and is not over, the least that it can come to; otherwise null. Left out: it is never so. */
  readonly soFar?: (facts: CheckInput) => number | null
  /** Left out: it is told of every run. */
  readonly concerns?: (facts: CheckInput) => boolean
}

/** What is said of runs, from what their suite remembers. Apart from it, since a page draws long before it judges. */
export interface CheckerSet {
  /** That ids are in order and the protocol's invariants stand first, then what is asked of every protocol, then what the scenario adds. */
  readonly checks: readonly Checker[]
  readonly gauges: readonly Gauge[]
  /** The order behind `linearizable`, or why there is none. */
  readonly linearized: (facts: CheckInput) => Linearizability
}

/** A time is not over if it would be longer a microsecond later, with nothing else changed. */
const running = (gauge: Gauge): Gauge => ({
  ...gauge,
  soFar(facts) {
    const [now, later] = [gauge.read(facts), gauge.read({ ...facts, at: facts.at + 1 })]
    return now !== null && later !== null && later > now ? now : null
  },
})

function gaugeOf(measure: Suite['measures'][number]): Gauge {
  const gauge: Gauge = {
    id: measure.id,
    unit: measure.unit,
    ...concernedWith(measure.of),
    read: (facts) => measure.value(facts.recall(measure), facts.at),
  }
  if (measure.lowerBound)
    return { ...gauge, soFar: ({ recall, at }) => measure.lowerBound?.(recall(measure), at) ?? null }
  return measure.unit === 'ms' ? running(gauge) : gauge
}

/** What those clients got that waited for it: nothing is said of it where nobody who asked did. */
function ofAwaited(...gauges: readonly Gauge[]): readonly Gauge[] {
  const awaited = memoizeWeak((facts: CheckInput) => ({
    ...facts,
    operations: facts.operations.filter(wasAwaited),
  }))
  return gauges.map((gauge) => ({
    ...gauge,
    read: (facts) => gauge.read(awaited(facts)),
    concerns: ({ operations }) => operations.length === 0 || operations.some(wasAwaited),
  }))
}

const unless = (whyUntested: NonNullable<Checker['whyUntested']>, ...checks: readonly Checker[]) =>
  checks.map((check) => ({ ...check, whyUntested }))

/** Only committed entries count as applied, and a program need not have a commit count. */
const nothingApplied = (facts: CheckInput): string | undefined =>
  nothingAsked(facts) ?? whyUnreadable(facts, 'allCommits')

/** A gauge of stored writes measures nothing while those are unreadable. */
const ofStoredWrites = (gauge: Gauge): Gauge => ({
  ...gauge,
  read: (facts) => (whyUnreadable(facts, 'writes') === undefined ? gauge.read(facts) : null),
})

/** What a client may rely on, from one call to the next. */
const sessions = [
  ['read-your-writes', 'You read your own writes', judgeReadYourWrites, noOwnWriteRead],
  ['monotonic-reads', 'Reads never go back', judgeMonotonicReads, nothingReadTwice],
  ['monotonic-writes', 'Writes keep their order', judgeMonotonicWrites, noTwoWritesShown],
  ['writes-follow-reads', 'Writes follow what was read', judgeWritesFollowReads, noReadBehindWriteShown],
] as const

export function judgesOf(suite: Suite): CheckerSet {
  const { protocol, discards, duplicates, writers, given, installed, roles, invariants, measures, fates } = suite
  const latencies = memoizeWeak((facts: CheckInput) => ackLatenciesMs(facts.operations, protocol))
  const countLost = (facts: CheckInput): number =>
    [...fates(facts).values()].filter(({ fate }) => fate === 'lost').length
  const historyAt = answeredHistory(given)
  const ended = (outcome: Outcome): Gauge => ({
    id: outcome,
    unit: 'operations',
    read: ({ operations }) => operations.filter((record) => record.outcome === outcome).length,
  })
  const sessionUntested = (whyUntested: WhyUntested) => {
    const whyOf = memoizeWeak(whyUntested)
    return (facts: CheckInput) => nothingRead(facts) ?? whyOf(historyAt(facts))
  }
  const linearize = linearizer(protocol, given)
  const linearized = memoizeWeak((facts: CheckInput): Linearizability => {
    const why = whyNotSet(facts)
    return why === undefined ? linearize(facts) : { holds: null, why }
  })
  const does = protocol.operations.flatMap((operation) => operation.semantics ?? [])
  // Of those who keep nothing for their clients, none of this can be asked.
  const keeps = does.some((each) => each !== 'read')
  // What transactions write and see is judged with their isolation.
  const keepsPlainly = keeps && does.some((each) => each !== 'txn')
  const isRead = keeps && does.some(showsState)
  const serves = (op: string) => protocol.operations.some((each) => each.op === op)
  const servesWrites = getReadabilityReducer(protocol) !== undefined && ['write', 'append', 'cas'].some(serves)
  const where = <Asked>(isSo: boolean, ...asked: readonly Asked[]): readonly Asked[] => (isSo ? asked : [])
  return {
    linearized,
    checks: [
      ...(givesIds(protocol) ? [idsNameOneRow] : []),
      ...invariants.map(invariantHolds),
      ...where(keepsPlainly, ...unless(nothingAcknowledged, ackedWritesSurvive(discards, fates))),
      ...where(keeps && protocol.replicates !== false, ...unless(nobodyToDifferFrom, replicasConverge(discards))),
      ...where(keepsPlainly, ...unless(nothingShown, unlessCounter(noGarbageReads(historyAt, given)))),
      ...where(keeps, ...unless(nothingApplied, noDuplicateEffects(duplicates))),
      ...where(
        keeps && protocol.acceptsWrites !== undefined,
        ...unless(nobodyWrites(writers), oneWriterAtOnce(writers)),
      ),
      ...where(
        isRead,
        ...unless(nothingRead, linearizable(linearized), sequential(historyAt, linearized)),
        ...sessions.map(([id, says, judge, whyUntested]) => ({
          ...historyCheck(id, says, historyAt, judge),
          whyUntested: sessionUntested(whyUntested),
        })),
      ).map(unlessCounter),
      ...(installed === undefined
        ? []
        : unless(nothingCommitted, ...isolationChecks(memoizeWeak(isolator(protocol, installed))))),
      ...where(
        !keeps && servesWrites,
        needsHoldsCall('acked-writes-survive', ackedWritesSurvive(discards, fates).title),
        ...where(serves('read'), needsHoldsCall('linearizable', linearizable(linearized).title)),
      ),
      ...askedChecks(suite),
    ].map(requireData),
    gauges: [
      ...ofAwaited(
        ended('ok'),
        ended('failed'),
        ended('unknown'),
        { id: 'ackLatencyMs', unit: 'ms', read: (facts) => median(latencies(facts)) },
        { id: 'ackLatencyP99Ms', unit: 'ms', read: (facts) => percentile(latencies(facts), 99) },
      ),
      ...ofAwaited({ id: 'longestWaitMs', unit: 'ms', read: longestWaitMs }).map(running),
      ...where<Gauge>(
        keeps,
        {
          id: 'ackedLost',
          unit: 'writes',
          read: countLost,
          soFar: (facts) => (divergedWrites(fates(facts)).length > 0 ? countLost(facts) : null),
        },
        { id: 'lostWindowMs', unit: 'ms', read: (facts) => lostWindowMs(facts, fates(facts)) },
      ).map(ofStoredWrites),
      ...ofAwaited(
        { id: 'availability', unit: 'share', read: availability },
        { id: 'goodput', unit: 'ops/s', read: goodput },
      ),
      ...ofAwaited({ id: 'timeToRestoreMs', unit: 'ms', read: timeToRestoreMs }).map(running),
      { id: 'messagesSent', unit: 'messages', read: (facts) => facts.messagesSent },
      { id: 'bytesSent', unit: 'bytes', read: (facts) => facts.bytesSent },
      running({
        id: 'leaderlessMs',
        unit: 'ms',
        read: ({ recall, at }) => {
          const reigns = getLeadershipIntervals(chunkedSlice(recall(roles)))
          return reigns.length === 0 ? null : microsToMs(getLeaderlessTime(reigns, at))
        },
      }),
      ...measures.map(gaugeOf),
      ...(givesIds(protocol) ? rowGauges : []),
    ],
  }
}
