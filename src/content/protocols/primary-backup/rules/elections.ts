import { countWithNoun } from '../../../../lib/format-text.ts'
import { chunkedListPush } from '../../../../core/engine/chunked-list.ts'
import { msToMicros, type EngineEffect, type NodeId } from '../../../../core/engine/protocol.ts'
import { getOtherMembers, majorityOf } from '../../../../core/protocol-kit/quorum.ts'
import { getLogEndPosition, isSameLogEnd, isLogUpToDate, rebuildStoreFromLog } from '../replicated-log.ts'
import { primaryBackupSpec } from '../definitions.ts'
import type {
  PrimaryBackupConfig,
  PrimaryBackupHandlerResult as Result,
  PrimaryBackupDisk,
  PrimaryBackupInputEvent,
  PrimaryVolatileState,
  PrimaryBackupEventOf as EventOf,
  PrimaryBackupServer,
} from '../definitions.ts'
import { resetPrimaryFailureTimer, advanceEpoch, getMsSincePrimaryContact } from './backup.ts'
import { shipsLogImmediately, shipLogToAllBackups } from './primary.ts'

const { note, send, sendToOthers, startTimer, stopTimer } = primaryBackupSpec

/**
 * Primary election: each server persists one vote per epoch before sending it, and a majority decides. As in MongoDB, a
 * dry run (pre-vote) comes first, so that a server returning from a partition does not depose the primary.
 */

type VoteRequest = EventOf<'requestVote'>

export const isAutomaticFailover = (_server: PrimaryBackupServer, { config }: PrimaryBackupInputEvent): boolean =>
  config.failover === 'automatic'

export function startFailoverPreVote(server: PrimaryBackupServer, event: PrimaryBackupInputEvent): Result {
  const epoch = server.disk.epoch + 1
  const leader = server.knownPrimary ?? 'a primary'
  return {
    patch: { knownPrimary: null, votes: [server.self] },
    effects: [
      resetPrimaryFailureTimer(event.config),
      note('soundsOut', { leader, silentMs: getMsSincePrimaryContact(server, event), epoch }),
      ...requestVotes(server, epoch, true),
    ],
  }
}

/** Starts a real election after a successful pre-vote. */
export function startFailoverElection(server: PrimaryBackupServer, { config }: PrimaryBackupInputEvent): Result {
  const { votes, members, disk } = server
  const values = { votes: votes.length, members: members.length, epoch: disk.epoch + 1 }
  return campaign(server, config, note('stands', values))
}

export const isPromoteCommand = (_server: PrimaryBackupServer, { op }: EventOf<'op'>): boolean => op.op === 'promote'

/** Starts an election at an operator's request, even if the primary is healthy. */
export const forceFailoverElection = (server: PrimaryBackupServer, { config }: EventOf<'op'>): Result =>
  campaign(server, config, note('standsAsTold', { epoch: server.disk.epoch + 1 }))

function campaign(server: PrimaryBackupServer, config: PrimaryBackupConfig, reason: EngineEffect): Result {
  const { self } = server
  const disk = { ...advanceEpoch(server.disk, server.disk.epoch + 1), votedFor: self }
  return {
    patch: { disk, knownPrimary: null, votes: [self] },
    effects: [resetPrimaryFailureTimer(config), reason, ...requestVotes(server, disk.epoch, false)],
  }
}

function requestVotes(server: PrimaryBackupServer, epoch: number, dryRun: boolean): readonly EngineEffect[] {
  const message = { type: 'requestVote', epoch, dryRun, ...getLogEndPosition(server.disk.log) } as const
  return sendToOthers(server, message)
}

export function handleFailoverVoteRequest(server: PrimaryBackupServer, event: VoteRequest): Result {
  if (event.message.dryRun) return respondToPreVote(server, event)
  const { from, message, config } = event
  const advanced = advanceEpoch(server.disk, message.epoch)
  const rejection = checkVote(advanced, event)
  const disk = rejection || advanced.votedFor === from ? advanced : { ...advanced, votedFor: from }
  const { epoch } = disk
  const reason = isLogUpToDate(message, disk.log) ? 'votes' : 'votesBlindly'
  return {
    patch: { disk, ...(epoch !== server.disk.epoch && { knownPrimary: null }) },
    effects: [
      sendVote(event, epoch, rejection === null),
      ...(rejection ? [rejection] : [note(reason, { candidate: from, epoch }), resetPrimaryFailureTimer(config)]),
    ],
  }
}

/** Returns the reason to deny a vote request, as text for the user, or `null` to grant it. */
function checkVote(disk: PrimaryBackupDisk, event: VoteRequest): EngineEffect | null {
  const { from, message } = event
  const { epoch, votedFor } = disk
  if (message.epoch < epoch) return note('refusesOld', { candidate: from, asked: message.epoch, epoch })
  if (votedFor !== null && votedFor !== from) return note('refusesTaken', { candidate: from, votedFor, epoch })
  return checkLog(disk, event)
}

const checkLog = ({ log }: PrimaryBackupDisk, { from, message, config }: VoteRequest): EngineEffect | null =>
  config.rules['up-to-date-log-wins'] && !isLogUpToDate(message, log)
    ? note('refusesBehind', { candidate: from })
    : null

function respondToPreVote(server: PrimaryBackupServer, event: VoteRequest): Result {
  const rejection = checkPreVote(server, event)
  return { effects: [sendVote(event, server.disk.epoch, rejection === null), ...(rejection ? [rejection] : [])] }
}

export const shouldWithdrawCandidacy = (server: PrimaryBackupServer, event: VoteRequest): boolean =>
  event.message.dryRun && checkPreVote(server, event) === null

/** Withdraws from an election in favour of a rival candidate, and grants the rival's pre-vote. */
export const withdrawCandidacy = ({ disk }: PrimaryBackupServer, event: VoteRequest): Result => ({
  effects: [
    sendVote(event, disk.epoch, true),
    resetPrimaryFailureTimer(event.config),
    note('standsBack', { candidate: event.from }),
  ],
})

/** Returns the reason to deny a pre-vote (a trial election), as text for the user, or `null` to grant it. */
function checkPreVote(server: PrimaryBackupServer, event: VoteRequest): EngineEffect | null {
  const { from, message } = event
  const { epoch } = server.disk
  if (server.primaryState) return note('refusesAsPrimary', { candidate: from, epoch }, 'routine')
  const leader = getLivePrimary(server, event)
  if (leader !== null) return note('refusesNeedless', { candidate: from, leader }, 'routine')
  if (message.epoch <= epoch) return note('refusesOld', { candidate: from, asked: message.epoch, epoch })
  if (outranksRival(server, event)) return note('refusesRival', { candidate: from })
  return checkLog(server.disk, event)
}

/** Returns true if this server is also a candidate, its log ends like the rival's, and it is earlier in `members`. */
const outranksRival = ({ self, members, votes, disk }: PrimaryBackupServer, { from, message }: VoteRequest): boolean =>
  votes.length > 0 && isSameLogEnd(message, disk.log) && members.indexOf(self) < members.indexOf(from)

const getLivePrimary = (
  { knownPrimary, lastHeardAt }: PrimaryBackupServer,
  { mono, config }: PrimaryBackupInputEvent,
): NodeId | null => (knownPrimary !== null && mono - lastHeardAt < msToMicros(config.detectMs) ? knownPrimary : null)

const sendVote = ({ from, message }: VoteRequest, epoch: number, granted: boolean): EngineEffect =>
  send(from, { type: 'vote', epoch, granted, asked: message.epoch, dryRun: message.dryRun })

export const isFailoverPreVoteGranted = ({ disk }: PrimaryBackupServer, { message }: EventOf<'vote'>): boolean =>
  message.granted && message.dryRun && message.asked === disk.epoch + 1

export const isVoteGranted = ({ disk }: PrimaryBackupServer, { message }: EventOf<'vote'>): boolean =>
  message.granted && !message.dryRun && message.asked === disk.epoch

export const recordFailoverVote = ({ votes }: PrimaryBackupServer, { from }: EventOf<'vote'>): Result =>
  votes.includes(from) ? {} : { patch: { votes: [...votes, from] } }

export const hasVoteMajority = ({ votes, members }: PrimaryBackupServer): boolean =>
  votes.length >= majorityOf(members.length)

const describeLogLength = ({ log }: PrimaryBackupDisk): string => countWithNoun(log.length, 'entry', 'entries')

export function winFailoverElection(server: PrimaryBackupServer, event: PrimaryBackupInputEvent): Result {
  const { disk, members, votes } = server
  const values = { votes: votes.length, members: members.length, entries: describeLogLength(disk), epoch: disk.epoch }
  return beginEpoch(server, disk.epoch, event, note('elected', values))
}

export const canSelfPromote = (_server: PrimaryBackupServer, { config }: PrimaryBackupInputEvent): boolean =>
  config.failover === 'automatic' && !config.rules['majority-to-promote']

/** Becomes primary without an election. Used only when the `majority-to-promote` rule is off. */
export function selfPromoteToPrimary(server: PrimaryBackupServer, event: PrimaryBackupInputEvent): Result {
  const epoch = server.disk.epoch + 1
  const leader = server.knownPrimary ?? 'a primary'
  const silentMs = getMsSincePrimaryContact(server, event)
  return beginEpoch(server, epoch, event, note('tookOver', { leader, silentMs, epoch }))
}

export const isForcedPromotion = (server: PrimaryBackupServer, event: EventOf<'op'>): boolean =>
  isPromoteCommand(server, event) && (event.config.failover === 'manual' || !event.config.rules['majority-to-promote'])

export function promoteByOperator(server: PrimaryBackupServer, event: EventOf<'op'>): Result {
  const epoch = nextOwnEpoch(server)
  return beginEpoch(server, epoch, event, note('promoted', { entries: describeLogLength(server.disk), epoch }))
}

/**
 * Returns the next epoch reserved for this server. As with Paxos proposal numbers, the servers' epochs are disjoint, so
 * two servers that are promoted independently never share an epoch.
 */
function nextOwnEpoch({ self, members, disk }: PrimaryBackupServer): number {
  const own = members.indexOf(self) + 1
  const rounds = Math.floor((disk.epoch - own) / members.length) + 1
  return own + Math.max(0, rounds) * members.length
}

/** Becomes the primary of `epoch` and appends the no-op entry that opens it. */
function beginEpoch(
  server: PrimaryBackupServer,
  epoch: number,
  event: PrimaryBackupInputEvent,
  reason: EngineEffect,
): Result {
  const { disk, self } = server
  const log = chunkedListPush(disk.log, { epoch, write: null })
  return becomePrimary(server, { ...disk, epoch, votedFor: self, isPrimary: true, log }, event, reason)
}

function becomePrimary(
  server: PrimaryBackupServer,
  disk: PrimaryBackupDisk,
  { config, mono }: PrimaryBackupInputEvent,
  ...reasons: EngineEffect[]
): Result {
  const isBatching = !shipsLogImmediately(config)
  // Assume that the backups have this server's log. A backup that does not will report a mismatch.
  const others = getOtherMembers(server)
  const peer = { sentLength: server.disk.log.length, ackedLength: 0, lastAckAt: mono }
  const primaryState: PrimaryVolatileState = {
    database: rebuildStoreFromLog(disk.log),
    backups: Object.fromEntries(others.map((id) => [id, peer])),
    unacked: [],
    isBatching,
    isAsyncFallback: false,
    pendingRestore: null,
  }
  const shipped = shipLogToAllBackups({ ...server, disk, primaryState }, config)
  return {
    patch: { disk, knownPrimary: server.self, votes: [], primaryState: shipped.primaryState },
    effects: [
      stopTimer('detect'),
      startTimer('heartbeat', config.heartbeatMs),
      ...(isBatching ? [startTimer('ship', config.shipEveryMs)] : []),
      ...(config.failover === 'automatic' && others.length > 0 ? [startTimer('stepDown', config.stepDownMs)] : []),
      ...reasons,
      ...shipped.effects,
    ],
  }
}

/** Returns true at cluster setup, but not for a server that restarts with an empty disk. */
const isFirstBoot = ({ disk }: PrimaryBackupServer, { mono }: EventOf<'start'>): boolean =>
  mono === 0 && disk.epoch === 0

const initialDisk = ({ disk, members }: PrimaryBackupServer): PrimaryBackupDisk => ({
  ...disk,
  epoch: 1,
  votedFor: members[0] ?? null,
})

export const isInitialPrimary = (server: PrimaryBackupServer, event: EventOf<'start'>): boolean =>
  isFirstBoot(server, event) && server.members[0] === server.self

/** Starts the first member as the primary of epoch 1, by configuration. */
export const startAsInitialPrimary = (server: PrimaryBackupServer, event: EventOf<'start'>): Result =>
  becomePrimary(server, { ...initialDisk(server), isPrimary: true }, event)

export const shouldResumePrimary = ({ disk }: PrimaryBackupServer, { config }: EventOf<'start'>): boolean =>
  disk.isPrimary && config.failover === 'manual'

/** Resumes as primary after a restart under manual failover, unaware of any later promotion. */
export const resumeAsPrimary = (server: PrimaryBackupServer, event: EventOf<'start'>): Result =>
  becomePrimary(server, { ...server.disk }, event, note('resumed', { epoch: server.disk.epoch }))

export function startAsStandby(server: PrimaryBackupServer, event: EventOf<'start'>): Result {
  const { members } = server
  const isFirst = isFirstBoot(server, event)
  return {
    patch: { lastHeardAt: event.mono, ...(isFirst && { disk: initialDisk(server), knownPrimary: members[0] ?? null }) },
    effects: [resetPrimaryFailureTimer(event.config)],
  }
}
