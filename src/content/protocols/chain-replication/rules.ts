import { msToMicros, microsToMs, type EngineEffect, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import { chainReplicationSpec, formatChainUpdate } from './definitions.ts'
import type {
  ChainConfig,
  ChainHandlerResult,
  ChainInputEvent,
  ChainMembership,
  ChainNodeState,
  ChainEventOf,
  ChainUpdate,
} from './definitions.ts'

const { note, send, startTimer } = chainReplicationSpec

const chainPosition = ({ self, disk }: ChainNodeState): number => disk.membership.chain.indexOf(self)
const predecessorOf = (node: ChainNodeState): NodeId | undefined => node.disk.membership.chain[chainPosition(node) - 1]
const successorOf = (node: ChainNodeState): NodeId | undefined =>
  isOutsideChain(node) ? undefined : node.disk.membership.chain[chainPosition(node) + 1]
/** Returns true if the successor is still joining, and so may lack updates that this server has. */
const isSuccessorJoining = (node: ChainNodeState): boolean =>
  successorOf(node) !== undefined && chainPosition(node) + 1 >= node.disk.membership.full

export const isChainMaster = ({ self, members }: ChainNodeState): boolean => members[0] === self
export const isOutsideChain = (node: ChainNodeState): boolean => chainPosition(node) < 0
export const isChainHead = ({ self, disk }: ChainNodeState): boolean => disk.membership.chain[0] === self
export const isChainTail = ({ self, disk }: ChainNodeState): boolean => disk.membership.chain.at(-1) === self
export const isHeadAndTail = (node: ChainNodeState): boolean => isChainHead(node) && isChainTail(node)

const lastIndex = (updates: readonly ChainUpdate[]): number => updates.at(-1)?.index ?? 0
const updatesAfter = (index: number, updates: readonly ChainUpdate[]): readonly ChainUpdate[] =>
  updates.filter((update) => update.index > index)

export const isUpdateRequest = (_node: ChainNodeState, { message }: ChainEventOf<'request'>): boolean =>
  message.op === 'write'

export function redirectToHeadOrTail(node: ChainNodeState, event: ChainEventOf<'request'>): ChainHandlerResult {
  const { chain } = node.disk.membership
  const leader = isUpdateRequest(node, event) ? chain[0] : chain.at(-1)
  const { id } = event.message
  return { effects: [send(event.from, { type: 'redirect', id, ...(leader !== undefined && { leader }) })] }
}

export function handleTailQuery(
  node: ChainNodeState,
  { from, message, mono, config }: ChainEventOf<'request'>,
): ChainHandlerResult {
  const { id, key } = message
  if (!canReply(node, mono, config)) {
    return {
      effects: [
        send(from, { type: 'redirect', id }),
        note(node.disk.isCurrent ? 'leaseOver' : 'joinsStill', { client: from }),
      ],
    }
  }
  const value = node.disk.hist.findLast((update) => update.key === key)?.value ?? null
  return {
    patch: { queryCount: node.queryCount + 1 },
    effects: [send(from, { type: 'response', id, outcome: 'ok', value })],
  }
}

const canReply = ({ disk, leaseUntil }: ChainNodeState, mono: Micros, { rules }: ChainConfig): boolean =>
  disk.isCurrent && (!rules['tail-has-lease'] || mono < leaseUntil)

/** Numbers a client's write at the head of the chain and passes it on (§3). A retry keeps its first number. */
export function handleHeadUpdate(node: ChainNodeState, event: ChainEventOf<'request'>): ChainHandlerResult {
  const { from, message, config } = event
  const { id, key = '', value = null } = message
  const { hist, ackedIndex } = node.disk
  const existing = hist.find((update) => update.id === id)
  if (existing === undefined)
    return propagate(node, [{ index: lastIndex(hist) + 1, id, key, value, client: from }], event)
  if (existing.index <= ackedIndex) return { effects: [send(from, { type: 'response', id, outcome: 'ok' })] }
  return config.repairedBy === 'client' ? { effects: forward(node, node.sent) } : {}
}

/** Stores `updates` and forwards them down the chain. The tail replies to the clients instead (§3). */
function propagate(node: ChainNodeState, updates: readonly ChainUpdate[], event: ChainInputEvent): ChainHandlerResult {
  const disk = { ...node.disk, hist: [...node.disk.hist, ...updates] }
  if (successorOf(node) === undefined) return generateReplies({ ...node, disk }, event)
  return {
    patch: { disk, sent: [...node.sent, ...updates] },
    effects: updates.length === 0 ? [] : forward(node, updates, lastIndex(node.sent)),
  }
}

function forward(node: ChainNodeState, updates: readonly ChainUpdate[], after = 0): readonly EngineEffect[] {
  const successor = successorOf(node)
  const { membership, ackedIndex, isCurrent } = node.disk
  if (successor === undefined || !isCurrent) return []
  return [send(successor, { type: 'append', epoch: membership.epoch, after, updates, stored: ackedIndex })]
}

const acknowledge = (node: ChainNodeState, index: number): readonly EngineEffect[] => {
  const predecessor = predecessorOf(node)
  if (predecessor === undefined) return []
  return [send(predecessor, { type: 'stored', epoch: node.disk.membership.epoch, index })]
}

/** Acknowledges the tail's new updates to their clients, if the tail is up to date and holds its lease (§3). */
function generateReplies(node: ChainNodeState, { mono, config }: ChainInputEvent): ChainHandlerResult {
  const { disk } = node
  const unacked = updatesAfter(disk.ackedIndex, disk.hist)
  if (unacked.length === 0 || !canReply(node, mono, config)) return { patch: { disk }, effects: [] }
  const ackedIndex = lastIndex(unacked)
  return {
    patch: { disk: { ...disk, ackedIndex } },
    effects: [
      ...unacked.map(({ id, client }) => send(client, { type: 'response', id, outcome: 'ok' })),
      ...acknowledge(node, ackedIndex),
    ],
  }
}

/** Applies updates from the predecessor. Drops any that would leave a gap, because links can reorder messages. */
export function applyPredecessorUpdates(node: ChainNodeState, event: ChainEventOf<'append'>): ChainHandlerResult {
  const { from, message } = event
  const { membership, hist, ackedIndex, isCurrent } = node.disk
  const last = lastIndex(hist)
  const isFromPredecessor = from === predecessorOf(node) && message.epoch === membership.epoch
  if (!isFromPredecessor || message.after > last) return {}
  const newUpdates = updatesAfter(last, message.updates)
  if (newUpdates.length === 0 && isCurrent) return { effects: handleDuplicate(node, event) }
  if (isCurrent) return propagate(node, newUpdates, event)
  // State transfer to a joining server: adopt the predecessor's acknowledged index.
  const joined = {
    ...node,
    disk: { ...node.disk, isCurrent: true, ackedIndex: Math.max(ackedIndex, message.stored) },
  }
  const { patch, effects = [] } = propagate(joined, newUpdates, event)
  return { patch: patch ?? {}, effects: [...effects, ...acknowledge(joined, joined.disk.ackedIndex)] }
}

/** Handles duplicate updates: resends their ack if there is one, or else forwards them if clients do the repair. */
const handleDuplicate = (
  node: ChainNodeState,
  { message, config }: ChainEventOf<'append'>,
): readonly EngineEffect[] => {
  const { ackedIndex } = node.disk
  if (lastIndex(message.updates) <= ackedIndex) return acknowledge(node, ackedIndex)
  return config.repairedBy === 'client' ? forward(node, node.sent) : []
}

export function handleChainUpdateAck(
  node: ChainNodeState,
  { from, message }: ChainEventOf<'stored'>,
): ChainHandlerResult {
  const { disk, sent } = node
  const { epoch, index } = message
  if (from !== successorOf(node) || epoch !== disk.membership.epoch) return {}
  const isNewAck = index > disk.ackedIndex
  return {
    patch: { sent: updatesAfter(index, sent), ...(isNewAck && { disk: { ...disk, ackedIndex: index } }) },
    effects: isNewAck ? acknowledge(node, index) : [],
  }
}

/** Resends unacknowledged updates to the next server, if it is joining or if servers repair lost updates. */
export function resendChainUpdates(
  node: ChainNodeState,
  { config }: ChainEventOf<'resendTimeout'>,
): ChainHandlerResult {
  const isDue = isSuccessorJoining(node) || (config.repairedBy === 'neighbour' && node.sent.length > 0)
  return { effects: [...(isDue ? forward(node, node.sent) : []), startTimer('resend', config.resendMs)] }
}

const heartbeatToMaster = ({ members, self, disk }: ChainNodeState, mono: Micros): EngineEffect =>
  send(members[0] ?? self, {
    type: 'beat',
    askedAt: mono,
    epoch: disk.membership.epoch,
    isCurrent: disk.isCurrent,
  })

export const sendHeartbeatToMaster = (node: ChainNodeState, { mono, config }: ChainInputEvent) => ({
  effects: [heartbeatToMaster(node, mono), startTimer('beat', config.beatMs)],
})

/** Starts a server's timers and rebuilds its list of unacknowledged updates from disk. */
export function startChainServer(node: ChainNodeState, event: ChainEventOf<'start'>): ChainHandlerResult {
  const { hist, ackedIndex } = node.disk
  const { effects } = sendHeartbeatToMaster(node, event)
  return {
    patch: { sent: isSuccessorJoining(node) ? hist : updatesAfter(ackedIndex, hist) },
    effects: [...effects, startTimer('resend', event.config.resendMs)],
  }
}

/** Applies the master's chain configuration, which determines this server's neighbours and the tail's lease. */
export function adoptChainMembership(node: ChainNodeState, event: ChainEventOf<'lineup'>): ChainHandlerResult {
  const { epoch, chain, full, askedAt, isLeased } = event.message
  const { disk } = node
  const membership: ChainMembership = { epoch, chain, full }
  const position = chain.indexOf(node.self)
  if (epoch < disk.membership.epoch) return {}
  if (position < 0) return leaveChain(node, membership)
  const isNewEpoch = epoch > disk.membership.epoch
  const hasChanged = isNewEpoch || full > disk.membership.full
  const until = isLeased ? askedAt + msToMicros(event.config.leaseMs) : 0
  const next: ChainNodeState = {
    ...node,
    disk: hasChanged ? { ...disk, membership, isCurrent: disk.isCurrent || position < full } : disk,
    // A server that is no longer the tail gives up its lease.
    leaseUntil: position === chain.length - 1 ? Math.max(node.leaseUntil, until) : 0,
  }
  const { patch, effects = [] } = isChainTail(next)
    ? becomeTail(next, event)
    : isNewEpoch
      ? handleNewSuccessor(node, next, event)
      : {}
  return {
    patch: { disk: next.disk, leaseUntil: next.leaseUntil, ...patch },
    effects: isNewEpoch ? [heartbeatToMaster(next, event.mono), ...effects] : effects,
  }
}

/** Failure of the Tail (§3.1): the new tail acknowledges the updates that the old tail had not acknowledged. */
function becomeTail(node: ChainNodeState, event: ChainInputEvent): ChainHandlerResult {
  const { patch, effects = [] } = generateReplies(node, event)
  return { patch: { ...patch, sent: [] }, effects }
}

/** Failure of Other Servers (§3.1): resends the unacknowledged updates to the new successor before any later update. */
function handleNewSuccessor(
  before: ChainNodeState,
  node: ChainNodeState,
  { config }: ChainInputEvent,
): ChainHandlerResult {
  const { disk, sent } = node
  const successor = successorOf(node) ?? ''
  if (isSuccessorJoining(node)) {
    return {
      patch: { sent: disk.hist },
      effects: [note('copies', { successor }), ...forward(node, disk.hist)],
    }
  }
  if (successor === successorOf(before) || sent.length === 0) return {}
  const updates = sent.map(formatChainUpdate).join(', ')
  if (!config.rules['resend-after-repair']) {
    return { patch: { sent: [] }, effects: [note('sendsNothing', { successor, updates })] }
  }
  if (config.repairedBy === 'client') return {}
  return { effects: [note('sendsAgain', { successor, updates }), ...forward(node, sent)] }
}

/** Discards the state of a server that was removed from the chain. The state may be stale, so it rejoins empty. */
function leaveChain({ disk }: ChainNodeState, membership: ChainMembership): ChainHandlerResult {
  if (membership.epoch === disk.membership.epoch && !disk.isCurrent) return {}
  return {
    patch: { disk: { ...disk, membership, hist: [], ackedIndex: 0, isCurrent: false }, sent: [], leaseUntil: 0 },
    effects: disk.isCurrent ? [note('leaves')] : [],
  }
}

/** Starts the master's failure detector. To be safe after a crash, assumes that it just granted a lease. */
export const startChainMaster = (
  { disk }: ChainNodeState,
  { mono, config }: ChainEventOf<'start'>,
): ChainHandlerResult => ({
  patch: { lastSeenAt: Object.fromEntries(disk.membership.chain.map((id) => [id, mono])), grantedAt: mono },
  effects: [startTimer('silence', config.beatMs)],
})

/** Replies to a heartbeat with the current chain configuration, and grants or renews the lease of the tail. */
export function answerChainHeartbeat(node: ChainNodeState, event: ChainEventOf<'beat'>): ChainHandlerResult {
  const { from, message, mono, config } = event
  const { membership, leaseHolder } = node.disk
  const lastSeenAt = { ...node.lastSeenAt, [from]: mono }
  if (message.epoch !== membership.epoch)
    return { patch: { lastSeenAt }, effects: [sendMembership(from, membership, message.askedAt)] }
  const position = membership.chain.indexOf(from)
  if (position < 0 && !message.isCurrent) return extendChain({ ...node, lastSeenAt }, from)
  const full = message.isCurrent && position === membership.full ? position + 1 : membership.full
  const isLast = position === membership.chain.length - 1 && message.isCurrent
  const isLeased = isLast && (leaseHolder === from || isLeaseExpired(node, mono, config))
  // A holder that knows it is no longer the tail has given up its lease.
  const nextHolder = isLeased ? from : leaseHolder === from ? null : leaseHolder
  const hasChanged = full !== membership.full || nextHolder !== leaseHolder
  return {
    patch: {
      lastSeenAt,
      ...(isLeased && { grantedAt: mono }),
      ...(hasChanged && { disk: { ...node.disk, membership: { ...membership, full }, leaseHolder: nextHolder } }),
    },
    effects: [sendMembership(from, { ...membership, full }, message.askedAt, isLeased)],
  }
}

const sendMembership = (to: NodeId, membership: ChainMembership, askedAt: Micros, isLeased = false): EngineEffect =>
  send(to, { type: 'lineup', ...membership, askedAt, isLeased })

/** Returns true if the last lease that the master granted has expired, with a margin for clock drift. */
function isLeaseExpired(
  { disk, grantedAt }: ChainNodeState,
  mono: Micros,
  { rules, leaseMs, clockMarginPct }: ChainConfig,
): boolean {
  if (disk.leaseHolder === null || !rules['tail-has-lease']) return true
  return mono >= grantedAt + Math.ceil((msToMicros(leaseMs) * (100 + clockMarginPct)) / 100)
}

/**
 * Extending a Chain (§3.1): appends `peer` as the new tail. Unlike in the paper, the old tail stops serving at once, so
 * queries are unavailable until the state transfer completes.
 */
function extendChain(node: ChainNodeState, peer: NodeId): ChainHandlerResult {
  const { epoch, chain, full } = node.disk.membership
  return reconfigure(node, { epoch: epoch + 1, chain: [...chain, peer], full: Math.max(1, full) }, [
    note('admits', { peer }),
  ])
}

const reconfigure = (
  node: ChainNodeState,
  membership: ChainMembership,
  notes: readonly EngineEffect[],
): ChainHandlerResult => ({
  patch: { lastSeenAt: node.lastSeenAt, disk: { ...node.disk, membership } },
  effects: [...notes, ...membership.chain.map((id) => sendMembership(id, membership, 0))],
})

/** Removes servers whose heartbeats timed out, unless no up-to-date server would remain. */
export function removeFailedChainServers(
  node: ChainNodeState,
  { mono, config }: ChainEventOf<'silenceTimeout'>,
): ChainHandlerResult {
  const { epoch, chain, full } = node.disk.membership
  const timer = startTimer('silence', config.beatMs)
  const getSilence = (id: NodeId): Micros => mono - (node.lastSeenAt[id] ?? mono)
  const isAlive = (id: NodeId): boolean => getSilence(id) < msToMicros(config.timeoutMs)
  const membership: ChainMembership = {
    epoch: epoch + 1,
    chain: chain.filter(isAlive),
    full: chain.slice(0, full).filter(isAlive).length,
  }
  if (membership.chain.length === chain.length || membership.full === 0) return { effects: [timer] }
  const notes = chain
    .filter((id) => !isAlive(id))
    .map((peer) => note('removes', { peer, silentMs: Math.round(microsToMs(getSilence(peer))) }))
  const { patch = {}, effects = [] } = reconfigure(node, membership, notes)
  return { patch, effects: [...effects, timer] }
}
