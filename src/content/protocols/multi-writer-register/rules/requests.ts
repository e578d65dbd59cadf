import { msToMicros, type NodeEventBase, type NodeId } from '../../../../core/engine/protocol.ts'
import { getOtherMembers } from '../../../../core/protocol-kit/quorum.ts'
import { emptyCausalHistory, mergeCausalHistories, toVersionVector } from '../causal-history.ts'
import { logicalCounterTimestamp, maxTimestamp, nextMonotonicTimestamp, formatWriteTimestamp } from '../timestamps.ts'
import type { WriteTimestamp } from '../timestamps.ts'
import {
  isClockSkewCheckEnabled,
  DEFAULT_REGISTER_KEY,
  usesLogicalClock,
  multiWriterRegisterSpec,
  usesServerTimestamps,
  type PendingRegisterWrite,
  type RegisterConfig,
  type RegisterHandlerResult as Result,
  type RegisterDisk,
  type RegisterEventOf as EventOf,
  type RegisterOpRequest,
  type CausalContext,
  type RegisterServerState as State,
} from '../definitions.ts'
import {
  formatVersionClock,
  getWriteCausalHistory,
  getHighestVersionTimestamp,
  formatRegisterValue,
} from '../versions.ts'
import type { RegisterVersion } from '../versions.ts'
import { formatCompetingVersions, formatRegisterAssignment, storeRegisterVersion } from './anti-entropy-and-merge.ts'
import { ackWriteAfterCommitWait } from './commit-wait.ts'

const { note, send, sendToOthers } = multiWriterRegisterSpec

export const isRegisterRead = (_server: State, { message }: EventOf<'request'>): boolean => message.op === 'read'

export const isRegisterWrite = (_server: State, { message }: EventOf<'request'>): boolean => message.op === 'write'

const findStoredWrite = (
  { disk }: State,
  { id, key = DEFAULT_REGISTER_KEY }: RegisterOpRequest,
): RegisterVersion | undefined => (disk.store[key] ?? []).find(({ op }) => op === id)

/** Returns true for a retried write that is already stored, and so must not get a new timestamp. */
export const isRetryOfStoredWrite = (server: State, { message }: EventOf<'request'>): boolean =>
  message.op === 'write' && findStoredWrite(server, message) !== undefined

/** Replies to a read with the local value: `null`, one value, or a list of concurrently written values. */
export function handleRegisterRead({ disk }: State, { from, message }: EventOf<'request'>): Result {
  const stored = disk.store[message.key ?? DEFAULT_REGISTER_KEY] ?? []
  const values = stored.map(({ value }) => value)
  const value = values.length > 1 ? values : (values[0] ?? null)
  const response = { type: 'response', id: message.id, outcome: 'ok', value, seen: toCausalContext(stored) } as const
  return { effects: [send(from, response)] }
}

/** Returns what a client has seen after reading `versions`: their highest timestamp and causal history. */
const toCausalContext = (versions: readonly RegisterVersion[]): CausalContext => ({
  stamp: getHighestVersionTimestamp(versions),
  history: versions
    .filter(({ stamp }) => stamp.kind === 'vector')
    .reduce((history, version) => mergeCausalHistories(history, getWriteCausalHistory(version)), emptyCausalHistory),
})

export function ackRetriedWrite(server: State, event: EventOf<'request'>): Result {
  const { from, message } = event
  const stored = findStoredWrite(server, message)
  const { patch, effects = [] } = ackWriteAfterCommitWait(
    server,
    from,
    message,
    stored && toCausalContext([stored]),
    event,
  )
  return { ...(patch && { patch }), effects: [...effects, note('recognised', { client: from }, 'routine')] }
}

export const rejectUnknownOp = (_: State, { from, message }: EventOf<'request'>): Result => ({
  effects: [send(from, { type: 'response', id: message.id, outcome: 'failed' })],
})

/** Returns the servers to contact before a write, for a sequence number, their timestamps or a clock skew check. */
function getPeersToQuery(server: State, config: RegisterConfig): readonly NodeId[] {
  if (config.order === 'sequencer') return isSequencer(server) ? [] : server.members.slice(0, 1)
  const mustQuery = isClockSkewCheckEnabled(config) || (config.after === 'servers' && usesServerTimestamps(config))
  return mustQuery ? getOtherMembers(server) : []
}

const isSequencer = ({ self, members }: State): boolean => self === members[0]

export function handleRegisterWrite(server: State, event: EventOf<'request'>): Result {
  const { from: client, message: request, config } = event
  const awaiting = getPeersToQuery(server, config)
  if (awaiting.length === 0) return acceptWrite(server, client, request, null, event)
  const { id, key = DEFAULT_REGISTER_KEY, value = null } = request
  const stamp = isClockSkewCheckEnabled(config) ? getNextWriteTimestamp(server, request, null, event) : null
  const pending: PendingRegisterWrite = { client, request, awaiting, maxTimestamp: null }
  const others = server.pendingWrites.filter((write) => write.client !== client)
  const what = `${key} = ${formatRegisterValue(value)}`
  return {
    patch: { pendingWrites: [...others, pending] },
    effects: [
      ...awaiting.map((peer) => send(peer, { type: 'ask', id, key, stamp })),
      note('asksFirst', { client, what, others: awaiting.join(', ') }, 'routine'),
    ],
  }
}

export function handleTimestampRequest(server: State, event: EventOf<'ask'>): Result {
  const { from, message, config } = event
  const { id, key, stamp } = message
  const aheadMs = stamp === null ? 0 : getSkewMs(stamp, event)
  if (stamp && isClockSkewCheckEnabled(config) && aheadMs > config.maxAheadMs) {
    return {
      effects: [
        send(from, { type: 'tell', id, answer: 'tooFarAhead', stamp: null }),
        note('objects', { from, stamp: formatWriteTimestamp(stamp), aheadMs: Math.round(aheadMs) }, 'surprising'),
      ],
    }
  }
  if (config.order === 'sequencer') return isSequencer(server) ? issueSequenceNumber(server, event) : {}
  const stored = config.after === 'servers' ? (server.disk.store[key] ?? []) : []
  return { effects: [send(from, { type: 'tell', id, answer: 'fine', stamp: getHighestVersionTimestamp(stored) })] }
}

/** Returns how far a timestamp is ahead of the local clock, or 0 for a counter timestamp. */
const getSkewMs = ({ kind, time }: WriteTimestamp, { wall }: EventOf<'ask'>): number =>
  kind === 'clock' ? (msToMicros(time) - wall) / 1000 : 0

function issueSequenceNumber(server: State, { from, message }: EventOf<'ask'>): Result {
  const sequence = server.disk.sequence + 1
  const stamp = logicalCounterTimestamp(sequence)
  return {
    patch: { disk: { ...server.disk, sequence } },
    effects: [
      send(from, { type: 'tell', id: message.id, answer: 'fine', stamp }),
      note('numbers', { from, stamp: formatWriteTimestamp(stamp) }, 'routine'),
    ],
  }
}

export function handleTimestampResponse(server: State, event: EventOf<'tell'>): Result {
  const { from, message } = event
  const pending = server.pendingWrites.find(
    ({ request, awaiting }) => request.id === message.id && awaiting.includes(from),
  )
  if (!pending) return {}
  const others = server.pendingWrites.filter((write) => write !== pending)
  const { client, request } = pending
  if (message.answer === 'tooFarAhead') {
    return {
      patch: { pendingWrites: others },
      effects: [
        send(client, { type: 'redirect', id: request.id }),
        note('refuses', { by: from, client }, 'surprising'),
      ],
    }
  }
  const peerTimestamp = maxTimestamp(pending.maxTimestamp, message.stamp)
  const awaiting = pending.awaiting.filter((id) => id !== from)
  if (awaiting.length > 0)
    return { patch: { pendingWrites: [...others, { ...pending, awaiting, maxTimestamp: peerTimestamp }] } }
  const { patch, effects = [] } = acceptWrite(server, client, request, peerTimestamp, event)
  return { patch: { ...patch, pendingWrites: others }, effects }
}

/** Timestamps a write, then stores and replicates it unless a stored version wins. Acknowledges it either way. */
function acceptWrite(
  server: State,
  client: NodeId,
  request: RegisterOpRequest,
  peerTimestamp: WriteTimestamp | null,
  event: NodeEventBase<RegisterConfig>,
): Result {
  const { config } = event
  const { key = DEFAULT_REGISTER_KEY } = request
  const stamp = getNextWriteTimestamp(server, request, peerTimestamp, event)
  const version = createRegisterVersion(server, client, request, stamp, event)
  const before: RegisterDisk = {
    ...server.disk,
    // Without a peer's timestamp, this server is the sequencer and has numbered its own write.
    ...(config.order === 'sequencer' && peerTimestamp === null && { sequence: stamp.time }),
    ...(usesServerTimestamps(config) && { lastTimestamp: stamp }),
  }
  const { disk, outcome, effects: notes } = storeRegisterVersion(before, key, version, config)
  const [stored] = disk.store[key] ?? []
  const isDropped = stored !== undefined && (outcome === 'older' || outcome === 'tieLost')
  const { patch, effects = [] } = ackWriteAfterCommitWait(server, client, request, toCausalContext([version]), event)
  const what = formatRegisterAssignment(key, version)
  const followUp = isDropped
    ? [note('saysOkAndDrops', { ...formatCompetingVersions(key, version, stored), client }, 'surprising')]
    : [
        ...sendToOthers(server, { type: 'replicate', key, version }),
        note('stamps', { client, what, stamp: formatVersionClock(version) }, 'routine'),
      ]
  const mergeNotes = isDropped && outcome === 'older' ? [] : notes
  return { patch: { ...patch, disk }, effects: [...effects, ...mergeNotes, ...followUp] }
}

export const createRegisterVersion = (
  { self }: State,
  client: NodeId,
  { id, value = null, lot = 0, stamp: clientTimestamp, seen }: RegisterOpRequest,
  stamp: WriteTimestamp,
  { config }: NodeEventBase<RegisterConfig>,
): RegisterVersion => ({
  op: id,
  value,
  stamp,
  by: stamp === clientTimestamp ? client : self,
  lot,
  seen: config.order === 'version vector' ? (seen?.history ?? emptyCausalHistory) : emptyCausalHistory,
})

/** Returns a write's timestamp. `peerTimestamp` is the peers' highest timestamp or the sequencer's number. */
export function getNextWriteTimestamp(
  { self, disk }: State,
  request: RegisterOpRequest,
  peerTimestamp: WriteTimestamp | null,
  { wall, config }: NodeEventBase<RegisterConfig>,
): WriteTimestamp {
  const last = config.rules['stamps-rise'] || usesLogicalClock(config) ? disk.lastTimestamp : null
  const seen = config.after === 'client' ? (request.seen?.stamp ?? null) : null
  const floor = maxTimestamp(last, maxTimestamp(seen, peerTimestamp))
  switch (config.order) {
    case 'server clock':
    case 'hybrid':
      return nextMonotonicTimestamp(wall, floor)
    case 'lamport':
      return logicalCounterTimestamp((floor?.time ?? 0) + 1)
    case 'client clock':
    case 'client counter':
      // A request that was sent before the `order` setting changed has no client timestamp.
      return request.stamp ?? nextMonotonicTimestamp(wall, floor)
    case 'sequencer':
      return peerTimestamp ?? logicalCounterTimestamp(disk.sequence + 1)
    case 'version vector':
      return { kind: 'vector', time: countOwnWrites(self, disk, request.key) + 1, count: 0 }
  }
}

/** Returns how many writes to a key this server has accepted, including those that were since replaced. */
const countOwnWrites = (self: string, { store }: RegisterDisk, key = DEFAULT_REGISTER_KEY): number =>
  Math.max(0, ...(store[key] ?? []).map((version) => toVersionVector(getWriteCausalHistory(version))[self] ?? 0))
