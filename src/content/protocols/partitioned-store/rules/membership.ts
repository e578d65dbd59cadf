import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { areSame, homesOf, hostId, isComplete, mayGoOn, nodeOf } from '../cluster.ts'
import type { Cluster, HostId } from '../cluster.ts'
import { emptyCopy } from '../table.ts'
import type { Join } from '../messages.ts'
import {
  andThen,
  boot,
  decided,
  empty,
  leads,
  partitionedStore,
  partitionsOf,
  peersOf,
  standingOf,
} from '../definitions.ts'
import type { Config, Decision, Event, Host, On, Turn } from '../definitions.ts'
import { answerSettled, learn, sendAgain, toAll } from './calls.ts'
import { giveUpStanding, remind } from './everywhere.ts'
import { callsText, enterOnDisk, saveIfDue } from './saving.ts'

const { note, startTimer, stopTimer } = partitionedStore

// ---------------------------------------------------------------- belonging

/** A host founds the cluster, shows that it lives, and hears who else does. */

/** Those that run when it all begins are the cluster. Whoever boots later must be taken in. */
export const isFounding = (_host: Host, { mono }: On<'start'>): boolean => mono === 0

export function found({ self, members }: Host, { config }: On<'start'>): Decision {
  const cluster = foundingCluster(members, config)
  const alone = { ...empty({ self, members }), id: hostId(self, 0), cluster }
  const heardAt = Object.fromEntries(members.map((member) => [member, 0]))
  const copies = Object.fromEntries(partitionsOf(alone).map((partition) => [partition, emptyCopy(config.stock)]))
  const now = enterOnDisk({ ...alone, heardAt, copies }, cluster, config)
  return { patch: now, effects: [...heartbeats(now), awaitBeat(config)] }
}

const foundingCluster = (members: readonly NodeId[], config: Config): Cluster => ({
  epoch: 1,
  hosts: members.map((member) => hostId(member, 0)),
  catalog: {
    homes: homesOf(members, config),
    stock: config.stock,
    ...(config.splitBy !== 'key' && { splitBy: config.splitBy }),
  },
})

const awaitBeat = ({ heartbeatMs }: Config): EngineEffect => startTimer('heartbeat', heartbeatMs)

/** To all whom this host reckons with. */
function heartbeats(host: Host): readonly EngineEffect[] {
  const { cluster, next } = host
  const standings = Object.fromEntries(partitionsOf(host).map((partition) => [partition, standingOf(host, partition)]))
  return toAll(peersOf(host), { type: 'heartbeat', cluster, next, standings })
}

/** Time to show that it lives, and to see who does not. */
export function beat(host: Host, event: On<'heartbeatTimeout'>): Decision {
  const { now, effects } = andThen(saveIfDue(host, event), (saved) => watchOver(saved, event))
  return { patch: now, effects: [...effects, awaitBeat(event.config)] }
}

function watchOver(host: Host, event: On<'heartbeatTimeout'>): Turn {
  const { mono, config } = event
  const peers = peersOf(host)
  // Who has just been asked in has been silent only since now.
  const heardAt = { ...Object.fromEntries(peers.map((peer) => [peer, mono])), ...host.heardAt }
  const silentMs = (peer: NodeId): number => (mono - (heardAt[peer] ?? mono)) / 1000
  const silent = peers.filter((peer) => silentMs(peer) > config.timeoutMs)
  const now = { ...host, heardAt }
  if (silent.length === 0) return { now, effects: [...heartbeats(now), ...sendAgain(now, event), ...remind(now)] }
  const effects = silent.map((peer) => note('misses', { peer, silentMs: Math.round(silentMs(peer)) }))
  return andThen({ now, effects }, () => answerSettled(want(now, without(now, silent), event), config))
}

export const beSilent = (): Decision => ({ effects: [stopTimer('heartbeat')] })

/** Only who is reckoned with is listened to: two clusters never become one by themselves. */
export const isPeer = (host: Host, { from }: On<'heartbeat'>): boolean => peersOf(host).includes(from)

export function hear(host: Host, event: On<'heartbeat'>): Decision {
  const { from, message, mono } = event
  const now = { ...host, heardAt: { ...host.heardAt, [from]: mono } }
  const turn = andThen(keepUp(now, event), (kept) =>
    message.next !== null && message.cluster.epoch === kept.cluster.epoch && !kept.isStopped
      ? consider(kept, from, message.next, event)
      : { now: kept, effects: [] },
  )
  const isSame = message.cluster.epoch === turn.now.cluster.epoch && isIn(turn.now) && !turn.now.isStopped
  return decided(answerSettled(isSame ? andThen(turn, (same) => learnAll(same, event)) : turn, event.config))
}

/** The other is in a later cluster: with this host, or without it. */
function keepUp(host: Host, event: On<'heartbeat'>): Turn {
  const { cluster } = event.message
  if (cluster.epoch <= host.cluster.epoch) return { now: host, effects: [] }
  if (cluster.hosts.includes(host.id)) return enter(host, cluster, event)
  return isIn(host) ? want(host, without(host, cluster.hosts.map(nodeOf)), event) : { now: host, effects: [] }
}

const learnAll = (host: Host, event: On<'heartbeat'>): Turn =>
  Object.entries(event.message.standings).reduce<Turn>(
    (turn, [partition, standing]) =>
      andThen(turn, (now) => learn(now, { ...event, partition: Number(partition), standing })),
    { now: host, effects: [] },
  )

/** All hosts have failed, and agree to begin again. */
const isFromDisks = ({ savedIn }: Cluster): boolean => savedIn !== undefined

/** Of what was on its disk it keeps what is not older than that of others; in a cluster that runs, nothing. */
export const withCopiesOf = (host: Host, cluster: Cluster): Host => ({
  ...host,
  cluster,
  copies: Object.fromEntries(
    Object.entries(host.copies).filter(([partition]) => host.disk?.epoch === cluster.savedIn?.[Number(partition)]),
  ),
})

export const joinOf = ({ id, disk }: Host): Join => ({
  type: 'join',
  host: id,
  ...(disk && { saved: { epoch: disk.epoch, partitions: Object.keys(disk.saved).map(Number) } }),
})

/** Does it belong to the cluster that it knows? Who is about to be taken in does not yet. */
export const isIn = ({ cluster, id }: Host): boolean => cluster.hosts.includes(id)

export const isStopped = (host: Host): boolean => host.isStopped

export const leadsFirst = (host: Host): boolean => leads(host, 0)

export const isAlone = ({ cluster }: Host): boolean => cluster.hosts.length === 1

export const hasCompany = (host: Host): boolean => !isAlone(host)

// ---------------------------------------------------------------- agreeing

/**
 * Who makes up the next cluster. Each host says whom it still reckons with, and takes that back only to leave out more; those who all say
 * the same are the next cluster.
 */

/** Whom this host still reckons with after it has lost these. */
const without = (host: Host, lost: readonly NodeId[]): readonly HostId[] =>
  (host.next ?? host.cluster.hosts).filter((id) => !lost.includes(nodeOf(id)))

/** It wants the next cluster to be made up of `next`, tells so, and stops where that may not or cannot go on. */
export function want(host: Host, next: readonly HostId[], event: Event): Turn {
  const { cluster } = host
  // Who is missing may have gone on alone, and have what the disks of the others lack.
  if (isFromDisks(cluster) && host.next !== null && next.length < host.next.length) return knockAsNew(host, event)
  const widest = host.next === null ? next : host.widest
  const now = { ...host, next, widest }
  if (isIn(host)) {
    // Who has agreed to take somebody in counts that one too: the others may have done it by now.
    const before = [cluster.hosts, widest].find((hosts) => !mayGoOn(hosts, next))
    if (before && event.config.rules['partition-detection']) return stopAsSmaller(now, before, next)
    if (!isComplete(cluster, next))
      return { now: { ...now, isStopped: true }, effects: [note('stopsIncomplete', {}, 'surprising')] }
  }
  const turn = agree(now, event)
  return turn.now === now ? { now, effects: heartbeats(now) } : turn
}

function stopAsSmaller(host: Host, before: readonly HostId[], next: readonly HostId[]): Turn {
  const [lowest = ''] = before
  const left = before.filter((id) => next.includes(id)).length
  const reason =
    2 * left === before.length
      ? note('stopsAsHalf', { lowest: nodeOf(lowest) }, 'surprising')
      : note('stopsAsSmaller', { left, hosts: before.length }, 'surprising')
  return { now: { ...host, isStopped: true }, effects: [reason] }
}

/** What another has said for the next cluster. Who leaves this host out is left out itself. */
function consider(host: Host, from: NodeId, wanted: readonly HostId[], event: Event): Turn {
  const now = { ...host, said: { ...host.said, [from]: wanted } }
  const { next, id } = now
  const isLeftOut = !wanted.includes(id)
  const left = isLeftOut ? without(now, [from]) : (next ?? wanted).filter((each) => wanted.includes(each))
  return next !== null && areSame(left, next) ? agree(now, event) : want(now, left, event)
}

function agree(host: Host, event: Event): Turn {
  const { next, said, cluster } = host
  if (next === null || !peersOf(host).every((peer) => areSame(next, said[peer]))) return { now: host, effects: [] }
  return enter(host, { epoch: cluster.epoch + 1, hosts: next, catalog: cluster.catalog }, event)
}

/** From here on this host takes nothing from who is not in this cluster. */
function enter(host: Host, cluster: Cluster, event: Event): Turn {
  const { mono } = event
  const heardAt = Object.fromEntries(cluster.hosts.map((id) => [nodeOf(id), mono]))
  const leading = Object.fromEntries(
    Object.entries(host.leading).map(([partition, known]) => [partition, { ...known, standings: {} }]),
  )
  const entered = { ...host, cluster, next: null, widest: [], said: {}, back: {}, heardAt, leading }
  const now = enterOnDisk(entered, cluster, event.config)
  return andThen({ now, effects: [membershipNote(host, cluster), ...heartbeats(now)] }, (told) =>
    giveUpStanding(told, event),
  )
}

function membershipNote(before: Host, { epoch, hosts }: Cluster): EngineEffect {
  if (isFromDisks(before.cluster)) return note('startsFromDisks', { hosts: hosts.length, epoch })
  if (!isIn(before)) return note('isTakenIn', { hosts: hosts.length, epoch })
  return hosts.length === 1 ? note('goesOnAlone', { epoch }) : note('goesOn', { hosts: hosts.length, epoch })
}

// ---------------------------------------------------------------- joining

/** A host with nothing comes into a cluster that runs. */

/** The lowest host takes in who has nothing, one at a time, once its earlier life has been missed. */
export const canAdmit = ({ cluster: { hosts }, id, next }: Host, { from }: On<'join'>): boolean =>
  hosts[0] === id && next === null && !hosts.some((each) => nodeOf(each) === from)

export function admit(host: Host, event: On<'join'>): Decision {
  const turn = want(host, [...host.cluster.hosts, event.message.host], event)
  return { patch: turn.now, effects: [note('admits', { peer: event.from }), ...turn.effects] }
}

/** Who boots later has what is on its disk. Only if all have booted does that count. */
export function comeBack(host: Host, event: On<'start'>): Decision {
  const { now, effects } = knockAsNew(host, event)
  return { patch: now, effects: [...whatIsLeft(now), ...effects, awaitBeat(event.config)] }
}

function whatIsLeft({ disk }: Host): readonly EngineEffect[] {
  if (!disk) return [note('comesBack')]
  const saved = Object.values(disk.saved)
  const snapshot = saved.reduce((sum, each) => sum + each.snapshot.calls, 0)
  const logged = saved.reduce((sum, each) => sum + each.log.length, 0)
  return [
    note('restores', { calls: callsText(snapshot) }),
    ...(logged > 0 ? [note('replays', { calls: callsText(logged) })] : []),
  ]
}

/** An operator has it begin anew: whatever it had is gone. */
export function discard({ self, members }: Host, event: On<'op'>): Decision {
  const { now, effects } = knockAsNew(empty({ self, members }), event)
  return {
    patch: now,
    effects: [note('discards', {}, 'surprising'), ...effects, awaitBeat(event.config)],
  }
}

/** Under a new id: what it has said under the last one may still be on its way. */
function knockAsNew(host: Host, { mono, config }: Event): Turn {
  const now = { ...boot({ ...host, config }), id: hostId(host.self, mono) }
  return { now, effects: ask(now) }
}

const ask = (host: Host): readonly EngineEffect[] =>
  toAll(
    host.members.filter((member) => member !== host.self),
    joinOf(host),
  )

/** Until it is in it asks again, under a new id where those who had asked it in have gone silent. */
export function knock(host: Host, event: On<'heartbeatTimeout'>): Decision {
  const { mono, config } = event
  const isHeard = (peer: NodeId): boolean => mono - (host.heardAt[peer] ?? -Infinity) <= config.timeoutMs * 1000
  const peers = peersOf(host)
  const isAwaited = isFromDisks(host.cluster) ? peers.every(isHeard) : peers.some(isHeard)
  const turn = isAwaited
    ? { now: host, effects: heartbeats(host) }
    : host.next === null
      ? { now: host, effects: ask(host) }
      : knockAsNew(host, event)
  return { patch: turn.now, effects: [...turn.effects, awaitBeat(config)] }
}

/** A cluster wants this host in. */
export const isInvitation = ({ id, cluster }: Host, { message }: On<'heartbeat'>): boolean =>
  message.cluster.epoch > cluster.epoch && !message.cluster.hosts.includes(id) && message.next?.includes(id) === true

export function accept(host: Host, event: On<'heartbeat'>): Decision {
  const { from, message, mono } = event
  const { cluster, next } = message
  const known = isFromDisks(cluster) ? (next ?? []).map(nodeOf) : [from]
  const heardAt = Object.fromEntries(known.map((node) => [node, mono]))
  const invited = { ...withCopiesOf(host, cluster), next: null, said: {}, heardAt }
  return decided(consider(invited, from, next ?? [], event))
}
