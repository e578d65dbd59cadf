import type { Invariant, Metric, NodeId, NodeState, InvariantViolation } from '../../../core/engine/protocol.ts'
import { dirtyReadsMetric, noDirtyReadsInvariant, meanReadWaitMetric } from './dirty-read-checks.ts'
import { getVoltTableRows, countRowsScanned, getVoltReplicaTable } from './stored-procedures.ts'
import type { VoltPartitionReplica, VoltTableRow } from './stored-procedures.ts'
import { getPartitionLeaderState, type VoltHostState } from './definitions.ts'
import { getVoltClusterId, isVoltHostServing } from './view.ts'

type Host = NodeState<VoltHostState>

/** One host's copy of a partition after some number of stored procedure calls. */
interface ReplicaSample {
  readonly node: NodeId
  readonly replica: VoltPartitionReplica
}

interface ReplicaDivergence {
  readonly nodes: readonly NodeId[]
  readonly calls: number
  /** The rows that only one of the two replicas has. */
  readonly rows: readonly string[]
}

interface DivergenceState {
  /** The state of the first replica to execute each call, by cluster, partition and call. Others must match it. */
  readonly samples: Readonly<Record<string, Readonly<Record<number, ReplicaSample>>>>
  /** The first mismatch between two replicas, for each cluster and partition. */
  readonly diverged: Readonly<Record<string, ReplicaDivergence>>
  readonly servedAfterDivergence: number
}

const NO_DIVERGENCE: DivergenceState = { samples: {}, diverged: {}, servedAfterDivergence: 0 }

/** How many recent states of a partition are kept for comparing replicas. Replicas rarely lag by more than this. */
const MAX_SAMPLES = 64

function trackDivergence(state: DivergenceState, before: Host, after: Host): DivergenceState {
  if (!isVoltHostServing(after) || before.context === after.context) return state
  const { cluster, replicas, leaderState } = after.context
  let next = state
  for (const [partition, replica] of Object.entries(replicas)) {
    const groupKey = `${cluster.hosts.join()} ${partition}`
    if (replica !== before.context.replicas[Number(partition)]) next = recordSample(next, groupKey, after.id, replica)
    if (leaderState === before.context.leaderState) continue
    const committed = getPartitionLeaderState(after.context, Number(partition)).committed
    const since = Math.max(
      getPartitionLeaderState(before.context, Number(partition)).committed,
      (next.diverged[groupKey]?.calls ?? Infinity) - 1,
    )
    if (committed > since) next = { ...next, servedAfterDivergence: next.servedAfterDivergence + committed - since }
  }
  return next
}

function recordSample(
  state: DivergenceState,
  groupKey: string,
  node: NodeId,
  replica: VoltPartitionReplica,
): DivergenceState {
  const { calls } = replica
  const previous = state.samples[groupKey] ?? {}
  const first = previous[calls]
  if (!first) {
    const { [calls - MAX_SAMPLES]: _, ...rest } = previous
    return { ...state, samples: { ...state.samples, [groupKey]: { ...rest, [calls]: { node, replica } } } }
  }
  if (state.diverged[groupKey] || (hasSameRows(first.replica, replica) && hasSameRows(replica, first.replica)))
    return state
  const rows = [...listRowsOnlyIn(first, replica), ...listRowsOnlyIn({ node, replica }, first.replica)]
  return { ...state, diverged: { ...state.diverged, [groupKey]: { nodes: [first.node, node], calls, rows } } }
}

const hasSameRows = (a: VoltPartitionReplica, b: VoltPartitionReplica): boolean =>
  Object.entries(a.tables).every(([key, { taken }]) => {
    const others = getVoltReplicaTable(b, key).taken
    return (
      taken.length === others.length &&
      taken.every(({ number, value }, i) => number === others[i]?.number && value === others[i].value)
    )
  })

/** Lists the rows that the sample has and `other` lacks, such as `n1 ticket 1 = 4`. */
const listRowsOnlyIn = ({ node, replica }: ReplicaSample, other: VoltPartitionReplica): readonly string[] =>
  Object.entries(replica.tables).flatMap(([key, table]) =>
    getVoltTableRows(table)
      .filter(
        ({ number, value }) =>
          !getVoltReplicaTable(other, key).taken.some((row) => row.number === number && row.value === value),
      )
      .map(({ number, value }) => `${node} ${key} ${number} = ${String(value)}`),
  )

/** Returns true if a host just stopped serving. That ends a violation, because the host rejoins with fresh data. */
const hasStopped = (_violation: InvariantViolation, before: Host, after: Host): boolean =>
  isVoltHostServing(before) && !isVoltHostServing(after)

/** Returns the sales that a leader committed in this step. Each row is an item for sale, such as a seat. */
function getCommittedSales(before: Host, after: Host): readonly { key: string; row: VoltTableRow }[] {
  if (!isVoltHostServing(after) || before.context.leaderState === after.context.leaderState) return []
  return Object.keys(after.context.leaderState).flatMap((name) => {
    const partition = Number(name)
    const from = getPartitionLeaderState(before.context, partition).committed
    const to = getPartitionLeaderState(after.context, partition).committed
    if (to <= from) return []
    return Object.entries(after.context.replicas[partition]?.tables ?? {}).flatMap(([key, { taken }]) =>
      taken.filter(({ call }) => call > from && call <= to).map((row) => ({ key, row })),
    )
  })
}

interface Sales {
  /** The first buyer of each item for sale, keyed by table and row number. */
  readonly assigned: Readonly<Record<string, { readonly op: string; readonly value: string; readonly by: NodeId }>>
  readonly clusters: Readonly<Record<NodeId, string | undefined>>
}

/** Checks that no item (row) is sold to two clients, whether by split brain or because a sale was lost. */
const noRowAssignedTwice: Invariant<Sales, VoltHostState> = {
  id: 'one-database',
  title: 'No row is assigned twice',
  start: () => ({ assigned: {}, clusters: {} }),
  step(previous, _event, before, after) {
    const cluster = getVoltClusterId(after)
    const isSame = previous.clusters[after.id] === cluster
    const state = isSame ? previous : { ...previous, clusters: { ...previous.clusters, [after.id]: cluster } }
    const sales = getCommittedSales(before, after)
    if (sales.length === 0) return { state }
    const next = { ...state.assigned }
    let violation: InvariantViolation | undefined
    for (const { key, row } of sales) {
      const name = `${key} ${row.number}`
      const earlier = next[name]
      const value = String(row.value)
      if (earlier && earlier.op !== row.op) {
        const isSplit = (state.clusters[earlier.by] ?? cluster) !== cluster
        const why =
          earlier.by === after.id
            ? `${after.id} assigned ${name} to ${earlier.value} and then to ${value}.`
            : `${earlier.by} assigned ${name} to ${earlier.value}, and ${after.id} assigned it to ${value}${isSplit ? ' (split brain)' : ''}.`
        violation ??= { why, nodes: [earlier.by, after.id], entries: [name] }
      }
      next[name] ??= { op: row.op, value, by: after.id }
    }
    return { state: { ...state, assigned: next }, ...(violation && { violation }) }
  },
  isResolved: hasStopped,
}

const divergenceInvariant = (
  id: string,
  title: string,
  findViolation: (next: DivergenceState, previous: DivergenceState) => InvariantViolation | undefined,
): Invariant<DivergenceState, VoltHostState> => ({
  id,
  title,
  start: () => NO_DIVERGENCE,
  step(previous, _event, before, after) {
    const state = trackDivergence(previous, before, after)
    const violation = state === previous ? undefined : findViolation(state, previous)
    return { state, ...(violation && { violation }) }
  },
  isResolved: hasStopped,
})

const toViolation = ({ nodes, calls, rows }: ReplicaDivergence, suffix = ''): InvariantViolation => ({
  why: `After executing the same ${calls === 1 ? 'call' : `${calls} calls`}, ${formatRows(rows)}${suffix}.`,
  nodes,
  entries: rows,
})

/** Formats rows as `n1 had ticket 1 = 4 and n2 had ticket 1 = 2`. */
const formatRows = (rows: readonly string[]): string => rows.map((row) => row.replace(' ', ' had ')).join(' and ')

const sameCallsSameRows = divergenceInvariant(
  'same-calls-same-rows',
  'Determinism: replicas that execute the same calls store the same rows',
  ({ diverged }, previous) => {
    const found = Object.entries(diverged).find(([groupKey]) => !previous.diverged[groupKey])?.[1]
    return found && toViolation(found)
  },
)

const noResponseAfterDivergence = divergenceInvariant(
  'no-answer-after-parting',
  'No call is acknowledged after the replicas diverge',
  ({ diverged, servedAfterDivergence }, previous) => {
    const [found] = Object.values(diverged)
    return found && servedAfterDivergence > previous.servedAfterDivergence
      ? toViolation(found, ', but a client’s call was acknowledged anyway')
      : undefined
  },
)

export const voltInvariants = [noRowAssignedTwice, sameCallsSameRows, noResponseAfterDivergence, noDirtyReadsInvariant]

/** For each item for sale (a row), the ids of the committed orders that bought it. Two mean it was oversold. */
type OrdersByRow = Readonly<Record<string, readonly string[]>>

const oversold: Metric<OrdersByRow, VoltHostState> = {
  id: 'oversold',
  title: 'Rows sold more than once',
  unit: 'rows',
  start: () => ({}),
  step(state, _event, before, after) {
    const sales = getCommittedSales(before, after)
    if (sales.length === 0) return state
    const sold = { ...state }
    for (const { key, row } of sales) {
      const name = `${key} ${row.number}`
      sold[name] = [...new Set([...(sold[name] ?? []), row.op])]
    }
    return sold
  },
  value: (state) => Object.values(state).filter(({ length }) => length > 1).length,
}

const ordersRefused: Metric<readonly string[], VoltHostState> = {
  id: 'ordersRefused',
  unit: 'orders',
  start: () => [],
  step(state, { type, message }, _before, after) {
    if (type !== 'request' || !message || isVoltHostServing(after)) return state
    const { id, op } = message as unknown as { readonly id: string; readonly op: string }
    return op === 'order' && !state.includes(id) ? [...state, id] : state
  },
  value: (state) => state.length,
}

const rowsReadPerCall: Metric<{ readonly calls: number; readonly rows: number }, VoltHostState> = {
  id: 'rowsReadPerCall',
  unit: 'rows',
  start: () => ({ calls: 0, rows: 0 }),
  step(state, { type, message }, before, after, config) {
    if (type !== 'request' || !message) return state
    const { key = '' } = message as { readonly key?: string }
    const changed = Object.entries(after.context.replicas).find(
      ([partition, replica]) => replica !== before.context.replicas[Number(partition)],
    )
    const previous = changed && before.context.replicas[Number(changed[0])]
    return previous ? { calls: state.calls + 1, rows: state.rows + countRowsScanned(previous, key, config) } : state
  },
  value: ({ calls, rows }) => (calls === 0 ? null : Math.round((10 * rows) / calls) / 10),
}

const divergenceMetric = (
  id: string,
  title: string,
  value: (state: DivergenceState) => number | null,
): Metric<DivergenceState, VoltHostState> => ({
  id,
  title,
  unit: 'calls',
  start: () => NO_DIVERGENCE,
  step: (state, _event, before, after) => trackDivergence(state, before, after),
  value,
})

/** The number of calls before the replicas first diverged, or `null` if they have not. */
const callsBeforeDivergence = divergenceMetric('callsAlike', 'Calls before the replicas diverged', ({ diverged }) => {
  const first = Object.values(diverged).map(({ calls }) => calls - 1)
  return first.length === 0 ? null : Math.min(...first)
})

const callsServedAfterMismatch = divergenceMetric(
  'callsServedAfterMismatch',
  'Calls served after the replicas diverged',
  ({ servedAfterDivergence }) => servedAfterDivergence,
)

export const voltMetrics = [
  oversold,
  ordersRefused,
  rowsReadPerCall,
  callsBeforeDivergence,
  callsServedAfterMismatch,
  dirtyReadsMetric,
  meanReadWaitMetric,
]
