import { memoizeWeak } from '../../lib/memoize.ts'
import type { ReplicaEntry, Reducer, Metric, Protocol } from '../engine/protocol.ts'
import { getReadabilityReducer } from '../engine/program-readability.ts'
import { createFastRoleReducer, getRoleReducer, type RoleReducer } from '../engine/role-history.ts'
import type { Scenario } from '../engine/scenario.ts'
import type { CheckInput } from './checker.ts'
import { writeFates, type WriteFates } from './write-status.ts'
import { whyUnreadable } from './missing-data.ts'
import { discardsFold } from './reducers/discards.ts'
import { duplicatesFold, type Duplicates } from './reducers/duplicates.ts'
import { installedFold, type Installed } from './reducers/installed-versions.ts'
import { lastTalk } from './reducers/last-message.ts'
import { logsOf } from './reducers/logs.ts'
import { replicaChanges } from './reducers/replica.ts'
import { watch, type Watched } from './reducers/invariant-monitor.ts'
import { writersFold, type Writers } from './reducers/writers.ts'
import { lastingFates } from './write-status-after-end.ts'
import { datedFates } from './loss-time.ts'

/** What must be remembered along the runs of one protocol, so that they can be judged and measured at any moment. */
export interface Suite {
  readonly protocol: Protocol
  // oxlint-disable-next-line no-explicit-any -- each fold has a memory of its own type
  readonly folds: readonly Reducer<any>[]
  readonly discards: ReturnType<typeof discardsFold>
  readonly duplicates: Reducer<Duplicates>
  readonly writers: Reducer<Writers>
  readonly given: Reducer<readonly ReplicaEntry[]>
  readonly roles: RoleReducer
  /** Only where clients ask for transactions. */
  readonly installed?: Reducer<Installed>
  readonly invariants: readonly {
    readonly id: string
    readonly title: string
    readonly of?: string
    readonly watched: Reducer<Watched>
    readonly tellsLast?: true
    readonly whyOpen?: (h: unknown) => string | undefined
    readonly whyUntested?: (h: unknown) => string | undefined
  }[]
  // oxlint-disable-next-line no-explicit-any
  readonly measures: readonly Metric<any>[]
  readonly fates: (facts: CheckInput) => WriteFates
  /** The further checks that a scenario asks for. Left out: none. */
  readonly asked?: Scenario['checks']
}

/** `roles`: another one for a run that is shown. */
export function suiteOf(protocol: Protocol, roles: RoleReducer = createFastRoleReducer(protocol)): Suite {
  const changeOf = replicaChanges(protocol)
  const discards = discardsFold(changeOf)
  const writers = writersFold(protocol)
  const given = givenFold(protocol)
  const hasTransactions = protocol.operations.some(({ semantics: does }) => does === 'txn')
  const duplicates = duplicatesFold(changeOf, hasTransactions)
  const installed = hasTransactions ? [installedFold(protocol, changeOf)] : []
  const invariants = protocol.invariants.map((invariant) => ({
    id: invariant.id,
    title: invariant.title,
    ...(invariant.of !== undefined && { of: invariant.of }),
    watched: watch(invariant),
    ...(invariant.reportsLatest && { tellsLast: invariant.reportsLatest }),
    ...(invariant.whyOpen && { whyOpen: (h: unknown) => invariant.whyOpen?.(h) }),
    ...(invariant.whyVacuous && { whyUntested: (h: unknown) => invariant.whyVacuous?.(h) }),
  }))
  const { metrics: measures } = protocol
  const readability = getReadabilityReducer(protocol)
  const fates = lastingFates(
    datedFates((facts) => writeFates(facts, discards)),
    discards,
  )
  return {
    protocol,
    folds: [
      discards,
      duplicates,
      writers,
      given,
      ...installed,
      roles,
      ...measures,
      ...(readability ? [readability] : []),
      ...invariants.map(({ watched }) => watched),
    ],
    discards,
    duplicates,
    writers,
    given,
    roles,
    ...(installed[0] && { installed: installed[0] }),
    invariants,
    measures,
    // Several ask the same of one moment.
    // A write that is stored in an unreadable form must not be shown as lost.
    fates: memoizeWeak((facts) => (whyUnreadable(facts, 'writes') === undefined ? fates(facts) : new Map())),
  }
}

/** With what the checks of `optional-checkers.ts` remember, too. */
export function withFurtherFolds(suite: Suite): Suite {
  const roles = getRoleReducer(suite.protocol)
  const folds = suite.folds.map((fold) => (fold === suite.roles ? roles : fold))
  return { ...suite, roles, folds: [...folds, lastTalk, logsOf(suite.protocol)] }
}

/** The suite for the runs of one scenario: the same one, unless that asks for further checks. */
export const asking = (suite: Suite, { checks }: Pick<Scenario, 'checks'>): Suite =>
  checks ? { ...withFurtherFolds(suite), asked: checks } : suite

/** What the disks held that the nodes brought. */
function givenFold(protocol: Protocol): Reducer<readonly ReplicaEntry[]> {
  return {
    id: 'checks/given',
    start: (nodes) => nodes.flatMap((node) => protocol.replica(node)),
    step: (given) => given,
  }
}
