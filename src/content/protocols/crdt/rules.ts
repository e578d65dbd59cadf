import { msToMicros, microsToMs, type EngineEffect, type NodeId, type Value } from '../../../core/engine/protocol.ts'
import { sampleUniform } from '../../../core/engine/random.ts'
import { getOtherMembers } from '../../../core/protocol-kit/quorum.ts'
import { crdtSpec } from './definitions.ts'
import type {
  CrdtConfig,
  CrdtHandlerResult,
  CrdtDisk,
  CrdtGossipMessage,
  CrdtEventOf,
  CrdtDeltaBuffer,
  CrdtNodeState,
} from './definitions.ts'
import {
  pnCounterValue,
  emptyPnCounter,
  getReplicaNetIncrements,
  pnCounterDelta,
  listPnCounterOps,
} from './types/pn-counter.ts'
import type { PnCounterUpdate, CrdtCounterMergeMode } from './types/pn-counter.ts'
import {
  orSetAddDelta,
  getOrSetElements,
  emptyOrSet,
  orSetRemoveWithoutTombstones,
  isSameOrSetElement,
  joinOrSets,
  orSetRemoveDelta,
} from './types/or-set.ts'
import type { OrSet } from './types/or-set.ts'
import { nextLwwTimestamp } from './types/lww-register.ts'
import {
  pruneCrdtTombstones,
  joinCrdtStates,
  emptyCrdtState,
  readMultiValueRegister,
  readCrdtValues,
  countCrdtStateEntries,
  formatCrdtValue,
  countCrdtTombstones,
} from './types/crdt-state.ts'
import type { CrdtState } from './types/crdt-state.ts'

const { note, send, startTimer } = crdtSpec

type Request = CrdtEventOf<'request'>
type Outcome = 'ok' | 'failed'

/** Handles a client request locally and replies without waiting for other replicas. */
export function handleCrdtRequest(replica: CrdtNodeState, event: Request): CrdtHandlerResult {
  switch (event.message.op) {
    case 'count':
      return { effects: [reply(event, 'ok', pnCounterValue(counterOf(replica, event)))] }
    case 'elements':
      return { effects: [reply(event, 'ok', getOrSetElements(setOf(replica, event)))] }
    case 'read':
      return { effects: [reply(event, 'ok', readRegister(replica, event))] }
    default:
      return handleDuplicate(replica, event) ?? applyUpdate(replica, event)
  }
}

function applyUpdate(replica: CrdtNodeState, event: Request): CrdtHandlerResult {
  switch (event.message.op) {
    case 'increment':
      return updateCounter(replica, event, 'plus')
    case 'decrement':
      return updateCounter(replica, event, 'minus')
    case 'add':
      return add(replica, event)
    case 'remove':
      return remove(replica, event)
    case 'write':
      return event.config.register === 'multi-value' ? writeMultiValue(replica, event) : write(replica, event)
    default:
      return { effects: [reply(event, 'failed')] }
  }
}

const keyOf = ({ message }: Request): string => message.key ?? 'x'
const valueOf = ({ message }: Request): Value => message.value ?? null

const counterOf = ({ disk }: CrdtNodeState, event: Request) => disk.state.counters[keyOf(event)] ?? emptyPnCounter
const setOf = ({ disk }: CrdtNodeState, event: Request): OrSet => disk.state.sets[keyOf(event)] ?? emptyOrSet

const reply = ({ from, message }: Request, outcome: Outcome, value?: Value): EngineEffect =>
  send(from, { type: 'response', id: message.id, outcome, ...(value !== undefined && { value }) })

/** Applies a client's change (`delta`) locally, queues it for gossip to every peer, and replies. */
function applyDelta(
  replica: CrdtNodeState,
  event: Request,
  delta: CrdtState,
  changed: Partial<CrdtDisk> = {},
): CrdtHandlerResult {
  const state = joinCrdtStates(replica.disk.state, delta, getJoinMode(event.config))
  const sessions = recordResult(replica, event, 'ok')
  return {
    patch: storeAndBuffer(replica, { state, sessions, ...changed }, delta, getOtherMembers(replica), event.config),
    effects: [reply(event, 'ok')],
  }
}

/** Replies without changing the CRDT state, and records the outcome so that a retry gets the same response. */
function replyUnchanged(
  replica: CrdtNodeState,
  event: Request,
  outcome: Outcome,
  reason: EngineEffect,
): CrdtHandlerResult {
  const disk = { ...replica.disk, sessions: recordResult(replica, event, outcome) }
  return { patch: { disk }, effects: [reply(event, outcome), reason] }
}

const recordResult = ({ disk }: CrdtNodeState, { message: { session, serial } }: Request, outcome: Outcome) => ({
  ...disk.sessions,
  [session]: { serial, outcome },
})

function handleDuplicate({ disk }: CrdtNodeState, event: Request): CrdtHandlerResult | undefined {
  const { session, serial } = event.message
  const last = disk.sessions[session]
  if (last === undefined || serial > last.serial) return undefined
  if (serial < last.serial) return {}
  return { effects: [reply(event, last.outcome)] }
}

/** The one counter slot that all replicas update if the `own-entry` rule is off. Normally each has its own. */
const SHARED_ENTRY = 'all'

function updateCounter(replica: CrdtNodeState, event: Request, side: PnCounterUpdate['side']): CrdtHandlerResult {
  const { from: client, message, config } = event
  const key = keyOf(event)
  const by = message.value ?? 1
  if (typeof by !== 'number' || !Number.isSafeInteger(by) || by < 0) return { effects: [reply(event, 'failed')] }
  const counter = counterOf(replica, event)
  const entry = config.rules['own-entry'] ? replica.disk.replicaId : SHARED_ENTRY
  const limits = { none: by, local: pnCounterValue(counter), share: getReplicaNetIncrements(counter, entry) }
  const available = limits[config.limit]
  if (side === 'minus' && by > available) {
    return replyUnchanged(replica, event, 'failed', note('refusedLimit', { client, asked: by, key, has: available }))
  }
  const delta = pnCounterDelta(counter, { side, entry, by, op: message.id }, getJoinMode(config))
  return applyDelta(replica, event, { ...emptyCrdtState, counters: { [key]: delta } })
}

function add(replica: CrdtNodeState, event: Request): CrdtHandlerResult {
  const { dot, dotCount } = nextDot(replica)
  const addition = orSetAddDelta(dot, valueOf(event), event.message.id)
  return applyDelta(replica, event, setDelta(event, addition), { dotCount })
}

const setDelta = (event: Request, set: OrSet) => ({ ...emptyCrdtState, sets: { [keyOf(event)]: set } })

function nextDot({ disk }: CrdtNodeState): { readonly dot: string; readonly dotCount: number } {
  const dotCount = disk.dotCount + 1
  return { dot: `${disk.replicaId}#${dotCount}`, dotCount }
}

function remove(replica: CrdtNodeState, event: Request): CrdtHandlerResult {
  const { from: client, wall, config } = event
  const element = valueOf(event)
  const set = setOf(replica, event)
  const removal = orSetRemoveDelta(set, (candidate) => isSameOrSetElement(candidate, element), wall)
  if (Object.keys(removal.removed).length === 0) {
    const values = { element: String(element), key: keyOf(event), client }
    return replyUnchanged(replica, event, 'ok', note('cannotRemove', values))
  }
  if (config.rules['tombstones']) return applyDelta(replica, event, setDelta(event, removal))
  const { state } = replica.disk
  const next = { ...state, sets: { ...state.sets, [keyOf(event)]: orSetRemoveWithoutTombstones(set, removal) } }
  return applyDelta(replica, event, emptyCrdtState, { state: next })
}

function write(replica: CrdtNodeState, event: Request): CrdtHandlerResult {
  const key = keyOf(event)
  const at = nextLwwTimestamp(replica.disk.state.registers[key], event.wall)
  const written = { value: valueOf(event), op: event.message.id, at, entry: replica.disk.replicaId }
  return applyDelta(replica, event, { ...emptyCrdtState, registers: { [key]: written } })
}

/** Writes to a multi-value register, which is an OR-Set: removes all observed values and adds the new one. */
function writeMultiValue(replica: CrdtNodeState, event: Request): CrdtHandlerResult {
  const { message, wall } = event
  const { dot, dotCount } = nextDot(replica)
  const removal = orSetRemoveDelta(siblingsOf(replica, event), () => true, wall)
  const written = joinOrSets(removal, orSetAddDelta(dot, valueOf(event), message.id))
  return applyDelta(replica, event, { ...emptyCrdtState, siblings: { [keyOf(event)]: written } }, { dotCount })
}

const siblingsOf = ({ disk }: CrdtNodeState, event: Request): OrSet => disk.state.siblings[keyOf(event)] ?? emptyOrSet

function readRegister(replica: CrdtNodeState, event: Request): Value {
  if (event.config.register === 'last-writer') return replica.disk.state.registers[keyOf(event)]?.value ?? null
  return readMultiValueRegister(siblingsOf(replica, event))
}

const getJoinMode = (config: CrdtConfig): CrdtCounterMergeMode => (config.rules['larger-wins'] ? 'larger' : 'sum')

function storeAndBuffer(
  replica: CrdtNodeState,
  changed: Partial<CrdtDisk>,
  delta: CrdtState,
  peers: readonly NodeId[],
  config: CrdtConfig,
): Pick<CrdtNodeState, 'disk' | 'deltaBuffers'> {
  const deltaBuffers = { ...replica.deltaBuffers }
  for (const id of peers) deltaBuffers[id] = bufferDelta(deltaBuffers[id], delta, config)
  return { disk: { ...replica.disk, ...changed }, deltaBuffers }
}

const bufferDelta = (
  buffer: CrdtDeltaBuffer = EMPTY_BUFFER,
  delta: CrdtState,
  config: CrdtConfig,
): CrdtDeltaBuffer => ({
  delta: buffer.isAcked ? delta : joinCrdtStates(buffer.delta, delta, getJoinMode(config)),
  seq: buffer.seq + 1,
  isAcked: false,
})

const EMPTY_BUFFER: CrdtDeltaBuffer = { delta: emptyCrdtState, seq: 0, isAcked: true }

const clearBuffer = ({ seq }: CrdtDeltaBuffer): CrdtDeltaBuffer => ({ ...EMPTY_BUFFER, seq })

/**
 * Drops expired tombstones from the state and the delta buffers, or returns `undefined` if there are none. Uses the
 * wall clock, so that all replicas drop a tombstone at about the same time.
 */
function expireTombstones(
  replica: CrdtNodeState,
  { wall, config }: CrdtEventOf<'gossipTimeout'>,
): Required<CrdtHandlerResult> | undefined {
  const retentionMs = config.tombstoneMs
  const cutoff = wall - msToMicros(retentionMs)
  const state = retentionMs === 0 ? replica.disk.state : pruneCrdtTombstones(replica.disk.state, cutoff)
  if (state === replica.disk.state) return undefined
  const buffers = Object.entries(replica.deltaBuffers).map(([id, buffer]) => [
    id,
    { ...buffer, delta: pruneCrdtTombstones(buffer.delta, cutoff) },
  ])
  const count = countCrdtTombstones(replica.disk.state) - countCrdtTombstones(state)
  return {
    patch: { disk: { ...replica.disk, state }, deltaBuffers: Object.fromEntries(buffers) },
    effects: [note('collected', { keptMs: retentionMs, count }, 'routine')],
  }
}

const HEADER_BYTES = 40
const BYTES_PER_ENTRY = 20

/** Assigns a replica id if the disk has none, and buffers the full state for every peer. */
export function startCrdtReplica(replica: CrdtNodeState, { mono, config }: CrdtEventOf<'start'>): CrdtHandlerResult {
  const { disk, self } = replica
  const peers = getOtherMembers(replica)
  // The `sum` merge is not idempotent, so the state must not be resent. Unsent deltas are lost in a crash.
  const delta = getJoinMode(config) === 'larger' ? disk.state : emptyCrdtState
  const deltaBuffers: Record<NodeId, CrdtDeltaBuffer> = {}
  for (const id of peers) deltaBuffers[id] = bufferDelta(undefined, delta, config)
  const timer = startTimer('gossip', 0, config.gossipMs)
  if (disk.replicaId !== '') return { patch: { incarnation: mono, deltaBuffers }, effects: [timer] }
  const isFirstBoot = mono === 0
  const replicaId = isFirstBoot || !config.rules['fresh-entry'] ? self : `${self}@${Math.round(microsToMs(mono))}`
  return {
    patch: { incarnation: mono, deltaBuffers, disk: { ...disk, replicaId } },
    effects: [timer, ...(replicaId === self ? [] : [note('newEntry', { entry: replicaId })])],
  }
}

export function sendCrdtGossip(replica: CrdtNodeState, event: CrdtEventOf<'gossipTimeout'>): CrdtHandlerResult {
  const { config, random } = event
  const { patch = {}, effects = [] } = expireTombstones(replica, event) ?? {}
  const targets = pickRandom(getOtherMembers(replica), config.fanout, random())
  const messages = targets.flatMap((id) => gossipTo({ ...replica, ...patch }, id, event))
  return {
    patch:
      config.rules['repeat-until-confirmed'] || sendsFullState(config)
        ? patch
        : { ...patch, deltaBuffers: clearSentBuffers(patch.deltaBuffers ?? replica.deltaBuffers, targets) },
    effects: [...effects, ...messages, startTimer('gossip', config.gossipMs)],
  }
}

/** Returns true if every gossip round sends the full state, which needs no acknowledgements. */
const sendsFullState = (config: CrdtConfig): boolean => config.gossip === 'state' && getJoinMode(config) === 'larger'

const clearSentBuffers = (buffers: CrdtNodeState['deltaBuffers'], targets: readonly NodeId[]) =>
  Object.fromEntries(
    Object.entries(buffers).map(([id, buffer]) => [id, targets.includes(id) ? clearBuffer(buffer) : buffer]),
  )

function pickRandom(ids: readonly NodeId[], count: number, random: number): readonly NodeId[] {
  if (count >= ids.length) return ids
  const ranks = new Map(ids.map((id) => [id, sampleUniform(random, id)]))
  return ids.toSorted((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0)).slice(0, count)
}

function gossipTo(
  replica: CrdtNodeState,
  id: NodeId,
  { config }: CrdtEventOf<'gossipTimeout'>,
): readonly EngineEffect[] {
  const { replicaId, state } = replica.disk
  if (sendsFullState(config)) return [sendMessage(id, { entry: replicaId, state })]
  const buffer = replica.deltaBuffers[id]
  if (!buffer || buffer.isAcked) return []
  const receipt = { life: replica.incarnation, upTo: buffer.seq }
  return [sendMessage(id, { entry: replicaId, state: buffer.delta, receipt })]
}

const sendMessage = (id: NodeId, payload: Omit<CrdtGossipMessage, 'type'>): EngineEffect =>
  send(id, { type: 'gossip', ...payload }, HEADER_BYTES + BYTES_PER_ENTRY * countCrdtStateEntries(payload.state))

/** Merges a peer's gossip, and buffers it for the other peers if it changed the local state. */
export function handleCrdtGossip(replica: CrdtNodeState, event: CrdtEventOf<'gossip'>): CrdtHandlerResult {
  const { from, message, config } = event
  const mode = getJoinMode(config)
  const local = replica.disk.state
  const state = joinCrdtStates(local, message.state, mode)
  const tracked = trackPeer(replica, event)
  const updated = { ...replica, ...tracked.patch }
  // The `sum` merge is not idempotent, so each update must come only from the replica that made it.
  const shouldForward = mode === 'larger' && config.rules['repeat-until-confirmed']
  const peers = shouldForward ? getOtherMembers(replica).filter((id) => id !== from) : []
  const merged = state === local ? {} : storeAndBuffer(updated, { state }, message.state, peers, config)
  return {
    patch: { ...tracked.patch, ...merged },
    effects: [
      ...(message.receipt ? [send(from, { type: 'gossipAck', receipt: message.receipt })] : []),
      ...tracked.effects,
      ...getMergeNotes(local, state, event),
    ],
  }
}

/** Records a peer's replica id. A new id means that the peer lost its disk, so it gets the full state again. */
function trackPeer(
  { peerReplicaIds, deltaBuffers, disk }: CrdtNodeState,
  { from, message: { entry }, config }: CrdtEventOf<'gossip'>,
): Required<CrdtHandlerResult> {
  const before = peerReplicaIds[from]
  if (before === entry) return { patch: {}, effects: [] }
  const patch = { peerReplicaIds: { ...peerReplicaIds, [from]: entry } }
  if (getJoinMode(config) === 'sum' || (before === undefined && !deltaBuffers[from]?.isAcked))
    return { patch, effects: [] }
  return {
    patch: { ...patch, deltaBuffers: { ...deltaBuffers, [from]: bufferDelta(deltaBuffers[from], disk.state, config) } },
    effects: before === undefined ? [] : [note('tellsAll', { from, entry })],
  }
}

function getMergeNotes(
  local: CrdtState,
  state: CrdtState,
  { from, message, config }: CrdtEventOf<'gossip'>,
): EngineEffect[] {
  const losses = config.rules['own-entry'] ? [] : getLostUpdateNotes(local, state, message.state, from)
  const [before, after] = [formatState(local), formatState(state)]
  return losses.length > 0 || before === after ? losses : [note('merged', { from, before, after })]
}

/** Explains to the user which counters lost increments in a merge because two replicas shared a slot. */
function getLostUpdateNotes(local: CrdtState, state: CrdtState, remote: CrdtState, from: NodeId): EngineEffect[] {
  return Object.entries(remote.counters).flatMap(([key, counter]) => {
    const own = local.counters[key] ?? emptyPnCounter
    const surviving = new Set(listPnCounterOps(state.counters[key] ?? emptyPnCounter).map(({ op }) => op))
    if ([...listPnCounterOps(own), ...listPnCounterOps(counter)].every(({ op }) => surviving.has(op))) return []
    return [note('overruled', { from, key, own: pnCounterValue(own), theirs: pnCounterValue(counter) }, 'surprising')]
  })
}

const formatState = (state: CrdtState): string =>
  readCrdtValues(state)
    .map(([key, value]) => `${key} = ${formatCrdtValue(value)}`)
    .join(', ') || 'nothing'

export function handleCrdtGossipAck(
  { incarnation, deltaBuffers }: CrdtNodeState,
  { from, message: { receipt } }: CrdtEventOf<'gossipAck'>,
): CrdtHandlerResult {
  const buffer = deltaBuffers[from]
  if (!buffer || receipt.life !== incarnation || receipt.upTo !== buffer.seq) return {}
  return { patch: { deltaBuffers: { ...deltaBuffers, [from]: clearBuffer(buffer) } } }
}
