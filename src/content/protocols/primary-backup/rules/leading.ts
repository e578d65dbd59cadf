import { chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../../core/engine/protocol.ts'
import { highestReachedByMajority } from '../../../../core/protocol-kit/quorum.ts'
import { commonLength, epochAt } from '../log.ts'
import { primaryBackup } from '../definitions.ts'
import type { Config, Decision, Event, Office, On, Peer, Server, ShipAck, Waiting } from '../definitions.ts'
import { awaitPrimary } from './following.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = primaryBackup

/** A server in office. */
export interface Primary extends Server {
  readonly office: Office
}

export const holdsOffice = (server: Server): server is Primary => server.office !== null

// ---------------------------------------------------------------- shipping

/** How a primary brings its log to the backups. What is not shipped yet is a send queue, and dies with the primary. */

/** A rule's result on the way: the office changes, and effects gather. */
export interface Shipped {
  readonly office: Office
  readonly effects: readonly EngineEffect[]
}

/** More wait for the next shipment. */
const MOST_ENTRIES = 100
const BYTES = 200
const BYTES_PER_ENTRY = 50

/** Batches are for those who do not wait: while an acknowledgement depends on a backup, every write is shipped at once. */
export const shipsAtOnce = ({ ack, shipEveryMs }: Config): boolean => ack !== 'async' || shipEveryMs === 0

export function shipBatch(server: Server, { config }: On<'shipTimeout'>): Decision {
  if (!holdsOffice(server)) return {}
  const { office, effects } = shipToAll(server, config)
  if (shipsAtOnce(config)) return { patch: { office: { ...office, batching: false } }, effects }
  return { patch: { office }, effects: [...effects, startTimer('ship', config.shipEveryMs)] }
}

/** Ships to every backup what it has not been sent. A shipment to all of them is a sign of life too. */
export function shipToAll(primary: Primary, config: Config): Shipped {
  const backups = Object.keys(primary.office.peers)
  const behind = backups.filter((id) => isBehind(primary, id))
  const everybody = behind.length > 0 && behind.length === backups.length
  const start: Shipped = {
    office: primary.office,
    effects: everybody ? [startTimer('heartbeat', config.heartbeatMs)] : [],
  }
  return behind.reduce((shipped, id) => {
    const { office, effects } = shipTo({ ...primary, office: shipped.office }, id)
    return { office, effects: [...shipped.effects, ...effects] }
  }, start)
}

const isBehind = ({ disk, office }: Primary, id: NodeId): boolean => (office.peers[id]?.sent ?? 0) < disk.log.length

/** Ships to one backup what it has not been sent, if there is anything. */
function shipTo({ disk, office, safe }: Primary, id: NodeId): Shipped {
  const peer = office.peers[id]
  const entries = chunkedSlice(disk.log, peer?.sent ?? 0, (peer?.sent ?? 0) + MOST_ENTRIES)
  if (!peer || entries.length === 0) return { office, effects: [] }
  const { epoch, log } = disk
  const lastEpoch = epochAt(log, peer.sent)
  const message = { type: 'ship', epoch, length: peer.sent, lastEpoch, safe, entries } as const
  return {
    office: withPeer(office, id, { ...peer, sent: peer.sent + entries.length }),
    effects: [send(id, message, BYTES + BYTES_PER_ENTRY * entries.length)],
  }
}

const withPeer = (office: Office, id: NodeId, peer: Peer): Office => ({
  ...office,
  peers: { ...office.peers, [id]: peer },
})

/** Says to all backups that the primary lives, and asks whether they have what was shipped; brings nothing new. */
export function sendHeartbeats(server: Server, { config }: On<'heartbeatTimeout'>): Decision {
  if (!holdsOffice(server)) return {}
  const { disk, office, safe } = server
  const beats = Object.entries(office.peers).map(([id, { sent }]) => {
    const lastEpoch = epochAt(disk.log, sent)
    return send(id, { type: 'heartbeat', epoch: disk.epoch, length: sent, lastEpoch, safe })
  })
  return { effects: [...beats, startTimer('heartbeat', config.heartbeatMs)] }
}

// ---------------------------------------------------------------- acknowledging

/** When a client hears OK. */

interface Settled {
  readonly primary: Primary
  readonly effects: readonly EngineEffect[]
}

/** How much of the log is on as many servers as `ack` asks for; for `async`, which asks for none, on a majority. */
export function copied(primary: Primary, ack: Config['ack']): number {
  const { disk, office } = primary
  const own = disk.log.length
  const acked = Object.values(office.peers).map((peer) => peer.acked)
  switch (ack) {
    case 'semi-sync':
      return Math.max(0, ...acked)
    case 'sync':
      return Math.min(own, ...standbysOf(primary).map((id) => office.peers[id]?.acked ?? own))
    default: {
      // An entry of an older epoch counts once one of this epoch stands behind it (Raft §5.4.2).
      const reached = highestReachedByMajority([own, ...acked])
      return epochAt(disk.log, reached) === disk.epoch ? reached : 0
    }
  }
}

const standbysOf = ({ self, members, disk }: Server): readonly NodeId[] =>
  (disk.waitsFor ?? members).filter((id) => id !== self)

/** Up to which length writes may be answered OK. */
export function answerable(primary: Primary, { ack }: Config): number {
  const waitsForNobody = ack === 'async' || (ack === 'semi-sync' && primary.office.fellBack)
  return waitsForNobody ? primary.disk.log.length : copied(primary, ack)
}

/** Answers every write that need wait no longer, and watches how long the oldest of the others waits. */
export function settle(before: Server, primary: Primary, { mono, config }: Event): Settled {
  const until = answerable(primary, config)
  const { waiting } = primary.office
  const done = waiting.filter(({ length }) => length <= until)
  const left = done.length === 0 ? waiting : waiting.filter(({ length }) => length > until)
  const safe = Math.max(primary.safe, copied(primary, config.ack))
  return {
    primary: { ...primary, safe, office: { ...primary.office, waiting: left } },
    effects: [...done.map(answer), ...watch(before.office?.waiting[0], left[0], mono, config)],
  }
}

export const answer = ({ id, client, key }: Pick<Waiting, 'id' | 'client' | 'key'>): EngineEffect =>
  send(client, { type: 'response', id, outcome: 'ok', ...(key !== undefined && { key }) })

function watch(
  before: Waiting | undefined,
  oldest: Waiting | undefined,
  mono: Micros,
  { ack, semiSyncTimeoutMs }: Config,
): readonly EngineEffect[] {
  if (ack !== 'semi-sync' || before?.length === oldest?.length) return []
  if (!oldest) return [stopTimer('semiSync')]
  return [startTimerUntil('semiSync', oldest.since + msToMicros(semiSyncTimeoutMs), mono)]
}

/** MySQL's way: semi-synchronous until nobody confirms in time, then asynchronous, until a standby has caught up. */
export function stopWaiting(server: Server, event: On<'semiSyncTimeout'>): Decision {
  if (!holdsOffice(server) || event.config.ack !== 'semi-sync') return {}
  const { office } = server
  const { primary, effects } = settle(server, { ...server, office: { ...office, fellBack: true } }, event)
  const waitedMs = Math.round(microsToMs(event.mono - (office.waiting[0]?.since ?? event.mono)))
  return { patch: changed(primary), effects: [note('fellBack', { waitedMs }, 'surprising'), ...effects] }
}

const changed = ({ office, safe }: Primary): Partial<Server> => ({ office, safe })

// ---------------------------------------------------------------- hearing from backups

export function hearAck(server: Server, event: On<'shipAck'>): Decision {
  const { from, message, mono, config } = event
  const before = server.office?.peers[from]
  if (!holdsOffice(server) || !before || message.epoch !== server.disk.epoch) return {}
  const peer = { ...afterAck(server, before, message), heardAt: mono }
  const office = withPeer(server.office, from, peer)
  const settled = settle(server, { ...server, office }, event)
  const shipped = shipsAtOnce(config) ? shipTo(settled.primary, from) : { office: settled.primary.office, effects: [] }
  const caughtUp = office.fellBack && peer.acked === server.disk.log.length
  return {
    patch: {
      safe: settled.primary.safe,
      office: caughtUp ? { ...shipped.office, fellBack: false } : shipped.office,
    },
    effects: [
      ...settled.effects,
      ...shipped.effects,
      ...(message.answer === 'has' ? [] : [note('goesBack', { from, next: peer.sent + 1 }, 'routine')]),
      ...(caughtUp ? [note('waitsAgain', { from })] : []),
      ...followedSince(server.office, office, mono, config),
    ],
  }
}

/** What a backup's answer says of its log. One whose log differs is sent everything after what both may have in common. */
function afterAck({ disk }: Primary, peer: Peer, ack: ShipAck): Peer {
  if (ack.answer === 'has') {
    const acked = Math.max(peer.acked, ack.length)
    return { ...peer, acked, sent: Math.max(peer.sent, acked) }
  }
  const sent = commonLength(disk.log, ack.length, ack.lastEpoch)
  return { ...peer, sent, acked: Math.min(peer.acked, sent) }
}

/** The primary may stay for as long after a majority was heard; itself it hears always. */
function followedSince(before: Office, after: Office, mono: Micros, config: Config): readonly EngineEffect[] {
  const heard = majorityHeardAt(after, mono)
  if (config.failover !== 'automatic' || heard === majorityHeardAt(before, mono)) return []
  return [startTimerUntil('stepDown', heard + msToMicros(config.stepDownMs), mono)]
}

const majorityHeardAt = ({ peers }: Office, mono: Micros): Micros =>
  highestReachedByMajority([mono, ...Object.values(peers).map(({ heardAt }) => heardAt)])

/** Cut off from a majority, it must expect that the majority has another primary. Open writes stay unanswered: who knows? */
export function stepDown({ disk, office }: Server, { mono, config }: On<'stepDownTimeout'>): Decision {
  const silentMs = office ? Math.round(microsToMs(mono - majorityHeardAt(office, mono))) : 0
  return {
    patch: { disk: { ...disk, primary: false }, leader: null },
    effects: [awaitPrimary(config), note('steppedDown', { silentMs, epoch: disk.epoch })],
  }
}

/** Until now it heard a primary whenever it spoke. */
export const leaveOffice = (_server: Server, { mono }: Event): Decision => ({
  patch: { heardAt: mono },
  effects: (['heartbeat', 'ship', 'stepDown', 'semiSync', 'unpack'] as const).map(stopTimer),
})

// ---------------------------------------------------------------- what an operator decides

export const isReconfiguration = (_server: Server, { op }: On<'op'>): boolean => op.op === 'reconfigure'

/** Which standbys `sync` waits for where this server is the primary: ids, as a list or with spaces between. */
export function reconfigure(server: Server, event: On<'op'>): Decision {
  const waitsFor = standbysIn(event.op.value, server)
  const now = { ...server, disk: { ...server.disk, waitsFor } }
  const settled = holdsOffice(now) ? settle(server, now, event) : undefined
  const standbys = waitsFor.length === 0 ? 'nobody' : waitsFor.join(' and ')
  return {
    patch: { disk: now.disk, ...(settled && changed(settled.primary)) },
    effects: [...(settled?.effects ?? []), note('reconfigured', { standbys })],
  }
}

function standbysIn(value: unknown, { self, members }: Server): readonly NodeId[] {
  const text = Array.isArray(value) ? value.join(' ') : typeof value === 'string' ? value : ''
  const named = text.split(/[\s,]+/)
  return members.filter((id) => id !== self && named.includes(id))
}
