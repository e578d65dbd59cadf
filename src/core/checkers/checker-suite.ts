import { memoizeWeak } from '../../lib/memoize.ts'
import type { ReplicaEntry, Reducer, Metric, Protocol, Micros } from '../engine/protocol.ts'
import { getReadabilityReducer } from '../engine/program-readability.ts'
import { createFastRoleReducer, getRoleReducer, type RoleReducer } from '../engine/role-history.ts'
import type { Scenario } from '../engine/scenario.ts'
import type { CheckInput } from './checker.ts'
import { getWriteDurability, type DurabilityByWrite, type WriteDurability } from './write-status.ts'
import { whyUnreadable } from './missing-data.ts'
import { createCopyChangeReducer, type CopyChangeLog } from './reducers/copy-changes.ts'
import { createDuplicatesReducer, type DuplicateEffects } from './reducers/duplicate-effects.ts'
import { createVersionOrderReducer, type InstalledVersions } from './reducers/installed-versions.ts'
import { lastServerMessageReducer } from './reducers/last-message.ts'
import { getLogReducer } from './reducers/logs.ts'
import { createReplicaDiffer } from './reducers/replica-diff.ts'
import { monitorInvariant, type InvariantMonitorState } from './reducers/invariant-monitor.ts'
import { createWritersReducer, type ActiveWriters } from './reducers/writers.ts'
import { withLossTimes, type GetDurability } from './loss-time.ts'

/** The reducers that run with a simulation, so that checkers and metrics can be evaluated at any time. */
export interface CheckerSuite {
  readonly protocol: Protocol
  // oxlint-disable-next-line no-explicit-any -- each reducer has its own state type
  readonly reducers: readonly Reducer<any>[]
  readonly copyChanges: ReturnType<typeof createCopyChangeReducer>
  readonly duplicates: Reducer<DuplicateEffects>
  readonly writers: Reducer<ActiveWriters>
  readonly initialData: Reducer<readonly ReplicaEntry[]>
  readonly roles: RoleReducer
  /** Present only if the protocol supports transactions. */
  readonly installed?: Reducer<InstalledVersions>
  readonly invariants: readonly {
    readonly id: string
    readonly title: string
    readonly of?: string
    readonly monitor: Reducer<InvariantMonitorState>
    readonly reportsLatest?: true
    readonly whyOpen?: (state: unknown) => string | undefined
    readonly whyVacuous?: (state: unknown) => string | undefined
  }[]
  // oxlint-disable-next-line no-explicit-any
  readonly metrics: readonly Metric<any>[]
  readonly durability: (input: CheckInput) => DurabilityByWrite
  /** The scenario's `checks` field, which selects optional checkers. */
  readonly checkOptions?: Scenario['checks']
}

/** Creates the suite for a protocol. Runs that are displayed pass their own `roles` reducer. */
export function createCheckerSuite(
  protocol: Protocol,
  roles: RoleReducer = createFastRoleReducer(protocol),
): CheckerSuite {
  const diffReplica = createReplicaDiffer(protocol)
  const copyChanges = createCopyChangeReducer(diffReplica)
  const writers = createWritersReducer(protocol)
  const initialData = createInitialDataReducer(protocol)
  const hasTransactions = protocol.operations.some(({ semantics }) => semantics === 'txn')
  const duplicates = createDuplicatesReducer(diffReplica, hasTransactions)
  const installed = hasTransactions ? [createVersionOrderReducer(protocol, diffReplica)] : []
  const invariants = protocol.invariants.map((invariant) => ({
    id: invariant.id,
    title: invariant.title,
    ...(invariant.of !== undefined && { of: invariant.of }),
    monitor: monitorInvariant(invariant),
    ...(invariant.reportsLatest && { reportsLatest: invariant.reportsLatest }),
    ...(invariant.whyOpen && { whyOpen: (state: unknown) => invariant.whyOpen?.(state) }),
    ...(invariant.whyVacuous && { whyVacuous: (state: unknown) => invariant.whyVacuous?.(state) }),
  }))
  const { metrics } = protocol
  const readability = getReadabilityReducer(protocol)
  const durability = withPersistentLosses(
    withLossTimes((input) => getWriteDurability(input, copyChanges)),
    copyChanges,
  )
  return {
    protocol,
    reducers: [
      copyChanges,
      duplicates,
      writers,
      initialData,
      ...installed,
      roles,
      ...metrics,
      ...(readability ? [readability] : []),
      ...invariants.map(({ monitor }) => monitor),
    ],
    copyChanges,
    duplicates,
    writers,
    initialData,
    roles,
    ...(installed[0] && { installed: installed[0] }),
    invariants,
    metrics,
    // Memoized, as several checkers need it. Empty if writes are unreadable, so they are not shown as lost.
    durability: memoizeWeak((input) => (whyUnreadable(input, 'writes') === undefined ? durability(input) : new Map())),
  }
}

export function withOptionalReducers(suite: CheckerSuite): CheckerSuite {
  const roles = getRoleReducer(suite.protocol)
  const reducers = suite.reducers.map((reducer) => (reducer === suite.roles ? roles : reducer))
  return { ...suite, roles, reducers: [...reducers, lastServerMessageReducer, getLogReducer(suite.protocol)] }
}

/** Returns `suite`, extended for the optional checkers if the scenario requests any. */
export const getScenarioSuite = (suite: CheckerSuite, { checks }: Pick<Scenario, 'checks'>): CheckerSuite =>
  checks ? { ...withOptionalReducers(suite), checkOptions: checks } : suite

/** Creates a reducer that holds the data on the nodes' disks at the start of the run. */
function createInitialDataReducer(protocol: Protocol): Reducer<readonly ReplicaEntry[]> {
  return {
    id: 'checks/given',
    start: (nodes) => nodes.flatMap((node) => protocol.replica(node)),
    step: (initialData) => initialData,
  }
}

/** Wraps `getDurability` so that a write lost at the planned end stays lost until a server serves it. */
function withPersistentLosses(getDurability: GetDurability, changeReducer: Reducer<CopyChangeLog>): GetDurability {
  const durabilityAtEnd = memoizeWeak(getPersistent)
  return getPersistent

  function getPersistent(input: CheckInput): DurabilityByWrite {
    const { atPlannedEnd } = input
    const writes = getDurability(input)
    if (!atPlannedEnd) return writes
    const before = durabilityAtEnd(atPlannedEnd)
    const servedAgain = servedSince(atPlannedEnd.at, input.stateOf(changeReducer))
    return new Map(
      [...writes].map(([op, write]) => {
        const atEnd = before.get(op)
        return [op, atEnd?.fate === 'lost' && !servedAgain.has(op) ? stillLost(write, atEnd) : write]
      }),
    )
  }
}

function stillLost(write: WriteDurability, atEnd: WriteDurability): WriteDurability {
  if (write.fate === 'atRisk') return { ...atEnd, ...write, fate: 'lost' }
  return write.fate === 'lost' && atEnd.lostAt !== undefined ? { ...write, lostAt: atEnd.lostAt } : write
}

function servedSince(at: Micros, { latest }: CopyChangeLog): ReadonlySet<string> {
  const served = new Set<string>()
  for (let change = latest; change !== undefined && change.event.at > at; change = change.previous)
    for (const { op } of change.added) served.add(op)
  return served
}
