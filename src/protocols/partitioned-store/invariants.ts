import {
  microsToMs,
  type ClientRequestMessage,
  type Config,
  type HandledNodeEvent,
  type Invariant,
  type InvariantViolation,
  type Metric,
  type NodeId,
  type NodeState,
} from '#kit'
import { countRowsScanned, getPartitionForKey, getRows, getTable, type Replica, type Row } from './database.ts'
import { getLeaderState, isCaughtUp, isPartitionLeader } from './execution.ts'
import { getClusterId, isServing, type State } from './host.ts'

type Host = NodeState<State>

/** One host's copy of a partition after some number of stored procedure calls. */
interface ReplicaSample {
  readonly node: NodeId
  readonly replica: Replica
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
  if (!isServing(after) || after.byzantine || before.context === after.context) return state
  const { cluster, replicas, leaderState } = after.context
  let next = state
  for (const [partition, replica] of Object.entries(replicas)) {
    const groupKey = `${cluster.hosts.join()} ${partition}`
    if (replica !== before.context.replicas[Number(partition)]) next = recordSample(next, groupKey, after.id, replica)
    if (leaderState === before.context.leaderState) continue
    const committed = getLeaderState(after.context, Number(partition)).committed
    const since = Math.max(
      getLeaderState(before.context, Number(partition)).committed,
      (next.diverged[groupKey]?.calls ?? Infinity) - 1,
    )
    if (committed > since) next = { ...next, servedAfterDivergence: next.servedAfterDivergence + committed - since }
  }
  return next
}

function recordSample(state: DivergenceState, groupKey: string, node: NodeId, replica: Replica): DivergenceState {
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

const hasSameRows = (a: Replica, b: Replica): boolean =>
  Object.entries(a.tables).every(([key, { taken }]) => {
    const others = getTable(b, key).taken
    return (
      taken.length === others.length &&
      taken.every(({ number, value }, i) => number === others[i]?.number && value === others[i].value)
    )
  })

/** Lists the rows that the sample has and `other` lacks, such as `n1 ticket 1 = 4`. */
const listRowsOnlyIn = ({ node, replica }: ReplicaSample, other: Replica): readonly string[] =>
  Object.entries(replica.tables).flatMap(([key, table]) =>
    getRows(table)
      .filter(
        ({ number, value }) => !getTable(other, key).taken.some((row) => row.number === number && row.value === value),
      )
      .map(({ number, value }) => `${node} ${key} ${number} = ${String(value)}`),
  )

/** Returns true if a host just stopped serving. That ends a violation, because the host rejoins with fresh data. */
const hasStopped = (_violation: InvariantViolation, before: Host, after: Host): boolean =>
  isServing(before) && !isServing(after)

/** Returns the sales that a leader committed in this step. Each row is an item for sale, such as a seat. */
function getCommittedSales(before: Host, after: Host): readonly { key: string; row: Row }[] {
  if (!isServing(after) || after.byzantine || before.context.leaderState === after.context.leaderState) return []
  return Object.keys(after.context.leaderState).flatMap((name) => {
    const partition = Number(name)
    const from = getLeaderState(before.context, partition).committed
    const to = getLeaderState(after.context, partition).committed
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
const noRowAssignedTwice: Invariant<Sales, State> = {
  id: 'one-database',
  title: 'No row is assigned twice',
  needsDurability: true,
  start: () => ({ assigned: {}, clusters: {} }),
  step(previous, _event, before, after) {
    const cluster = getClusterId(after)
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
        const halves = [
          { node: earlier.by, text: `gave ${name} to ${earlier.value}` },
          { node: after.id, text: `gave ${name} to ${value}` },
        ]
        violation ??= { why, nodes: [earlier.by, after.id], entries: [name], halves }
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
): Invariant<DivergenceState, State> => ({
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
  halves: nodes.map((node) => ({ node, text: describeOwnRow(node, rows), detail: 'after the same calls' })),
})

const describeOwnRow = (node: NodeId, rows: readonly string[]): string =>
  rows.find((row) => row.startsWith(`${node} `))?.replace(node, 'had') ?? 'lacked a row'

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

// Dirty reads

interface ServedRead {
  readonly client: NodeId
  readonly partition: number
  readonly key: string
  /** The sequence number of the last stored procedure call whose writes this read saw. */
  readonly call: number
  readonly waitedMs: number
}

/** Returns the client reads that a host responded to while it handled one event. */
function getServedReads(
  { type, message, from = '', mono }: HandledNodeEvent,
  before: Host,
  after: Host,
  { reads }: Config,
): readonly ServedRead[] {
  if (!isServing(after)) return []
  const { cluster, replicas, leaderState } = after.context
  if (type === 'request' && reads === 'fast') {
    const { op, key = '' } = message as ClientRequestMessage
    const partition = getPartitionForKey(cluster.catalog, key)
    const replica = replicas[partition]
    if (op === 'read' && replica) return [{ client: from, partition, key, call: replica.calls, waitedMs: 0 }]
  }
  if (leaderState === before.context.leaderState) return []
  return Object.entries(before.context.leaderState).flatMap(([name, { pending }]) => {
    const partition = Number(name)
    const { committed } = getLeaderState(after.context, partition)
    return pending
      .filter(({ call, number }) => call.procedure === 'read' && number <= committed)
      .map(({ call: { key }, client, number, sentAt }): ServedRead => {
        return { client, partition, key, call: number, waitedMs: microsToMs(mono - sentAt) }
      })
  })
}

interface ObservedRow {
  readonly client: NodeId
  readonly partition: number
  readonly key: string
  readonly row: Row
  readonly node: NodeId
  readonly epoch: number
}

interface LeaderReplica {
  readonly node: NodeId
  readonly epoch: number
  readonly replica: Replica
}

interface ReadHistory {
  /** The last read of each row, keyed by the operation that wrote the row. */
  readonly observed: Readonly<Record<string, ObservedRow>>
  /** For each partition, the data held by its most recent leader. */
  readonly leaders: Readonly<Record<number, LeaderReplica>>
}

function recordReads(history: ReadHistory, reads: readonly ServedRead[], { id: node, context }: Host): ReadHistory {
  if (reads.length === 0) return history
  const { replicas, cluster } = context
  const observed = { ...history.observed }
  for (const { client, partition, key, call } of reads) {
    const replica = replicas[partition]
    for (const row of replica ? getRows(getTable(replica, key), call) : [])
      observed[row.op] = { client, partition, key, row, node, epoch: cluster.epoch }
  }
  return { ...history, observed }
}

/** Records the data of each partition that this host leads, once it has caught up with the other replicas. */
function recordLeaders(history: ReadHistory, before: Host, { id: node, context }: Host): ReadHistory {
  const { replicas, leaderState, cluster } = context
  if (replicas === before.context.replicas && leaderState === before.context.leaderState) return history
  const { epoch } = cluster
  const changed = Object.entries(replicas).flatMap(([name, replica]): readonly (readonly [number, LeaderReplica])[] => {
    const partition = Number(name)
    const known = history.leaders[partition]
    const isLatest = known === undefined || epoch > known.epoch || (epoch === known.epoch && node === known.node)
    const isNew =
      isLatest && replica !== known?.replica && isPartitionLeader(context, partition) && isCaughtUp(context, partition)
    return isNew ? [[partition, { node, epoch, replica }]] : []
  })
  return changed.length === 0
    ? history
    : { ...history, leaders: { ...history.leaders, ...Object.fromEntries(changed) } }
}

/** Returns the rows that a client read but that the leader of a later epoch does not have. */
const findDirtyReads = ({ observed, leaders }: ReadHistory): readonly ObservedRow[] =>
  Object.values(observed).filter(({ partition, key, row, epoch }) => {
    const last = leaders[partition]
    if (last === undefined || last.epoch <= epoch) return false
    return !getTable(last.replica, key).taken.some(({ op }) => op === row.op)
  })

const startHistory = (): ReadHistory => ({ observed: {}, leaders: {} })

const recordStep: Metric<ReadHistory, State>['step'] = (history, event, before, after, config) =>
  isServing(after) && !after.byzantine
    ? recordLeaders(recordReads(history, getServedReads(event, before, after, config), after), before, after)
    : history

const noDirtyReads: Invariant<ReadHistory, State> = {
  id: 'no-dirty-reads',
  title: 'No dirty reads: a row that a client has read is never rolled back',
  whyNotGuaranteed: ({ reads }) => reads !== 'safe' && 'with fast reads',
  needsDurability: true,
  of: 'read',
  start: startHistory,
  step(previous, event, before, after, config) {
    const state = recordStep(previous, event, before, after, config)
    const [dirty] = state === previous ? [] : findDirtyReads(state)
    if (!dirty) return { state }
    const { client, key, row, node, partition } = dirty
    const name = `${key} ${row.number} = ${String(row.value)}`
    const next = state.leaders[partition]?.node ?? after.id
    const why = `${client} read ${name} from ${node}, but ${next} continued as the leader without that row.`
    const halves = [
      { node: client, text: `read ${name}` },
      { node: next, text: `lacked ${name}`, detail: 'as the leader' },
    ]
    return { state, violation: { why, nodes: [node, next], entries: [name], halves } }
  },
}

export const invariants = [noRowAssignedTwice, sameCallsSameRows, noResponseAfterDivergence, noDirtyReads]

// Metrics

/** For each item for sale (a row), the ids of the committed orders that bought it. Two mean it was oversold. */
type OrdersByRow = Readonly<Record<string, readonly string[]>>

const oversold: Metric<OrdersByRow, State> = {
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

const ordersRefused: Metric<readonly string[], State> = {
  id: 'ordersRefused',
  unit: 'orders',
  start: () => [],
  step(state, { type, message }, _before, after) {
    if (type !== 'request' || !message || isServing(after)) return state
    const { id, op } = message as unknown as { readonly id: string; readonly op: string }
    return op === 'order' && !state.includes(id) ? [...state, id] : state
  },
  value: (state) => state.length,
}

const rowsReadPerCall: Metric<{ readonly calls: number; readonly rows: number }, State> = {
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
): Metric<DivergenceState, State> => ({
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

const dirtyReads: Metric<ReadHistory, State> = {
  id: 'dirtyReads',
  unit: 'rows',
  of: 'read',
  start: startHistory,
  step: recordStep,
  value: (history) => findDirtyReads(history).length,
}

const meanReadWait: Metric<{ readonly reads: number; readonly ms: number }, State> = {
  id: 'readWaitMs',
  title: 'Mean time reads wait for other replicas',
  unit: 'ms',
  of: 'read',
  start: () => ({ reads: 0, ms: 0 }),
  step: (totals, event, before, after, config) =>
    getServedReads(event, before, after, config).reduce(
      ({ reads, ms }, { waitedMs }) => ({ reads: reads + 1, ms: ms + waitedMs }),
      totals,
    ),
  value: ({ reads, ms }) => (reads === 0 ? null : Math.round(ms / reads)),
}

export const metrics = [
  oversold,
  ordersRefused,
  rowsReadPerCall,
  callsBeforeDivergence,
  callsServedAfterMismatch,
  dirtyReads,
  meanReadWait,
]
