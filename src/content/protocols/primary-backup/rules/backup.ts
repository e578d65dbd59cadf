import { countWithNoun } from '../../../../lib/format-text.ts'
import { microsToMs, type EngineEffect } from '../../../../core/engine/protocol.ts'
import { getCommonLogPrefixBound, getLogEntryEpoch, mergeShippedLogEntries } from '../replicated-log.ts'
import { primaryBackupSpec } from '../definitions.ts'
import type {
  PrimaryBackupConfig,
  PrimaryBackupHandlerResult as Result,
  PrimaryBackupDisk,
  PrimaryBackupInputEvent,
  PrimaryBackupEventOf as EventOf,
  PrimaryBackupServer,
} from '../definitions.ts'

const { note, send, startTimer } = primaryBackupSpec

/** A message from the primary to a backup: log entries or a heartbeat. */
type AppendEvent = EventOf<'ship'> | EventOf<'heartbeat'>
type ServerEvent = AppendEvent | EventOf<'shipAck'> | EventOf<'requestVote'> | EventOf<'vote'>

/** Restarts the failure detector. Automatic failover randomizes the timeout to avoid split votes (Raft §5.2). */
export const resetPrimaryFailureTimer = ({ detectMs, failover }: PrimaryBackupConfig): EngineEffect =>
  startTimer('detect', detectMs, failover === 'automatic' ? detectMs * 1.5 : detectMs)

export const becomeBackup = (): Result => ({ patch: { primaryState: null, votes: [] } })

/** Handles a failure detector timeout under manual failover: forgets the primary and waits for an operator. */
export function suspectPrimaryAndWait(server: PrimaryBackupServer, event: EventOf<'detectTimeout'>): Result {
  const { knownPrimary: leader } = server
  const silentMs = getMsSincePrimaryContact(server, event)
  const notes = leader === null ? [] : [note('waitsForOperator', { leader, silentMs })]
  return { patch: { knownPrimary: null }, effects: [...notes, resetPrimaryFailureTimer(event.config)] }
}

export const getMsSincePrimaryContact = (
  { lastHeardAt }: PrimaryBackupServer,
  { mono }: PrimaryBackupInputEvent,
): number => Math.round(microsToMs(mono - lastHeardAt))

/** Returns true if a message has a higher epoch (term) than this server. Pre-vote requests do not count. */
export const hasHigherEpoch = ({ disk }: PrimaryBackupServer, { message }: ServerEvent): boolean =>
  message.epoch > disk.epoch && !(message.type === 'requestVote' && message.dryRun)

/** Moves to `epoch` if it is higher, clearing the vote and the primary flag. */
export const advanceEpoch = (disk: PrimaryBackupDisk, epoch: number): PrimaryBackupDisk =>
  epoch > disk.epoch ? { ...disk, epoch, votedFor: null, isPrimary: false } : disk

/** Adopts the higher epoch of a response. The primary of that epoch is not known yet. */
export const adoptEpoch = (
  { disk }: PrimaryBackupServer,
  { message, config }: EventOf<'shipAck'> | EventOf<'vote'>,
): Result => ({
  patch: { disk: advanceEpoch(disk, message.epoch), knownPrimary: null },
  effects: [resetPrimaryFailureTimer(config)],
})

/** Steps down on seeing a higher epoch. Starts the failure detector, because the sender may never become primary. */
export const yieldToHigherEpoch = ({ disk }: PrimaryBackupServer, { from, message, config }: ServerEvent): Result => ({
  effects: [note('gaveWay', { by: from, epoch: message.epoch, old: disk.epoch }), resetPrimaryFailureTimer(config)],
})

export const hasStaleEpoch = ({ disk }: PrimaryBackupServer, { message, config }: AppendEvent): boolean =>
  message.epoch < disk.epoch && config.rules['fencing']

/** Rejects a message from a stale epoch (`fencing`) and tells the sender the current epoch. */
export const rejectStalePrimary = ({ disk }: PrimaryBackupServer, { from, message }: AppendEvent): Result => ({
  effects: [
    send(from, { type: 'shipAck', epoch: disk.epoch, answer: 'refused', length: 0, lastEpoch: 0 }),
    note('fenced', { from, old: message.epoch, epoch: disk.epoch }),
  ],
})

/** Appends the primary's entries if the consistency check passes, and replies with the matching log length. */
export function appendEntriesOnBackup(
  server: PrimaryBackupServer,
  { from, message, mono, config }: AppendEvent,
): Result {
  const { epoch, length, lastEpoch } = message
  const entries = message.type === 'ship' ? message.entries : []
  const disk = advanceEpoch(server.disk, epoch)
  const matches = getLogEntryEpoch(disk.log, length) === lastEpoch
  const { log, removed } = matches ? mergeShippedLogEntries(disk.log, length, entries) : { log: disk.log, removed: [] }
  const matchLength = matches ? length + entries.length : getCommonLogPrefixBound(log, length, lastEpoch)
  const commitIndex = Math.max(server.commitIndex, matches ? Math.min(message.safe, matchLength) : 0)
  // Truncated writes move to the rollback file.
  const undone = removed.filter(({ write }) => write !== null)
  const rollback = undone.length === 0 ? disk.rollback : [...disk.rollback, ...undone]
  const isKnownPrimary = server.knownPrimary === from && server.disk.epoch === epoch
  const writes = countWithNoun(undone.length, 'write')
  return {
    patch: {
      disk: log === disk.log ? disk : { ...disk, log, rollback },
      knownPrimary: from,
      lastHeardAt: mono,
      commitIndex: Math.min(commitIndex, log.length),
    },
    effects: [
      send(from, {
        type: 'shipAck',
        epoch,
        answer: matches ? 'has' : 'differs',
        length: matchLength,
        lastEpoch: getLogEntryEpoch(log, matchLength),
      }),
      resetPrimaryFailureTimer(config),
      ...(isKnownPrimary ? [] : [note('follows', { leader: from, epoch }, 'routine')]),
      ...(undone.length === 0 ? [] : [note('rolledBack', { leader: from, epoch, writes }, 'surprising')]),
    ],
  }
}
