import { emptyChunkedList, chunkedPush, chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  StepInfo,
  Invariant,
  Metric,
  Micros,
  NodeId,
  NodeState,
  Violation,
} from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'
import { pausedTimeMetric } from '../../../core/protocol-kit/metrics.ts'
import type { Ending, Node, QuorumMessage, Task } from './definitions.ts'
import { isNewer } from './versions.ts'
import type { Stored, Version } from './versions.ts'

/** What a step has ended, as those see it who asked the replicas. */
function endedBy(before: NodeState<Node>, after: NodeState<Node>): readonly Ending[] {
  const { ended } = after.context
  return ended === before.context.ended ? [] : ended
}

// ---------------------------------------------------------------- replicas

const versionsNeverGoBack: Invariant<null, Node> = {
  id: 'versions-never-go-back',
  title: 'A replica never gives up a version for an older one',
  start: () => null,
  step(h, { type }, before, after) {
    const [had, has] = [before.context.disk?.copies, after.context.disk?.copies]
    // A disk that is lost gives up nothing for anything.
    if (!had || had === has || type === 'wipe') return { state: h }
    for (const [key, { version, value }] of Object.entries(had)) {
      const now = has?.[key]
      if (now && !isNewer(version, now.version)) continue
      const entry = `${key} = ${String(value)}`
      const why =
        type === 'crash'
          ? `${after.id} lost ${entry} when it crashed.`
          : `${after.id} has given up a newer version of ${key}.`
      return { state: h, violation: { why, nodes: [after.id], entries: [entry] } }
    }
    return { state: h }
  },
}

interface FirstHolder {
  /** Key and version. */
  readonly name: string
  readonly node: NodeId
  readonly op: string
}

/** Who first held which write, in buckets by the hash of its name: a write copies one bucket, not all that was ever written. */
type Writes = readonly (readonly FirstHolder[])[]

const BUCKETS = 64

const nameOf = ({ key, stored: { version } }: Held): string => `${key} ${version.number} ${version.by}`

const oneWritePerVersion: Invariant<Writes, Node> = {
  id: 'one-write-per-version',
  title: 'No two writes have the same version',
  start: () => Array.from({ length: BUCKETS }, () => []),
  step(h, _event, before, after) {
    let next = h
    let violation: Violation | undefined
    for (const held of freshCopies(before, after)) {
      const { op, version } = held.stored
      const name = nameOf(held)
      const place = Math.abs(hashId(name)) % BUCKETS
      const bucket = next[place] ?? []
      const first = bucket.find((holder) => holder.name === name)
      if (!first) next = next.with(place, [...bucket, { name, node: after.id, op }])
      else if (first.op !== op) {
        const nodes = [...new Set([first.node, after.id])]
        const why = `${nodes.join(' and ')} ${nodes.length === 1 ? 'has' : 'have'} held different writes as version ${version.number} of ${held.key}.`
        violation ??= { why, nodes, entries: [held.key] }
      }
    }
    return { state: next, ...(violation && { violation }) }
  },
  isResolved: ({ entries: [key = ''] = [] }, before, after) =>
    before.context.disk?.copies[key] !== after.context.disk?.copies[key],
}

interface Held {
  readonly key: string
  readonly stored: Stored
}

function freshCopies(before: NodeState<Node>, after: NodeState<Node>): readonly Held[] {
  const [had, has = {}] = [before.context.disk?.copies, after.context.disk?.copies]
  if (had === has) return []
  return Object.entries(has).flatMap(([key, stored]) => (had?.[key] === stored ? [] : [{ key, stored }]))
}

// ---------------------------------------------------------------- quorums

/** By key, and by how many replicas had confirmed: the highest version that was acknowledged on so many. */
type Acknowledged = Readonly<Record<string, readonly (Version | undefined)[]>>

interface Overlap {
  readonly replicas: number
  readonly acknowledged: Acknowledged
  /** What had been acknowledged when a read under way began. */
  readonly begun: Readonly<Record<string, Acknowledged>>
  /** A read had to meet a write. */
  readonly isTested: boolean
}

/**
 * Gifford 1979: a write on `w` replicas and a later read of `r` have one in common if r + w > N. Told of the replicas that
 * really answered, whatever R and W are set to.
 */
const quorumsMeet: Invariant<Overlap, Node> = {
  id: 'quorums-meet',
  title: 'Reads meet every acknowledged write, if R + W > N',
  start: (nodes) => ({
    replicas: nodes.filter(({ role }) => role === 'server').length,
    acknowledged: {},
    begun: {},
    isTested: false,
  }),
  step(h, event, before, after) {
    // Those of a client that has left its operation to a server rest on no replica's answer.
    const ended = endedBy(before, after).filter(({ answered, kept }) => answered.length + kept.length > 0)
    const noted = noteBegun(h, before, after)
    if (ended.length === 0) return { state: noted }
    const missed = ended.find((ending) => dueTo(h, ending).some((due) => isNewer(due, ending.version ?? undefined)))
    const isTested = h.isTested || ended.some((ending) => dueTo(h, ending).length > 0)
    const next = { ...ended.reduce(acknowledge, forget(noted, ended)), isTested }
    return missed ? { state: next, violation: missedText(missed, event) } : { state: next }
  },
  whyVacuous: ({ isTested }) => (isTested ? undefined : 'No read had to meet an acknowledged write.'),
}

function noteBegun(h: Overlap, before: NodeState<Node>, after: NodeState<Node>): Overlap {
  const [had, has] = [before.context.tasks, after.context.tasks]
  if (had === has) return h
  const fresh = Object.values(has).filter(({ id, op, phase }) => op === 'read' && phase !== 'delegated' && !(id in had))
  if (fresh.length === 0) return h
  const begun = Object.fromEntries(fresh.map(({ id }) => [id, h.acknowledged]))
  return { ...h, begun: { ...h.begun, ...begun } }
}

function forget(h: Overlap, ended: readonly Ending[]): Overlap {
  const begun = { ...h.begun }
  for (const { id } of ended) delete begun[id]
  return { ...h, begun }
}

/** What a read had to meet: the replicas that answered it are too many to have none in common with those that had it. */
function dueTo({ replicas, acknowledged, begun }: Overlap, ending: Ending): readonly Version[] {
  const { id, op, key, outcome, answered } = ending
  if (op !== 'read' || outcome !== 'ok') return []
  const floors = (begun[id] ?? acknowledged)[key] ?? []
  return floors.flatMap((floor, copies) => (floor !== undefined && copies + answered.length > replicas ? [floor] : []))
}

function acknowledge(h: Overlap, { key, outcome, version, kept }: Ending): Overlap {
  if (outcome !== 'ok' || version === null || kept.length === 0) return h
  const known = h.acknowledged[key] ?? []
  const floors = Array.from({ length: Math.max(known.length, kept.length + 1) }, (_, copies) => {
    const floor = known[copies]
    return copies === kept.length && isNewer(version, floor) ? version : floor
  })
  return { ...h, acknowledged: { ...h.acknowledged, [key]: floors } }
}

const missedText = ({ key, answered }: Ending, { node }: StepInfo) => ({
  why: `${node} read ${key} from ${[...new Set(answered)].join(', ')} and missed an acknowledged write, although more replies were counted for the read and the write together than there are replicas.`,
  nodes: [...new Set([node, ...answered])],
  entries: [key],
})

export const invariants = [versionsNeverGoBack, oneWritePerVersion, quorumsMeet]

/** What the clients get, and what it takes. */

interface Step {
  readonly event: StepInfo
  readonly client: NodeId
  readonly begun: readonly Task[]
  readonly ended: readonly Ending[]
}

/** A measure of what begins and ends at clients, whoever coordinates it. */
const atClients = <H>(
  id: string,
  title: string,
  unit: string,
  start: H,
  step: (h: H, step: Step) => H,
  value: (h: H) => number | null,
): Metric<H, Node> => ({
  id,
  title,
  unit,
  start: () => start,
  step(h, event, before, after) {
    if (after.role !== 'client' || before.context === after.context) return h
    const ended = endedBy(before, after)
    const begun = event.type === 'op' ? begunBy(before, after) : []
    return begun.length + ended.length === 0 ? h : step(h, { event, client: after.id, begun, ended })
  },
  value,
})

const begunBy = (before: NodeState<Node>, after: NodeState<Node>): readonly Task[] =>
  Object.values(after.context.tasks).filter(({ id }) => !(id in before.context.tasks))

const isAnswered = ({ op, outcome }: Ending): boolean => op === 'read' && outcome === 'ok'

// ---------------------------------------------------------------- reads

interface Latencies {
  readonly since: Readonly<Record<NodeId, Micros>>
  readonly took: ChunkedList<Micros>
}

/** From the call of a read to its answer; the median. */
const readLatencyMs = atClients<Latencies>(
  'readLatencyMs',
  'Read latency',
  'ms',
  { since: {}, took: emptyChunkedList() },
  ({ since, took }, { event: { at }, client, begun, ended }) => ({
    since: begun.length > 0 ? { ...since, [client]: at } : since,
    took: ended.some(isAnswered) ? chunkedPush(took, at - (since[client] ?? at)) : took,
  }),
  ({ took }) => medianMs(chunkedSlice(took)),
)

function medianMs(took: readonly Micros[]): number | null {
  const sorted = took.toSorted((a, b) => a - b)
  const [lower, upper] = [sorted[Math.ceil(took.length / 2) - 1], sorted[Math.floor(took.length / 2)]]
  return lower === undefined || upper === undefined ? null : microsToMs((lower + upper) / 2)
}

/** By key. */
interface Known {
  /** The newest version that anybody has been told of as written. */
  readonly acknowledged: Readonly<Record<string, Version>>
  /** Newest ones of their time, although a write that was called later has been acknowledged under an older number. */
  readonly replaced: Readonly<Record<string, Version>>
}

interface Freshness extends Known {
  /** What had been acknowledged when the present call of each client began. */
  readonly called: Readonly<Record<NodeId, Known>>
  readonly stale: number
}

const NOTHING: Known = { acknowledged: {}, replaced: {} }

const knownIn = ({ acknowledged, replaced }: Known): Known => ({ acknowledged, replaced })

/** Reads that returned what another write had taken the place of, and that had been acknowledged before they were called. */
export const staleReads = atClients<Freshness>(
  'staleReads',
  'Reads that missed an acknowledged write',
  'reads',
  { ...NOTHING, called: {}, stale: 0 },
  (h, { client, begun, ended }) => {
    const called = begun.length > 0 ? { ...h.called, [client]: knownIn(h) } : h.called
    const before = called[client] ?? NOTHING
    const isStale = (ending: Ending): boolean => isAnswered(ending) && isOld(ending, before)
    return {
      ...ended.reduce((known, ending) => remember(known, ending, before), knownIn(h)),
      called,
      stale: h.stale + ended.filter(isStale).length,
    }
  },
  ({ stale }) => stale,
)

function isOld({ key, version }: Ending, { acknowledged, replaced }: Known): boolean {
  const [floor, gone] = [acknowledged[key], replaced[key]]
  if (floor !== undefined && isNewer(floor, version ?? undefined)) return true
  return gone !== undefined && version !== null && !isNewer(version, gone)
}

function remember(known: Known, { op, key, outcome, version }: Ending, before: Known): Known {
  if (op === 'read' || outcome !== 'ok' || version === null) return known
  const { acknowledged, replaced } = known
  const floor = before.acknowledged[key]
  return {
    acknowledged: isNewer(version, acknowledged[key]) ? { ...acknowledged, [key]: version } : acknowledged,
    replaced: floor !== undefined && isNewer(floor, version) ? { ...replaced, [key]: floor } : replaced,
  }
}

interface Traffic {
  readonly reads: number
  readonly messages: number
}

/** What coordinators and replicas say to each other about a read, repairs too. */
const messagesPerRead: Metric<Traffic, Node> = {
  id: 'messagesPerRead',
  unit: 'messages',
  start: () => ({ reads: 0, messages: 0 }),
  step(h, { message, type }, before, after) {
    if (isAboutRead(message as QuorumMessage | undefined)) return { ...h, messages: h.messages + 1 }
    if (type !== 'op' && type !== 'request') return h
    const begun = begunBy(before, after).filter(({ op, phase }) => op === 'read' && phase !== 'delegated')
    return begun.length === 0 ? h : { ...h, reads: h.reads + begun.length }
  },
  value: ({ reads, messages }) => (reads === 0 ? null : messages / reads),
}

function isAboutRead(message: QuorumMessage | undefined): boolean {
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

// ---------------------------------------------------------------- whoever asks

/** By client: how many of its requests have ended, and how many of these were answered ok. */
type Answered = Readonly<Record<NodeId, { readonly ended: number; readonly ok: number }>>

/** The share of its requests that were answered ok, of the client that fared worst: what CAP asks of every node that lives. */
const leastAnsweredShare = atClients<Answered>(
  'leastAnsweredShare',
  'Share answered of the client that fared worst',
  'share',
  {},
  (h, { client, ended }) => {
    if (ended.length === 0) return h
    const known = h[client] ?? { ended: 0, ok: 0 }
    const ok = ended.filter(({ outcome }) => outcome === 'ok').length
    return { ...h, [client]: { ended: known.ended + ended.length, ok: known.ok + ok } }
  },
  (h) => {
    const shares = Object.values(h).map(({ ended, ok }) => ok / ended)
    return shares.length === 0 ? null : Math.min(...shares)
  },
)

/** Compare-and-sets that were told yes, by the version that they replaced. */
type Winners = Readonly<Record<string, number>>

/** The most compare-and-sets that replaced one and the same version. More than one is one too many. */
const casWinners: Metric<Winners, Node> = {
  id: 'casWinners',
  title: 'Compare-and-sets that replaced the same version',
  unit: 'operations',
  start: () => ({}),
  step(h, _event, before, after) {
    const won = endedBy(before, after).filter(isCasWon)
    return won.length === 0 ? h : won.map(nameOfReplaced).reduce(countOne, h)
  },
  value: (h) => Math.max(0, ...Object.values(h)),
}

/** As its coordinator sees it: for a client that has only heard of it no replica stands. */
const isCasWon = ({ op, outcome, value, kept }: Ending): boolean =>
  op === 'cas' && outcome === 'ok' && value === true && kept.length > 0

const nameOfReplaced = ({ key, replaced }: Ending): string => `${key} ${replaced?.number ?? 0} ${replaced?.by ?? ''}`

const countOne = (h: Winners, name: string): Winners => ({ ...h, [name]: (h[name] ?? 0) + 1 })

export const measures = [
  readLatencyMs,
  staleReads,
  messagesPerRead,
  leastAnsweredShare,
  casWinners,
  pausedTimeMetric('Time that servers were stopped', ({ role }) => role !== 'client'),
]
