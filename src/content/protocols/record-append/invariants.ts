import type {
  Invariant,
  Metric,
  NodeId,
  NodeState,
  InvariantViolation,
  HandledNodeEvent,
  Value,
} from '../../../core/engine/protocol.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { DefaultClientState } from '../../../core/protocol-kit/default-client.ts'
import { serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import type { GfsReadSummary } from './record-counting-client.ts'
import type { GfsFileReplica, GfsPutRecordMessage, ChunkserverState, GfsReadResponse } from './definitions.ts'

interface AckedRecord {
  readonly id: string
  readonly value: Value
  readonly writer: NodeId
}

/** The summary of a read, plus the previously acknowledged records that it missed. */
interface ReadCheck extends GfsReadSummary {
  readonly missed: readonly AckedRecord[]
}

interface ClientHistory {
  readonly acked: readonly AckedRecord[]
  /** The records that had been acknowledged when each client started its current operation. */
  readonly ackedAtCall: Readonly<Record<NodeId, readonly AckedRecord[]>>
  readonly lastRead: ReadCheck | null
}

const emptyHistory: ClientHistory = { acked: [], ackedAtCall: {}, lastRead: null }

const isClient = (node: NodeState): node is NodeState<DefaultClientState> => node.role === 'client'

function updateHistory(
  history: ClientHistory,
  { type, message }: HandledNodeEvent,
  before: NodeState,
  after: NodeState,
): ClientHistory {
  if (!isClient(before) || !isClient(after)) return history
  if (type === 'op') return { ...history, ackedAtCall: { ...history.ackedAtCall, [after.id]: history.acked } }
  const op = before.context.pending?.op
  if (type !== 'response' || (message as ClientResponseMessage).id !== op?.id) return history
  if (op.op === 'read') {
    const ids = new Set((message as GfsReadResponse).file.map((entry) => entry?.id))
    const missed = (history.ackedAtCall[after.id] ?? []).filter(({ id }) => !ids.has(id))
    return { ...history, lastRead: { ...(after.context.memory as GfsReadSummary), missed } }
  }
  if ((message as ClientResponseMessage).outcome !== 'ok') return history
  return { ...history, acked: [...history.acked, { id: op.id, value: op.value ?? null, writer: after.id }] }
}

const isServer = (node: NodeState): node is NodeState<ChunkserverState> => node.role !== 'client'

interface ReplicaState {
  readonly files: Readonly<Record<NodeId, GfsFileReplica>>
  readonly history: ClientHistory
}

const hasRecord = (file: GfsFileReplica | undefined, id: string): boolean =>
  file?.some((entry) => entry?.id === id) ?? false

/** Checks that every record whose append was acknowledged is on every replica (GFS §2.7.1). */
const acknowledgedEverywhere: Invariant<ReplicaState> = {
  id: 'acknowledged-everywhere',
  title: 'At-least-once append: every acknowledged record is on every replica',
  reportsLatest: true,
  start: (nodes) => ({
    files: Object.fromEntries(nodes.filter(isServer).map(({ id, context }) => [id, context.disk.file])),
    history: emptyHistory,
  }),
  step(previous, event, before, after) {
    const state = isServer(after)
      ? withFile(previous, after)
      : withHistory(previous, updateHistory(previous.history, event, before, after))
    const { acked } = state.history
    if (acked !== previous.history.acked) return { state, ...checkReplicas(state, acked.at(-1)) }
    if (state.files === previous.files) return { state }
    // A message only adds to a replica, but other replicas may still lack the record that it carries.
    const { message } = event
    const received = (message as Partial<GfsPutRecordMessage> | undefined)?.entry
    const record = acked.find(({ id }) => id === received?.id)
    if (message !== undefined) return { state, ...checkReplicas(state, record) }
    const lost = acked.find(
      ({ id }) => hasRecord(previous.files[after.id], id) && !hasRecord(state.files[after.id], id),
    )
    return { state, ...(lost && missingRecord(lost, after.id, 'lost the record')) }
  },
  isResolved: ({ nodes: [node = ''], entries: [id = ''] = [] }, _before, _after, { files }) =>
    hasRecord(files[node], id),
}

const withHistory = (state: ReplicaState, history: ClientHistory): ReplicaState =>
  history === state.history ? state : { ...state, history }

const withFile = (state: ReplicaState, { id, context: { disk } }: NodeState<ChunkserverState>): ReplicaState =>
  disk.file === state.files[id] ? state : { ...state, files: { ...state.files, [id]: disk.file } }

type CheckOutcome = { readonly violation?: InvariantViolation }

function checkReplicas({ files }: ReplicaState, record: AckedRecord | undefined): CheckOutcome {
  if (record === undefined) return {}
  const node = Object.keys(files).find((id) => !hasRecord(files[id], record.id))
  return node === undefined ? {} : missingRecord(record, node, 'did not have the record')
}

const missingRecord = ({ id, value, writer }: AckedRecord, node: NodeId, reason: string): CheckOutcome => ({
  violation: {
    why: `${writer}’s append of ${String(value)} was acknowledged, but ${node} ${reason}.`,
    nodes: [node],
    entries: [id],
  },
})

/** If more records than this are missing, a violation reports only their number. */
const MAX_LISTED = 3

function describeRead({ recordCount, invalidCount, missed }: ReadCheck): string {
  const names = missed.length > MAX_LISTED ? missed.length : missed.map(({ value }) => String(value)).join(', ')
  return [
    `counted ${recordCount} record${recordCount === 1 ? '' : 's'}.`,
    ...(invalidCount > 0 ? [`Gaps and duplicates counted as records: ${invalidCount}.`] : []),
    ...(missed.length > 0 ? [`Missing records: ${names}.`] : []),
  ].join(' ')
}

const countErrors = ({ invalidCount, missed }: ReadCheck): number => invalidCount + missed.length

const countedOnce: Invariant<ClientHistory> = {
  id: 'counted-once',
  title: 'Exactly-once reads: a reader counts every record exactly once',
  of: 'read',
  start: () => emptyHistory,
  step(previous, event, before, after) {
    const state = updateHistory(previous, event, before, after)
    if (state.lastRead === null || state.lastRead === previous.lastRead || countErrors(state.lastRead) === 0)
      return { state }
    return { state, violation: { why: `${after.id} ${describeRead(state.lastRead)}`, nodes: [after.id] } }
  },
}

export const gfsInvariants = [acknowledgedEverywhere, countedOnce]

const lastReadMetric = (
  id: string,
  title: string,
  unit: string,
  measure: (count: ReadCheck) => number,
): Metric<ClientHistory> => ({
  id,
  title,
  unit,
  of: 'read',
  start: () => emptyHistory,
  step: updateHistory,
  value: ({ lastRead }) => lastRead && measure(lastRead),
})

/** The highest number of occurrences of one record in one replica. */
const maxOccurrences = counterMetric<ChunkserverState>({
  id: 'mostOften',
  title: 'Maximum occurrences of a record on one replica',
  unit: 'times',
  step(max, _event, before, { context }) {
    const { file } = context.disk
    const last = file.at(-1)
    if (file === before.context.disk.file || !last) return max
    return Math.max(max, file.filter((entry) => entry?.id === last.id).length)
  },
})

export const gfsMetrics = [
  lastReadMetric('counted', 'Records counted', 'records', ({ recordCount }) => recordCount),
  lastReadMetric('countedWrong', 'Records miscounted in the latest read', 'errors', countErrors),
  lastReadMetric('idsRemembered', 'Record IDs tracked by the reader', 'IDs', ({ seenIds }) => seenIds.length),
  serverOnlyMetric(maxOccurrences),
]
