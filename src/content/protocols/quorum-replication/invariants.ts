import {
  emptyChunkedList,
  chunkedListPush,
  chunkedListSlice,
  type ChunkedList,
} from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  HandledStepInfo,
  Invariant,
  Metric,
  Micros,
  NodeId,
  NodeState,
  InvariantViolation,
} from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import { pausedTimeMetric } from '../../../core/protocol-kit/failure-detection-metrics.ts'
import type { CompletedQuorumOp, QuorumNodeState, QuorumMessage, InFlightQuorumOp } from './definitions.ts'
import { isNewerVersionTag, type VersionedValue, type VersionTag } from './versioned-values.ts'

function getCompletedOps(
  before: NodeState<QuorumNodeState>,
  after: NodeState<QuorumNodeState>,
): readonly CompletedQuorumOp[] {
  const { completed } = after.context
  return completed === before.context.completed ? [] : completed
}

const monotonicVersions: Invariant<null, QuorumNodeState> = {
  id: 'versions-never-go-back',
  title: 'A replica never gives up a version for an older one',
  start: () => null,
  step(state, { type }, before, after) {
    const [old, current] = [before.context.disk?.copies, after.context.disk?.copies]
    // A disk wipe is not a version regression.
    if (!old || old === current || type === 'wipe') return { state }
    for (const [key, { version, value }] of Object.entries(old)) {
      const copy = current?.[key]
      if (copy && !isNewerVersionTag(version, copy.version)) continue
      const entry = `${key} = ${String(value)}`
      const why =
        type === 'crash'
          ? `${after.id} lost ${entry} when it crashed.`
          : `${after.id} has given up a newer version of ${key}.`
      return { state, violation: { why, nodes: [after.id], entries: [entry] } }
    }
    return { state }
  },
}

interface FirstHolder {
  /** The key and the version tag. */
  readonly name: string
  readonly node: NodeId
  readonly op: string
}

/** The first holder of each version, in hash buckets, so that a step copies one bucket instead of the whole index. */
type WriteIndex = readonly (readonly FirstHolder[])[]

const BUCKETS = 64

const getVersionKey = ({ key, stored: { version } }: KeyedCopy): string => `${key} ${version.number} ${version.by}`

const oneWritePerVersion: Invariant<WriteIndex, QuorumNodeState> = {
  id: 'one-write-per-version',
  title: 'No two writes have the same version',
  start: () => Array.from({ length: BUCKETS }, () => []),
  step(index, _event, before, after) {
    let next = index
    let violation: InvariantViolation | undefined
    for (const copy of getNewCopies(before, after)) {
      const { op, version } = copy.stored
      const name = getVersionKey(copy)
      const slot = Math.abs(hashId(name)) % BUCKETS
      const bucket = next[slot] ?? []
      const first = bucket.find((holder) => holder.name === name)
      if (!first) next = next.with(slot, [...bucket, { name, node: after.id, op }])
      else if (first.op !== op) {
        const nodes = [...new Set([first.node, after.id])]
        const why = `${nodes.join(' and ')} ${nodes.length === 1 ? 'has' : 'have'} held different writes as version ${version.number} of ${copy.key}.`
        violation ??= { why, nodes, entries: [copy.key] }
      }
    }
    return { state: next, ...(violation && { violation }) }
  },
  isResolved: ({ entries: [key = ''] = [] }, before, after) =>
    before.context.disk?.copies[key] !== after.context.disk?.copies[key],
}

interface KeyedCopy {
  readonly key: string
  readonly stored: VersionedValue
}

function getNewCopies(before: NodeState<QuorumNodeState>, after: NodeState<QuorumNodeState>): readonly KeyedCopy[] {
  const [old, current = {}] = [before.context.disk?.copies, after.context.disk?.copies]
  if (old === current) return []
  return Object.entries(current).flatMap(([key, stored]) => (old?.[key] === stored ? [] : [{ key, stored }]))
}

/** The highest acknowledged version, by key and by the number of replicas that acknowledged it. */
type AckedVersions = Readonly<Record<string, readonly (VersionTag | undefined)[]>>

interface OverlapState {
  readonly replicas: number
  readonly acknowledged: AckedVersions
  /** The acknowledged versions at the start of each read in progress. */
  readonly ackedAtStart: Readonly<Record<string, AckedVersions>>
  /** Whether any read was required to see an acknowledged write. */
  readonly isTested: boolean
}

/**
 * Quorum intersection (Gifford 1979): a write to `w` replicas and a later read of `r` overlap if r + w > N. Uses the
 * replicas that actually replied, not the configured R and W.
 */
const quorumsOverlap: Invariant<OverlapState, QuorumNodeState> = {
  id: 'quorums-meet',
  title: 'Reads meet every acknowledged write, if R + W > N',
  start: (nodes) => ({
    replicas: nodes.filter(({ role }) => role === 'server').length,
    acknowledged: {},
    ackedAtStart: {},
    isTested: false,
  }),
  step(state, event, before, after) {
    // Skip a client's record of a delegated operation, which lists no replicas.
    const completed = getCompletedOps(before, after).filter(({ readFrom, acks }) => readFrom.length + acks.length > 0)
    const tracked = trackNewReads(state, before, after)
    if (completed.length === 0) return { state: tracked }
    const missed = completed.find((completedOp) =>
      getRequiredVersions(state, completedOp).some((required) =>
        isNewerVersionTag(required, completedOp.version ?? undefined),
      ),
    )
    const isTested =
      state.isTested || completed.some((completedOp) => getRequiredVersions(state, completedOp).length > 0)
    const next = { ...completed.reduce(recordAck, untrackReads(tracked, completed)), isTested }
    return missed ? { state: next, violation: toViolation(missed, event) } : { state: next }
  },
  whyVacuous: ({ isTested }) => (isTested ? undefined : 'No read had to meet an acknowledged write.'),
}

function trackNewReads(
  state: OverlapState,
  before: NodeState<QuorumNodeState>,
  after: NodeState<QuorumNodeState>,
): OverlapState {
  const [old, current] = [before.context.tasks, after.context.tasks]
  if (old === current) return state
  const fresh = Object.values(current).filter(
    ({ id, op, phase }) => op === 'read' && phase !== 'delegated' && !(id in old),
  )
  if (fresh.length === 0) return state
  const ackedAtStart = Object.fromEntries(fresh.map(({ id }) => [id, state.acknowledged]))
  return { ...state, ackedAtStart: { ...state.ackedAtStart, ...ackedAtStart } }
}

function untrackReads(state: OverlapState, completed: readonly CompletedQuorumOp[]): OverlapState {
  const ackedAtStart = { ...state.ackedAtStart }
  for (const { id } of completed) delete ackedAtStart[id]
  return { ...state, ackedAtStart }
}

/** Returns the versions that a read must see, because its replicas must overlap those that acknowledged them. */
function getRequiredVersions(
  { replicas, acknowledged, ackedAtStart }: OverlapState,
  completedOp: CompletedQuorumOp,
): readonly VersionTag[] {
  const { id, op, key, outcome, readFrom } = completedOp
  if (op !== 'read' || outcome !== 'ok') return []
  const minVersions = (ackedAtStart[id] ?? acknowledged)[key] ?? []
  return minVersions.flatMap((floor, copies) =>
    floor !== undefined && copies + readFrom.length > replicas ? [floor] : [],
  )
}

function recordAck(state: OverlapState, { key, outcome, version, acks }: CompletedQuorumOp): OverlapState {
  if (outcome !== 'ok' || version === null || acks.length === 0) return state
  const known = state.acknowledged[key] ?? []
  const minVersions = Array.from({ length: Math.max(known.length, acks.length + 1) }, (_, copies) => {
    const floor = known[copies]
    return copies === acks.length && isNewerVersionTag(version, floor) ? version : floor
  })
  return { ...state, acknowledged: { ...state.acknowledged, [key]: minVersions } }
}

const toViolation = ({ key, readFrom }: CompletedQuorumOp, { node }: HandledStepInfo) => ({
  why: `${node} read ${key} from ${[...new Set(readFrom)].join(', ')} and missed an acknowledged write, although more replies were counted for the read and the write together than there are replicas.`,
  nodes: [...new Set([node, ...readFrom])],
  entries: [key],
})

export const invariants = [monotonicVersions, oneWritePerVersion, quorumsOverlap]

interface ClientStep {
  readonly event: HandledStepInfo
  readonly client: NodeId
  readonly started: readonly InFlightQuorumOp[]
  readonly completed: readonly CompletedQuorumOp[]
}

/** Creates a metric over the operations that start and complete at clients, regardless of the coordinator. */
const clientMetric = <S>(
  id: string,
  title: string,
  unit: string,
  start: S,
  step: (state: S, step: ClientStep) => S,
  value: (state: S) => number | null,
): Metric<S, QuorumNodeState> => ({
  id,
  title,
  unit,
  start: () => start,
  step(state, event, before, after) {
    if (after.role !== 'client' || before.context === after.context) return state
    const completed = getCompletedOps(before, after)
    const started = event.type === 'op' ? getStartedTasks(before, after) : []
    return started.length + completed.length === 0
      ? state
      : step(state, { event, client: after.id, started, completed })
  },
  value,
})

const getStartedTasks = (
  before: NodeState<QuorumNodeState>,
  after: NodeState<QuorumNodeState>,
): readonly InFlightQuorumOp[] => Object.values(after.context.tasks).filter(({ id }) => !(id in before.context.tasks))

const isSuccessfulRead = ({ op, outcome }: CompletedQuorumOp): boolean => op === 'read' && outcome === 'ok'

interface Latencies {
  readonly startedAt: Readonly<Record<NodeId, Micros>>
  readonly latencies: ChunkedList<Micros>
}

/** The median latency of successful reads. */
const readLatencyMs = clientMetric<Latencies>(
  'readLatencyMs',
  'Read latency',
  'ms',
  { startedAt: {}, latencies: emptyChunkedList() },
  ({ startedAt, latencies }, { event: { at }, client, started, completed }) => ({
    startedAt: started.length > 0 ? { ...startedAt, [client]: at } : startedAt,
    latencies: completed.some(isSuccessfulRead)
      ? chunkedListPush(latencies, at - (startedAt[client] ?? at))
      : latencies,
  }),
  ({ latencies }) => medianMs(chunkedListSlice(latencies)),
)

function medianMs(latencies: readonly Micros[]): number | null {
  const sorted = latencies.toSorted((a, b) => a - b)
  const [lower, upper] = [sorted[Math.ceil(latencies.length / 2) - 1], sorted[Math.floor(latencies.length / 2)]]
  return lower === undefined || upper === undefined ? null : microsToMs((lower + upper) / 2)
}

/** The acknowledged writes of each key. */
interface AckedState {
  /** The newest acknowledged version. */
  readonly acknowledged: Readonly<Record<string, VersionTag>>
  /** A version that a later write should have replaced, although that write was given a lower version number. */
  readonly replaced: Readonly<Record<string, VersionTag>>
}

interface Freshness extends AckedState {
  /** The acknowledged writes at the start of each client's current operation. */
  readonly ackedAtCall: Readonly<Record<NodeId, AckedState>>
  readonly stale: number
}

const NONE_ACKED: AckedState = { acknowledged: {}, replaced: {} }

const toAckedState = ({ acknowledged, replaced }: AckedState): AckedState => ({ acknowledged, replaced })

/** The number of reads that missed a write that was acknowledged before they started. */
export const staleReads = clientMetric<Freshness>(
  'staleReads',
  'Reads that missed an acknowledged write',
  'reads',
  { ...NONE_ACKED, ackedAtCall: {}, stale: 0 },
  (state, { client, started, completed }) => {
    const ackedAtCall = started.length > 0 ? { ...state.ackedAtCall, [client]: toAckedState(state) } : state.ackedAtCall
    const before = ackedAtCall[client] ?? NONE_ACKED
    const isStale = (completedOp: CompletedQuorumOp): boolean =>
      isSuccessfulRead(completedOp) && isStaleRead(completedOp, before)
    return {
      ...completed.reduce((known, completedOp) => recordWrite(known, completedOp, before), toAckedState(state)),
      ackedAtCall,
      stale: state.stale + completed.filter(isStale).length,
    }
  },
  ({ stale }) => stale,
)

function isStaleRead({ key, version }: CompletedQuorumOp, { acknowledged, replaced }: AckedState): boolean {
  const [floor, superseded] = [acknowledged[key], replaced[key]]
  if (floor !== undefined && isNewerVersionTag(floor, version ?? undefined)) return true
  return superseded !== undefined && version !== null && !isNewerVersionTag(version, superseded)
}

function recordWrite(
  known: AckedState,
  { op, key, outcome, version }: CompletedQuorumOp,
  before: AckedState,
): AckedState {
  if (op === 'read' || outcome !== 'ok' || version === null) return known
  const { acknowledged, replaced } = known
  const floor = before.acknowledged[key]
  return {
    acknowledged: isNewerVersionTag(version, acknowledged[key]) ? { ...acknowledged, [key]: version } : acknowledged,
    replaced: floor !== undefined && isNewerVersionTag(floor, version) ? { ...replaced, [key]: floor } : replaced,
  }
}

interface Traffic {
  readonly reads: number
  readonly messages: number
}

/** The mean number of messages between coordinators and replicas per read, including read repair. */
const messagesPerRead: Metric<Traffic, QuorumNodeState> = {
  id: 'messagesPerRead',
  unit: 'messages',
  start: () => ({ reads: 0, messages: 0 }),
  step(traffic, { message, type }, before, after) {
    if (isReadMessage(message as QuorumMessage | undefined)) return { ...traffic, messages: traffic.messages + 1 }
    if (type !== 'op' && type !== 'request') return traffic
    const started = getStartedTasks(before, after).filter(({ op, phase }) => op === 'read' && phase !== 'delegated')
    return started.length === 0 ? traffic : { ...traffic, reads: traffic.reads + started.length }
  },
  value: ({ reads, messages }) => (reads === 0 ? null : messages / reads),
}

function isReadMessage(message: QuorumMessage | undefined): boolean {
  switch (message?.type) {
    case 'get':
    case 'got':
      return message.op === 'read'
    case 'put':
    case 'kept':
      return message.why === 'repair'
    default:
      return false
  }
}

/** For each client, the number of completed requests and how many of them succeeded. */
type RequestCounts = Readonly<Record<NodeId, { readonly total: number; readonly ok: number }>>

/** The lowest success rate of any client. CAP availability requires every live node to respond. */
const minSuccessRate = clientMetric<RequestCounts>(
  'leastAnsweredShare',
  'Share answered of the client that fared worst',
  'share',
  {},
  (counts, { client, completed }) => {
    if (completed.length === 0) return counts
    const known = counts[client] ?? { total: 0, ok: 0 }
    const ok = completed.filter(({ outcome }) => outcome === 'ok').length
    return { ...counts, [client]: { total: known.total + completed.length, ok: known.ok + ok } }
  },
  (counts) => {
    const shares = Object.values(counts).map(({ total, ok }) => ok / total)
    return shares.length === 0 ? null : Math.min(...shares)
  },
)

/** The number of successful compare-and-sets, by the version that they replaced. */
type Winners = Readonly<Record<string, number>>

/** The most compare-and-sets that replaced the same version. More than one violates atomicity. */
const casWinners: Metric<Winners, QuorumNodeState> = {
  id: 'casWinners',
  title: 'Compare-and-sets that replaced the same version',
  unit: 'operations',
  start: () => ({}),
  step(winners, _event, before, after) {
    const won = getCompletedOps(before, after).filter(isSuccessfulCas)
    return won.length === 0 ? winners : won.map(getReplacedKey).reduce(increment, winners)
  },
  value: (winners) => Math.max(0, ...Object.values(winners)),
}

/** Returns true for a successful `cas` at its coordinator. The record of a delegating client has no acks. */
const isSuccessfulCas = ({ op, outcome, value, acks }: CompletedQuorumOp): boolean =>
  op === 'cas' && outcome === 'ok' && value === true && acks.length > 0

const getReplacedKey = ({ key, replaced }: CompletedQuorumOp): string =>
  `${key} ${replaced?.number ?? 0} ${replaced?.by ?? ''}`

const increment = (winners: Winners, name: string): Winners => ({ ...winners, [name]: (winners[name] ?? 0) + 1 })

export const metrics = [
  readLatencyMs,
  staleReads,
  messagesPerRead,
  minSuccessRate,
  casWinners,
  pausedTimeMetric('Time that servers were stopped', ({ role }) => role !== 'client'),
]
