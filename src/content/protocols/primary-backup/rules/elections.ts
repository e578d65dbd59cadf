import { chunkedPush } from '../../../../core/engine/chunked-list.ts'
import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { majorityOf } from '../../../../core/protocol-kit/quorum.ts'
import { endOf, isSameEnd, isUpToDate, replay } from '../log.ts'
import { othersOf, primaryBackup } from '../definitions.ts'
import type { Config, Decision, Disk, Event, Office, On, Server } from '../definitions.ts'
import { awaitPrimary, counted, enter, silentMs } from './following.ts'
import { shipsAtOnce, shipToAll } from './leading.ts'

const { note, send, startTimer, stopTimer } = primaryBackup

/**
 * How the servers agree on a new primary: one vote each and epoch, on disk before it is given, and a majority decides. As in
 * MongoDB a dry run comes first, so that a server that was merely cut off unseats nobody when it is back.
 */

type Asked = On<'requestVote'>

export const isAutomatic = (_server: Server, { config }: Event): boolean => config.failover === 'automatic'

// ---------------------------------------------------------------- asking

export function soundOut(server: Server, event: Event): Decision {
  const epoch = server.disk.epoch + 1
  const leader = server.leader ?? 'a primary'
  return {
    patch: { leader: null, votes: [server.self] },
    effects: [
      awaitPrimary(event.config),
      note('soundsOut', { leader, silentMs: silentMs(server, event), epoch }),
      ...ask(server, epoch, true),
    ],
  }
}

/** The dry run has succeeded. */
export function stand(server: Server, { config }: Event): Decision {
  const { votes, members, disk } = server
  const values = { votes: votes.length, members: members.length, epoch: disk.epoch + 1 }
  return campaign(server, config, note('stands', values))
}

export const isPromotion = (_server: Server, { op }: On<'op'>): boolean => op.op === 'promote'

/** An operator's wish is reason enough, whether or not the primary is well. */
export const standAsTold = (server: Server, { config }: On<'op'>): Decision =>
  campaign(server, config, note('standsAsTold', { epoch: server.disk.epoch + 1 }))

function campaign(server: Server, config: Config, reason: EngineEffect): Decision {
  const { self } = server
  const disk = { ...enter(server.disk, server.disk.epoch + 1), votedFor: self }
  return {
    patch: { disk, leader: null, votes: [self] },
    effects: [awaitPrimary(config), reason, ...ask(server, disk.epoch, false)],
  }
}

function ask(server: Server, epoch: number, dryRun: boolean): readonly EngineEffect[] {
  const message = { type: 'requestVote', epoch, dryRun, ...endOf(server.disk.log) } as const
  return othersOf(server).map((id) => send(id, message))
}

// ---------------------------------------------------------------- answering

export const considerVote = (server: Server, event: Asked): Decision =>
  event.message.dryRun ? considerDryRun(server, event) : considerElection(server, event)

function considerElection(server: Server, event: Asked): Decision {
  const { from, message, config } = event
  const entered = enter(server.disk, message.epoch)
  const refusal = refusalOf(entered, event)
  const disk = refusal || entered.votedFor === from ? entered : { ...entered, votedFor: from }
  const { epoch } = disk
  const reason = isUpToDate(message, disk.log) ? 'votes' : 'votesBlindly'
  return {
    patch: { disk, ...(epoch !== server.disk.epoch && { leader: null }) },
    effects: [
      vote(event, epoch, refusal === null),
      ...(refusal ? [refusal] : [note(reason, { candidate: from, epoch }), awaitPrimary(config)]),
    ],
  }
}

/** Why it does not vote for the candidate; null if it does. */
function refusalOf(disk: Disk, event: Asked): EngineEffect | null {
  const { from, message } = event
  const { epoch, votedFor } = disk
  if (message.epoch < epoch) return note('refusesOld', { candidate: from, asked: message.epoch, epoch })
  if (votedFor !== null && votedFor !== from) return note('refusesTaken', { candidate: from, votedFor, epoch })
  return refusalOfLog(disk, event)
}

const refusalOfLog = ({ log }: Disk, { from, message, config }: Asked): EngineEffect | null =>
  config.rules['up-to-date-log-wins'] && !isUpToDate(message, log) ? note('refusesBehind', { candidate: from }) : null

function considerDryRun(server: Server, event: Asked): Decision {
  const refusal = refusalOfDryRun(server, event)
  return { effects: [vote(event, server.disk.epoch, refusal === null), ...(refusal ? [refusal] : [])] }
}

export const wouldStandBack = (server: Server, event: Asked): boolean =>
  event.message.dryRun && refusalOfDryRun(server, event) === null

/** A server that wants to lead itself leaves it to one that goes before it. */
export const standBack = ({ disk }: Server, event: Asked): Decision => ({
  effects: [vote(event, disk.epoch, true), awaitPrimary(event.config), note('standsBack', { candidate: event.from })],
})

/** Why it would not vote for the candidate in a new epoch; null if it would. */
function refusalOfDryRun(server: Server, event: Asked): EngineEffect | null {
  const { from, message } = event
  const { epoch } = server.disk
  if (server.office) return note('refusesAsPrimary', { candidate: from, epoch }, 'routine')
  const leader = primaryHeard(server, event)
  if (leader !== null) return note('refusesNeedless', { candidate: from, leader }, 'routine')
  if (message.epoch <= epoch) return note('refusesOld', { candidate: from, asked: message.epoch, epoch })
  if (isRival(server, event)) return note('refusesRival', { candidate: from })
  return refusalOfLog(server.disk, event)
}

/** Of candidates with equal logs the first of the members goes first, so that two that ask at once do not split the votes. */
const isRival = ({ self, members, votes, disk }: Server, { from, message }: Asked): boolean =>
  votes.length > 0 && isSameEnd(message, disk.log) && members.indexOf(self) < members.indexOf(from)

const primaryHeard = ({ leader, heardAt }: Server, { mono, config }: Event): NodeId | null =>
  leader !== null && mono - heardAt < msToMicros(config.detectMs) ? leader : null

const vote = ({ from, message }: Asked, epoch: number, granted: boolean): EngineEffect =>
  send(from, { type: 'vote', epoch, granted, asked: message.epoch, dryRun: message.dryRun })

// ---------------------------------------------------------------- counting

export const wouldVoteForMe = ({ disk }: Server, { message }: On<'vote'>): boolean =>
  message.granted && message.dryRun && message.asked === disk.epoch + 1

export const votesForMe = ({ disk }: Server, { message }: On<'vote'>): boolean =>
  message.granted && !message.dryRun && message.asked === disk.epoch

/** Each voter counts once, however often its vote arrives. */
export const countVote = ({ votes }: Server, { from }: On<'vote'>): Decision =>
  votes.includes(from) ? {} : { patch: { votes: [...votes, from] } }

export const hasMajority = ({ votes, members }: Server): boolean => votes.length >= majorityOf(members.length)

// ---------------------------------------------------------------- taking office

/** What a server has received is applied before it serves, and its first entry opens the epoch. */

const entriesIn = ({ log }: Disk): string => counted(log.length, 'entry', 'entries')

/** Elected: a majority has promised this epoch to nobody else. */
export function takeOffice(server: Server, event: Event): Decision {
  const { disk, members, votes } = server
  const values = { votes: votes.length, members: members.length, entries: entriesIn(disk), epoch: disk.epoch }
  return open(server, disk.epoch, event, note('elected', values))
}

export const takesOverAlone = (_server: Server, { config }: Event): boolean =>
  config.failover === 'automatic' && !config.rules['majority-to-promote']

/** `majority-to-promote` is off: whoever misses the primary first takes over, and nobody is asked. */
export function takeOver(server: Server, event: Event): Decision {
  const epoch = server.disk.epoch + 1
  const values = { leader: server.leader ?? 'a primary', silentMs: silentMs(server, event), epoch }
  return open(server, epoch, event, note('tookOver', values))
}

export const isOrder = (server: Server, event: On<'op'>): boolean =>
  isPromotion(server, event) && (event.config.failover === 'manual' || !event.config.rules['majority-to-promote'])

/** The operator's word stands for the majority's. */
export function obeyOperator(server: Server, event: On<'op'>): Decision {
  const epoch = nextOwnEpoch(server)
  return open(server, epoch, event, note('promoted', { entries: entriesIn(server.disk), epoch }))
}

/**
 * Every server has numbers of its own (Paxos' way to number proposals), so that two servers promoted by two hands do not begin
 * the same epoch.
 */
function nextOwnEpoch({ self, members, disk }: Server): number {
  const own = members.indexOf(self) + 1
  const rounds = Math.floor((disk.epoch - own) / members.length) + 1
  return own + Math.max(0, rounds) * members.length
}

function open(server: Server, epoch: number, event: Event, reason: EngineEffect): Decision {
  const { disk, self } = server
  const log = chunkedPush(disk.log, { epoch, write: null })
  return lead(server, { ...disk, epoch, votedFor: self, primary: true, log }, event, reason)
}

function lead(server: Server, disk: Disk, { config, mono }: Event, ...reasons: EngineEffect[]): Decision {
  const batching = !shipsAtOnce(config)
  // A new primary assumes that the others have what it had itself: those who differ will say so.
  const others = othersOf(server)
  const peer = { sent: server.disk.log.length, acked: 0, heardAt: mono }
  const office: Office = {
    database: replay(disk.log),
    peers: Object.fromEntries(others.map((id) => [id, peer])),
    waiting: [],
    batching,
    fellBack: false,
    recovery: null,
  }
  const shipped = shipToAll({ ...server, disk, office }, config)
  return {
    patch: { disk, leader: server.self, votes: [], office: shipped.office },
    effects: [
      stopTimer('detect'),
      startTimer('heartbeat', config.heartbeatMs),
      ...(batching ? [startTimer('ship', config.shipEveryMs)] : []),
      ...(config.failover === 'automatic' && others.length > 0 ? [startTimer('stepDown', config.stepDownMs)] : []),
      ...reasons,
      ...shipped.effects,
    ],
  }
}

// ---------------------------------------------------------------- booting

/** Nothing has happened yet: this is how the cluster was set up, not a server that comes back with an empty disk. */
const isFirstBoot = ({ disk }: Server, { mono }: On<'start'>): boolean => mono === 0 && disk.epoch === 0

const firstDisk = ({ disk, members }: Server): Disk => ({ ...disk, epoch: 1, votedFor: members[0] ?? null })

export const leadsAtFirst = (server: Server, event: On<'start'>): boolean =>
  isFirstBoot(server, event) && server.members[0] === server.self

/** In the first epoch the first server is the primary because everybody was set up so. */
export const leadFirst = (server: Server, event: On<'start'>): Decision =>
  lead(server, { ...firstDisk(server), primary: true }, event)

export const leadsAgain = ({ disk }: Server, { config }: On<'start'>): boolean =>
  disk.primary && config.failover === 'manual'

/** Under manual failover a primary that comes back goes on: nobody has told it otherwise. */
export const resumeOffice = (server: Server, event: On<'start'>): Decision =>
  lead(server, { ...server.disk }, event, note('resumed', { epoch: server.disk.epoch }))

/** Boots as a backup. */
export function join(server: Server, event: On<'start'>): Decision {
  const { members } = server
  const isFirst = isFirstBoot(server, event)
  return {
    patch: { heardAt: event.mono, ...(isFirst && { disk: firstDisk(server), leader: members[0] ?? null }) },
    effects: [awaitPrimary(event.config)],
  }
}
