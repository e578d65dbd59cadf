import { msToMicros, microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { chainReplication } from './definitions.ts'
import type { Config, Decision, Event, Lineup, Node, On, Update } from './definitions.ts'

const { note, send, startTimer } = chainReplication

// ---------------------------------------------------------------- the chain (§3)

const placeOf = ({ self, disk }: Node): number => disk.lineup.chain.indexOf(self)
const predecessorOf = (node: Node): NodeId | undefined => node.disk.lineup.chain[placeOf(node) - 1]
const successorOf = (node: Node): NodeId | undefined =>
  isOutside(node) ? undefined : node.disk.lineup.chain[placeOf(node) + 1]
/** It may not have all that its predecessor has. */
const hasNewSuccessor = (node: Node): boolean =>
  successorOf(node) !== undefined && placeOf(node) + 1 >= node.disk.lineup.full

export const isMaster = ({ self, members }: Node): boolean => members[0] === self
export const isOutside = (node: Node): boolean => placeOf(node) < 0
export const isHead = ({ self, disk }: Node): boolean => disk.lineup.chain[0] === self
export const isTail = ({ self, disk }: Node): boolean => disk.lineup.chain.at(-1) === self
export const isAlone = (node: Node): boolean => isHead(node) && isTail(node)

const lastOf = (updates: readonly Update[]): number => updates.at(-1)?.index ?? 0
const since = (index: number, updates: readonly Update[]): readonly Update[] =>
  updates.filter((update) => update.index > index)

// ---------------------------------------------------------------- clients (§3: Query Processing, Update Processing)

/** Updates are for the head, queries for the tail. */
export const isUpdate = (_node: Node, { message }: On<'request'>): boolean => message.op === 'write'

export function redirect(node: Node, event: On<'request'>): Decision {
  const { chain } = node.disk.lineup
  const leader = isUpdate(node, event) ? chain[0] : chain.at(-1)
  const { id } = event.message
  return { effects: [send(event.from, { type: 'redirect', id, ...(leader !== undefined && { leader }) })] }
}

export function answerQuery(node: Node, { from, message, mono, config }: On<'request'>): Decision {
  const { id, key } = message
  if (!mayAnswer(node, mono, config)) {
    return {
      effects: [
        send(from, { type: 'redirect', id }),
        note(node.disk.isCurrent ? 'leaseOver' : 'joinsStill', { client: from }),
      ],
    }
  }
  const value = node.disk.hist.findLast((update) => update.key === key)?.value ?? null
  return {
    patch: { queries: node.queries + 1 },
    effects: [send(from, { type: 'response', id, outcome: 'ok', value })],
  }
}

const mayAnswer = ({ disk, leaseUntil }: Node, mono: Micros, { rules }: Config): boolean =>
  disk.isCurrent && (!rules['tail-has-lease'] || mono < leaseUntil)

/** The head gives each update its place in the history. A client may ask for the same one twice. */
export function beginUpdate(node: Node, event: On<'request'>): Decision {
  const { from, message, config } = event
  const { id, key = '', value = null } = message
  const { hist, stored } = node.disk
  const known = hist.find((update) => update.id === id)
  if (known === undefined) return propagate(node, [{ index: lastOf(hist) + 1, id, key, value, client: from }], event)
  if (known.index <= stored) return { effects: [send(from, { type: 'response', id, outcome: 'ok' })] }
  return config.repairedBy === 'client' ? { effects: forward(node, node.sent) } : {}
}

// ---------------------------------------------------------------- down the chain, and back (§3; §3.1: Sent)

/** Hist ⊕ r. The tail answers the client; all others forward r, and remember in Sent that they have. */
function propagate(node: Node, updates: readonly Update[], event: Event): Decision {
  const disk = { ...node.disk, hist: [...node.disk.hist, ...updates] }
  if (successorOf(node) === undefined) return generateReplies({ ...node, disk }, event)
  return {
    patch: { disk, sent: [...node.sent, ...updates] },
    effects: updates.length === 0 ? [] : forward(node, updates, lastOf(node.sent)),
  }
}

function forward(node: Node, updates: readonly Update[], after = 0): readonly EngineEffect[] {
  const successor = successorOf(node)
  const { lineup, stored, isCurrent } = node.disk
  if (successor === undefined || !isCurrent) return []
  return [send(successor, { type: 'append', epoch: lineup.epoch, after, updates, stored })]
}

const acknowledge = (node: Node, index: number): readonly EngineEffect[] => {
  const predecessor = predecessorOf(node)
  if (predecessor === undefined) return []
  return [send(predecessor, { type: 'stored', epoch: node.disk.lineup.epoch, index })]
}

/** Reply Generation: what the tail has processed is done, as soon as it may say so. */
function generateReplies(node: Node, { mono, config }: Event): Decision {
  const { disk } = node
  const done = since(disk.stored, disk.hist)
  if (done.length === 0 || !mayAnswer(node, mono, config)) return { patch: { disk }, effects: [] }
  const stored = lastOf(done)
  return {
    patch: { disk: { ...disk, stored } },
    effects: [
      ...done.map(({ id, client }) => send(client, { type: 'response', id, outcome: 'ok' })),
      ...acknowledge(node, stored),
    ],
  }
}

/** The paper's links lose nothing and keep the order. Here what comes before its turn must come again. */
export function takeAppend(node: Node, event: On<'append'>): Decision {
  const { from, message } = event
  const { lineup, hist, stored, isCurrent } = node.disk
  const last = lastOf(hist)
  const isMine = from === predecessorOf(node) && message.epoch === lineup.epoch
  if (!isMine || message.after > last) return {}
  const fresh = since(last, message.updates)
  if (fresh.length === 0 && isCurrent) return { effects: hearAgain(node, event) }
  if (isCurrent) return propagate(node, fresh, event)
  // It joins: of what it is told, its predecessor knows how much was confirmed long ago.
  const joined = {
    ...node,
    disk: { ...node.disk, isCurrent: true, stored: Math.max(stored, message.stored) },
  }
  const { patch, effects = [] } = propagate(joined, fresh, event)
  return { patch: patch ?? {}, effects: [...effects, ...acknowledge(joined, joined.disk.stored)] }
}

/** Its word that the tail has it was lost on the way back, or, where clients see to repairs, what it had passed on. */
const hearAgain = (node: Node, { message, config }: On<'append'>): readonly EngineEffect[] => {
  const { stored } = node.disk
  if (lastOf(message.updates) <= stored) return acknowledge(node, stored)
  return config.repairedBy === 'client' ? forward(node, node.sent) : []
}

export function takeStored(node: Node, { from, message }: On<'stored'>): Decision {
  const { disk, sent } = node
  const { epoch, index } = message
  if (from !== successorOf(node) || epoch !== disk.lineup.epoch) return {}
  const isNews = index > disk.stored
  return {
    patch: { sent: since(index, sent), ...(isNews && { disk: { ...disk, stored: index } }) },
    effects: isNews ? acknowledge(node, index) : [],
  }
}

/** Whoever joins is helped by its neighbour in any case. */
export function resend(node: Node, { config }: On<'resendTimeout'>): Decision {
  const isDue = hasNewSuccessor(node) || (config.repairedBy === 'neighbour' && node.sent.length > 0)
  return { effects: [...(isDue ? forward(node, node.sent) : []), startTimer('resend', config.resendMs)] }
}

// ---------------------------------------------------------------- a new place in the chain (§3.1: Coping with Server Failures)

const beat = ({ members, self, disk }: Node, mono: Micros): EngineEffect =>
  send(members[0] ?? self, {
    type: 'beat',
    askedAt: mono,
    epoch: disk.lineup.epoch,
    isCurrent: disk.isCurrent,
  })

export const showLife = (node: Node, { mono, config }: Event): Decision => ({
  effects: [beat(node, mono), startTimer('beat', config.beatMs)],
})

/** After a crash Sent is gone, and Hist tells what was in it. */
export function begin(node: Node, event: On<'start'>): Decision {
  const { hist, stored } = node.disk
  return {
    patch: { sent: hasNewSuccessor(node) ? hist : since(stored, hist) },
    effects: [
      beat(node, event.mono),
      startTimer('beat', event.config.beatMs),
      startTimer('resend', event.config.resendMs),
    ],
  }
}

/** The master's word: who is before it and after it now, and whether it may answer as the tail. */
export function takeLineup(node: Node, event: On<'lineup'>): Decision {
  const { epoch, chain, full, askedAt, isLeased } = event.message
  const { disk } = node
  const lineup: Lineup = { epoch, chain, full }
  const place = chain.indexOf(node.self)
  if (epoch < disk.lineup.epoch) return {}
  if (place < 0) return leave(node, lineup)
  const isNew = epoch > disk.lineup.epoch
  const isNews = isNew || full > disk.lineup.full
  const until = isLeased ? askedAt + msToMicros(event.config.leaseMs) : 0
  const next: Node = {
    ...node,
    disk: isNews ? { ...disk, lineup, isCurrent: disk.isCurrent || place < full } : disk,
    // Whoever is no longer the tail gives its lease back.
    leaseUntil: place === chain.length - 1 ? Math.max(node.leaseUntil, until) : 0,
  }
  const { patch, effects = [] } = isTail(next) ? beTail(next, event) : isNew ? relink(node, next, event) : {}
  return {
    patch: { disk: next.disk, leaseUntil: next.leaseUntil, ...patch },
    effects: isNew ? [beat(next, event.mono), ...effects] : effects,
  }
}

/** Failure of the Tail: what its successor had not confirmed, the new tail confirms itself. */
function beTail(node: Node, event: Event): Decision {
  const { patch, effects = [] } = generateReplies(node, event)
  return { patch: { ...patch, sent: [] }, effects }
}

/** Failure of Other Servers: Sent goes to the new successor, before anything else does. */
function relink(before: Node, node: Node, { config }: Event): Decision {
  const { disk, sent } = node
  const successor = successorOf(node) ?? ''
  if (hasNewSuccessor(node)) {
    return {
      patch: { sent: disk.hist },
      effects: [note('copies', { successor }), ...forward(node, disk.hist)],
    }
  }
  if (successor === successorOf(before) || sent.length === 0) return {}
  const updates = sent.map(({ key, value }) => `${key} = ${String(value)}`).join(', ')
  if (!config.rules['resend-after-repair']) {
    return { patch: { sent: [] }, effects: [note('sendsNothing', { successor, updates })] }
  }
  if (config.repairedBy === 'client') return {}
  return { effects: [note('sendsAgain', { successor, updates }), ...forward(node, sent)] }
}

/** What it has may have been overtaken: it joins as one that has nothing. */
function leave({ disk }: Node, lineup: Lineup): Decision {
  if (lineup.epoch === disk.lineup.epoch && !disk.isCurrent) return {}
  return {
    patch: { disk: { ...disk, lineup, hist: [], stored: 0, isCurrent: false }, sent: [], leaseUntil: 0 },
    effects: disk.isCurrent ? [note('leaves')] : [],
  }
}

// ---------------------------------------------------------------- the master (§3.1)

/** It does not know when it last granted the lease: it may have been just now. */
export const beginToWatch = ({ disk }: Node, { mono, config }: On<'start'>): Decision => ({
  patch: { heardAt: Object.fromEntries(disk.lineup.chain.map((id) => [id, mono])), grantedAt: mono },
  effects: [startTimer('silence', config.beatMs)],
})

/** Each sign of life is answered with the chain as it is, and the tail's with a lease. */
export function hear(node: Node, event: On<'beat'>): Decision {
  const { from, message, mono, config } = event
  const { lineup, holder } = node.disk
  const heardAt = { ...node.heardAt, [from]: mono }
  if (message.epoch !== lineup.epoch) return { patch: { heardAt }, effects: [tell(from, lineup, message.askedAt)] }
  const place = lineup.chain.indexOf(from)
  if (place < 0 && !message.isCurrent) return admit({ ...node, heardAt }, from)
  const full = message.isCurrent && place === lineup.full ? place + 1 : lineup.full
  const isLast = place === lineup.chain.length - 1 && message.isCurrent
  const isLeased = isLast && (holder === from || isOver(node, mono, config))
  // Whoever knows that it is no longer the tail has given its lease back.
  const next = isLeased ? from : holder === from ? null : holder
  const isNews = full !== lineup.full || next !== holder
  return {
    patch: {
      heardAt,
      ...(isLeased && { grantedAt: mono }),
      ...(isNews && { disk: { ...node.disk, lineup: { ...lineup, full }, holder: next } }),
    },
    effects: [tell(from, { ...lineup, full }, message.askedAt, isLeased)],
  }
}

const tell = (to: NodeId, lineup: Lineup, askedAt: Micros, isLeased = false): EngineEffect =>
  send(to, { type: 'lineup', ...lineup, askedAt, isLeased })

/** The master counts from the grant, and longer than the lease lasts. */
function isOver({ disk, grantedAt }: Node, mono: Micros, { rules, leaseMs, clockMarginPct }: Config): boolean {
  if (disk.holder === null || !rules['tail-has-lease']) return true
  return mono >= grantedAt + Math.ceil((msToMicros(leaseMs) * (100 + clockMarginPct)) / 100)
}

/** Extending a Chain. Simpler than the paper's way: the old tail is none at once, so queries wait until the new one knows all. */
function admit(node: Node, peer: NodeId): Decision {
  const { epoch, chain, full } = node.disk.lineup
  return reconfigure(node, { epoch: epoch + 1, chain: [...chain, peer], full: Math.max(1, full) }, [
    note('admits', { peer }),
  ])
}

const reconfigure = (node: Node, lineup: Lineup, told: readonly EngineEffect[]): Decision => ({
  patch: { heardAt: node.heardAt, disk: { ...node.disk, lineup } },
  effects: [...told, ...lineup.chain.map((id) => tell(id, lineup, 0))],
})

/** The silent are taken out, unless nobody would be left who has everything. */
export function missSigns(node: Node, { mono, config }: On<'silenceTimeout'>): Decision {
  const { epoch, chain, full } = node.disk.lineup
  const again = startTimer('silence', config.beatMs)
  const silentFor = (id: NodeId): Micros => mono - (node.heardAt[id] ?? mono)
  const isHeard = (id: NodeId): boolean => silentFor(id) < msToMicros(config.timeoutMs)
  const lineup: Lineup = {
    epoch: epoch + 1,
    chain: chain.filter(isHeard),
    full: chain.slice(0, full).filter(isHeard).length,
  }
  if (lineup.chain.length === chain.length || lineup.full === 0) return { effects: [again] }
  const told = chain
    .filter((id) => !isHeard(id))
    .map((peer) => note('removes', { peer, silentMs: Math.round(microsToMs(silentFor(peer))) }))
  const { patch = {}, effects = [] } = reconfigure(node, lineup, told)
  return { patch, effects: [...effects, again] }
}
