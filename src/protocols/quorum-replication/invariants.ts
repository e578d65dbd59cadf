import {
  chunkedListPush,
  chunkedListSlice,
  emptyChunkedList,
  hashId,
  microsToMs,
  omit,
  pausedTimeMetric,
  type ChunkedList,
  type HandledNodeEvent,
  type Invariant,
  type InvariantViolation,
  type Metric,
  type Micros,
  type NodeId,
  type NodeState,
} from '#kit'
import type { CompletedOp, State, Task } from './coordinator.ts'
import type { Message } from './spec.ts'
import { isNewer, isTimestamp, type VersionTag } from './versioned-values.ts'

type Node = NodeState<State>

export const getNewlyCompleted = (before: Node, after: Node): readonly CompletedOp[] =>
  after.byzantine || after.context.completed === before.context.completed ? [] : after.context.completed

// Invariants

const monotonicVersions: Invariant<null, State> = {
  id: 'versions-never-go-back',
  title: 'Monotonic versions: a replica’s version never decreases',
  start: () => null,
  step(state, { type }, before, after) {
    const old = before.context.disk?.copies
    const current = after.context.disk?.copies
    // A disk wipe is not a version regression.
    if (!old || old === current || type === 'wipe') return { state }
    for (const [key, { version, value }] of Object.entries(old)) {
      const copy = current?.[key]
      if (copy && !isNewer(version, copy.version)) continue
      const entry = `${key} = ${String(value)}`
      const why =
        type === 'crash'
          ? `${after.id} lost ${entry} when it crashed.`
          : `${after.id} discarded its newest version of ${key}.`
      const halves = [{ node: after.id, text: `lost its copy of ${entry}`, items: [key] }]
      return { state, violation: { why, nodes: [after.id], entries: [entry], halves } }
    }
    return { state }
  },
}

interface FirstWrite {
  /** The key and its version, joined into one string. */
  readonly name: string
  readonly op: string
}

/** The first write that was stored as each version of a key, split into hash buckets to keep updates cheap. */
type WriteIndex = readonly (readonly FirstWrite[])[]

const BUCKETS = 64

const getSlot = (name: string): number => Math.abs(hashId(name)) % BUCKETS

const findFirstWrite = (index: WriteIndex, name: string): FirstWrite | undefined =>
  index[getSlot(name)]?.find((write) => write.name === name)

function addFirstWrite(index: WriteIndex, write: FirstWrite): WriteIndex {
  const slot = getSlot(write.name)
  return index.with(slot, [...(index[slot] ?? []), write])
}

const oneWritePerVersion: Invariant<WriteIndex, State> = {
  id: 'one-write-per-version',
  title: 'Unique versions: no two writes share a version',
  start: () => Array.from({ length: BUCKETS }, () => []),
  step(index, _event, before, after) {
    const old = before.context.disk?.copies
    const current = after.context.disk?.copies ?? {}
    if (old === current || after.byzantine) return { state: index }

    let next = index
    let violation: InvariantViolation | undefined
    for (const [key, stored] of Object.entries(current)) {
      if (old?.[key] === stored) continue

      const { op, version } = stored
      const name = `${key} ${version.number} ${version.by}`
      const first = findFirstWrite(next, name)
      if (!first) next = addFirstWrite(next, { name, op })
      else if (first.op !== op) violation ??= describeReusedVersion(after.id, key, version)
    }
    return { state: next, ...(violation && { violation }) }
  },
  isResolved: ({ entries: [key = ''] = [] }, before, after) =>
    before.context.disk?.copies[key] !== after.context.disk?.copies[key],
}

function describeReusedVersion(node: NodeId, key: string, version: VersionTag): InvariantViolation {
  const why = `${node} has stored a write as version ${version.number} of ${key}, but a different write already has that version.`
  const halves = [{ node, text: `version ${version.number} used twice`, items: [key] }]
  return { why, nodes: [node], entries: [key], halves }
}

/** For each key, an array whose element `w` is the highest version that `w` replicas acknowledged. */
type AckedVersions = Readonly<Record<string, readonly (VersionTag | undefined)[]>>

interface OverlapState {
  readonly replicas: number
  readonly acknowledged: AckedVersions
  /** For each read in progress, the write versions that had been acknowledged when it started. */
  readonly ackedAtStart: Readonly<Record<string, AckedVersions>>
  /** Whether any read so far had to see an acknowledged write. If not, the invariant holds only trivially. */
  readonly isTested: boolean
}

/**
 * Quorum intersection (Gifford 1979): a write to `w` replicas and a later read of `r` overlap if r + w > N. Uses the
 * replicas that actually replied, not the configured R and W.
 */
const quorumsOverlap: Invariant<OverlapState, State> = {
  id: 'quorums-meet',
  title: 'Quorum intersection: if R + W > N, a read sees every acknowledged write',
  start: (nodes) => ({
    replicas: nodes.filter(({ role }) => role === 'server').length,
    acknowledged: {},
    ackedAtStart: {},
    isTested: false,
  }),
  step(state, event, before, after) {
    // Skip a client's record of a delegated operation, which lists no replicas.
    const completed = getNewlyCompleted(before, after).filter(({ readFrom, acks }) => readFrom.length + acks.length > 0)
    const tracked = trackNewReads(state, before, after)
    if (completed.length === 0) return { state: tracked }
    const missed = completed.find((op) =>
      getRequiredVersions(state, op).some((required) => isNewer(required, op.version ?? undefined)),
    )
    const isTested = state.isTested || completed.some((op) => getRequiredVersions(state, op).length > 0)
    const ackedAtStart = omit(tracked.ackedAtStart, ...completed.map(({ id }) => id))
    const next = { ...completed.reduce(recordAck, { ...tracked, ackedAtStart }), isTested }
    return missed ? { state: next, violation: toViolation(missed, event) } : { state: next }
  },
  describeExceptions: ({ acknowledged }) =>
    Object.values(acknowledged)
      .flat()
      .some((version) => version && isTimestamp(version))
      ? 'in the sense that a read saw each such write or one with a higher timestamp, which may be an earlier write'
      : undefined,
  whyVacuous: ({ isTested }) =>
    isTested ? undefined : 'No read quorum was guaranteed to overlap the write quorum of an acknowledged write.',
}

function trackNewReads(state: OverlapState, before: Node, after: Node): OverlapState {
  const old = before.context.tasks
  const current = after.context.tasks
  if (old === current) return state
  const fresh = Object.values(current).filter(
    ({ id, op, phase }) => op === 'read' && phase !== 'delegated' && !(id in old),
  )
  if (fresh.length === 0) return state
  const ackedAtStart = Object.fromEntries(fresh.map(({ id }) => [id, state.acknowledged]))
  return { ...state, ackedAtStart: { ...state.ackedAtStart, ...ackedAtStart } }
}

/** Returns the versions that a read must see: those whose write quorum is large enough to overlap its read quorum. */
function getRequiredVersions(
  { replicas, acknowledged, ackedAtStart }: OverlapState,
  { id, op, key, outcome, readFrom }: CompletedOp,
): readonly VersionTag[] {
  if (op !== 'read' || outcome !== 'ok') return []
  const minVersions = (ackedAtStart[id] ?? acknowledged)[key] ?? []
  return minVersions.flatMap((floor, copies) =>
    floor !== undefined && copies + readFrom.length > replicas ? [floor] : [],
  )
}

function recordAck(state: OverlapState, { key, outcome, version, acks }: CompletedOp): OverlapState {
  if (outcome !== 'ok' || version === null || acks.length === 0) return state
  const known = state.acknowledged[key] ?? []
  const minVersions = Array.from({ length: Math.max(known.length, acks.length + 1) }, (_, copies) => {
    const floor = known[copies]
    return copies === acks.length && isNewer(version, floor) ? version : floor
  })
  return { ...state, acknowledged: { ...state.acknowledged, [key]: minVersions } }
}

const toViolation = ({ key, readFrom }: CompletedOp, { node }: HandledNodeEvent) => ({
  why: `${node} read ${key} from ${[...new Set(readFrom)].join(', ')} and missed an acknowledged write, although the response counts satisfied R + W > N.`,
  nodes: [...new Set([node, ...readFrom])],
  halves: [{ node, text: 'read missed a write', items: [key] }],
  entries: [key],
})

export const invariants = [monotonicVersions, oneWritePerVersion, quorumsOverlap]

// Metrics

interface ClientStep {
  readonly event: HandledNodeEvent
  readonly client: NodeId
  readonly started: readonly Task[]
  readonly completed: readonly CompletedOp[]
}

/** Creates a metric over the operations that start and complete at clients, regardless of the coordinator. */
const clientMetric = <S>(
  id: string,
  title: string,
  unit: string,
  start: S,
  step: (state: S, step: ClientStep) => S,
  value: (state: S) => number | null,
): Metric<S, State> => ({
  id,
  title,
  unit,
  start: () => start,
  step(state, event, before, after) {
    if (after.role !== 'client' || before.context === after.context) return state
    const completed = getNewlyCompleted(before, after)
    const started = event.type === 'op' ? getStartedTasks(before, after) : []
    return started.length + completed.length === 0
      ? state
      : step(state, { event, client: after.id, started, completed })
  },
  value,
})

const getStartedTasks = (before: Node, after: Node): readonly Task[] =>
  Object.values(after.context.tasks).filter(({ id }) => !(id in before.context.tasks))

const isSuccessfulRead = ({ op, outcome }: CompletedOp): boolean => op === 'read' && outcome === 'ok'

interface Latencies {
  readonly startedAt: Readonly<Record<NodeId, Micros>>
  readonly latencies: ChunkedList<Micros>
}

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
  const lower = sorted[Math.ceil(latencies.length / 2) - 1]
  const upper = sorted[Math.floor(latencies.length / 2)]
  return lower === undefined || upper === undefined ? null : microsToMs((lower + upper) / 2)
}

interface AckedState {
  readonly acknowledged: Readonly<Record<string, VersionTag>>
  /** For each key, a version that wrongly survived a later write, because that write got a lower number. */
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
export const staleReadCountMetric = clientMetric<Freshness>(
  'staleReads',
  'Stale reads',
  'reads',
  { ...NONE_ACKED, ackedAtCall: {}, stale: 0 },
  (state, { client, started, completed }) => {
    const ackedAtCall = started.length > 0 ? { ...state.ackedAtCall, [client]: toAckedState(state) } : state.ackedAtCall
    const before = ackedAtCall[client] ?? NONE_ACKED
    return {
      ...completed.reduce((known, op) => recordWrite(known, op, before), toAckedState(state)),
      ackedAtCall,
      stale: state.stale + completed.filter((op) => isSuccessfulRead(op) && isStaleRead(op, before)).length,
    }
  },
  ({ stale }) => stale,
)

function isStaleRead({ key, version }: CompletedOp, { acknowledged, replaced }: AckedState): boolean {
  const floor = acknowledged[key]
  const superseded = replaced[key]
  if (floor !== undefined && isNewer(floor, version ?? undefined)) return true
  return superseded !== undefined && version !== null && !isNewer(version, superseded)
}

function recordWrite(known: AckedState, { op, key, outcome, version }: CompletedOp, before: AckedState): AckedState {
  if (op === 'read' || outcome !== 'ok' || version === null) return known
  const { acknowledged, replaced } = known
  const floor = before.acknowledged[key]
  return {
    acknowledged: isNewer(version, acknowledged[key]) ? { ...acknowledged, [key]: version } : acknowledged,
    replaced: floor !== undefined && isNewer(floor, version) ? { ...replaced, [key]: floor } : replaced,
  }
}

/** The mean number of messages between coordinators and replicas per read, including read repair. */
const messagesPerRead: Metric<{ readonly reads: number; readonly messages: number }, State> = {
  id: 'messagesPerRead',
  unit: 'messages',
  start: () => ({ reads: 0, messages: 0 }),
  step(traffic, { message, type }, before, after) {
    if (isReadMessage(message as Message | undefined)) return { ...traffic, messages: traffic.messages + 1 }
    if (type !== 'op' && type !== 'request') return traffic
    const started = getStartedTasks(before, after).filter(({ op, phase }) => op === 'read' && phase !== 'delegated')
    return started.length === 0 ? traffic : { ...traffic, reads: traffic.reads + started.length }
  },
  value: ({ reads, messages }) => (reads === 0 ? null : messages / reads),
}

function isReadMessage(message: Message | undefined): boolean {
  if (message?.type === 'get' || message?.type === 'got') return message.op === 'read'
  return (message?.type === 'put' || message?.type === 'kept') && message.why === 'repair'
}

type RequestCounts = Readonly<Record<NodeId, { readonly total: number; readonly ok: number }>>

/** The lowest success rate of any client. CAP availability requires every live node to respond. */
const minSuccessRate = clientMetric<RequestCounts>(
  'leastAnsweredShare',
  'Lowest success rate of any client',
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

/** The highest number of compare-and-sets that replaced one version. More than one violates atomicity. */
const casWinners: Metric<Winners, State> = {
  id: 'casWinners',
  title: 'Successful compare-and-sets on the same version',
  unit: 'operations',
  start: () => ({}),
  step(winners, _event, before, after) {
    return getNewlyCompleted(before, after).filter(isSuccessfulCas).reduce(countWinner, winners)
  },
  value: (winners) => Math.max(0, ...Object.values(winners)),
}

/** Returns true for a successful compare-and-set, but only on the node that coordinated it. */
const isSuccessfulCas = ({ op, outcome, value, acks }: CompletedOp): boolean =>
  op === 'cas' && outcome === 'ok' && value === true && acks.length > 0

function countWinner(winners: Winners, { key, replaced }: CompletedOp): Winners {
  const version = `${key} ${replaced?.number ?? 0} ${replaced?.by ?? ''}`
  return { ...winners, [version]: (winners[version] ?? 0) + 1 }
}

export const metrics = [
  readLatencyMs,
  staleReadCountMetric,
  messagesPerRead,
  minSuccessRate,
  casWinners,
  pausedTimeMetric('Total server pause time', ({ role }) => role !== 'client'),
]
