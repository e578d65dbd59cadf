import { chunkedListSlice } from '../../../../core/engine/chunked-list.ts'
import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../../core/engine/protocol.ts'
import { highestReachedByMajority } from '../../../../core/protocol-kit/quorum.ts'
import { getCommonLogPrefixBound, getLogEntryEpoch } from '../replicated-log.ts'
import { primaryBackupSpec } from '../definitions.ts'
import type {
  PrimaryBackupConfig,
  PrimaryBackupHandlerResult,
  PrimaryBackupInputEvent,
  PrimaryVolatileState,
  PrimaryBackupEventOf,
  BackupReplicationProgress,
  PrimaryBackupServer,
  LogShippingAck,
  UnackedWrite,
} from '../definitions.ts'
import { resetPrimaryFailureTimer } from './backup.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = primaryBackupSpec

export interface ServerActingAsPrimary extends PrimaryBackupServer {
  readonly primaryState: PrimaryVolatileState
}

export const isActingAsPrimary = (server: PrimaryBackupServer): server is ServerActingAsPrimary =>
  server.primaryState !== null

// Log shipping. Entries that have not been shipped yet are lost if the primary fails.

export interface LogShippingResult {
  readonly primaryState: PrimaryVolatileState
  readonly effects: readonly EngineEffect[]
}

const MAX_BATCH_ENTRIES = 100
const HEADER_BYTES = 200
const BYTES_PER_ENTRY = 50

/** Returns true if the primary sends each write to the backups at once. Only `async` mode can batch writes. */
export const shipsLogImmediately = ({ ack, shipEveryMs }: PrimaryBackupConfig): boolean =>
  ack !== 'async' || shipEveryMs === 0

export function shipLogBatch(
  server: PrimaryBackupServer,
  { config }: PrimaryBackupEventOf<'shipTimeout'>,
): PrimaryBackupHandlerResult {
  if (!isActingAsPrimary(server)) return {}
  const { primaryState, effects } = shipLogToAllBackups(server, config)
  if (shipsLogImmediately(config)) return { patch: { primaryState: { ...primaryState, isBatching: false } }, effects }
  return { patch: { primaryState }, effects: [...effects, startTimer('ship', config.shipEveryMs)] }
}

/** Ships unsent entries to every backup. If every backup is sent a message, the heartbeat timer restarts. */
export function shipLogToAllBackups(primary: ServerActingAsPrimary, config: PrimaryBackupConfig): LogShippingResult {
  const backups = Object.keys(primary.primaryState.backups)
  const behind = backups.filter((id) => isBehind(primary, id))
  const reachesAll = behind.length > 0 && behind.length === backups.length
  const start: LogShippingResult = {
    primaryState: primary.primaryState,
    effects: reachesAll ? [startTimer('heartbeat', config.heartbeatMs)] : [],
  }
  return behind.reduce((shipped, id) => {
    const { primaryState, effects } = shipTo({ ...primary, primaryState: shipped.primaryState }, id)
    return { primaryState, effects: [...shipped.effects, ...effects] }
  }, start)
}

const isBehind = ({ disk, primaryState }: ServerActingAsPrimary, id: NodeId): boolean =>
  (primaryState.backups[id]?.sentLength ?? 0) < disk.log.length

function shipTo({ disk, primaryState, commitIndex }: ServerActingAsPrimary, id: NodeId): LogShippingResult {
  const peer = primaryState.backups[id]
  const { epoch, log } = disk
  if (!peer || peer.sentLength >= log.length) return { primaryState, effects: [] }
  const entries = chunkedListSlice(log, peer.sentLength, peer.sentLength + MAX_BATCH_ENTRIES)
  const lastEpoch = getLogEntryEpoch(log, peer.sentLength)
  const message = { type: 'ship', epoch, length: peer.sentLength, lastEpoch, safe: commitIndex, entries } as const
  return {
    primaryState: withPeer(primaryState, id, { ...peer, sentLength: peer.sentLength + entries.length }),
    effects: [send(id, message, HEADER_BYTES + BYTES_PER_ENTRY * entries.length)],
  }
}

const withPeer = (state: PrimaryVolatileState, id: NodeId, peer: BackupReplicationProgress): PrimaryVolatileState => ({
  ...state,
  backups: { ...state.backups, [id]: peer },
})

/** Sends every backup a heartbeat, which also checks that the backup has all entries shipped so far. */
export function sendHeartbeatsToBackups(
  server: PrimaryBackupServer,
  { config }: PrimaryBackupEventOf<'heartbeatTimeout'>,
): PrimaryBackupHandlerResult {
  if (!isActingAsPrimary(server)) return {}
  const { disk, primaryState, commitIndex } = server
  const heartbeats = Object.entries(primaryState.backups).map(([id, { sentLength }]) => {
    const lastEpoch = getLogEntryEpoch(disk.log, sentLength)
    return send(id, { type: 'heartbeat', epoch: disk.epoch, length: sentLength, lastEpoch, safe: commitIndex })
  })
  return { effects: [...heartbeats, startTimer('heartbeat', config.heartbeatMs)] }
}

export interface PrimaryWithEffects {
  readonly primary: ServerActingAsPrimary
  readonly effects: readonly EngineEffect[]
}

/** Returns how many log entries are on enough servers for the `ack` setting (a majority for `async`). */
export function getReplicatedLogLength(primary: ServerActingAsPrimary, ack: PrimaryBackupConfig['ack']): number {
  const { members, disk, primaryState } = primary
  const own = disk.log.length
  const acked = Object.values(primaryState.backups).map((peer) => peer.ackedLength)
  switch (ack) {
    case 'semi-sync':
      return Math.max(0, ...acked)
    case 'sync':
      return Math.min(own, ...(disk.syncStandbys ?? members).map((id) => primaryState.backups[id]?.ackedLength ?? own))
    default: {
      // An entry from an older epoch is committed only through a later entry of the current epoch (Raft §5.4.2).
      const reached = highestReachedByMajority([own, ...acked])
      return getLogEntryEpoch(disk.log, reached) === disk.epoch ? reached : 0
    }
  }
}

/** Returns the length of the log prefix whose writes may be acknowledged to clients. */
export function getAckableLogLength(primary: ServerActingAsPrimary, { ack }: PrimaryBackupConfig): number {
  const isAsync = ack === 'async' || (ack === 'semi-sync' && primary.primaryState.isAsyncFallback)
  return isAsync ? primary.disk.log.length : getReplicatedLogLength(primary, ack)
}

/** Advances the commit index, acknowledges the writes that are ready, and updates the semi-sync timer. */
export function advanceCommitAndAck(
  before: PrimaryBackupServer,
  primary: ServerActingAsPrimary,
  event: PrimaryBackupInputEvent,
): PrimaryWithEffects {
  const ackable = getAckableLogLength(primary, event.config)
  const { unacked } = primary.primaryState
  const done = unacked.filter(({ length }) => length <= ackable)
  const remaining = done.length === 0 ? unacked : unacked.filter(({ length }) => length > ackable)
  const commitIndex = Math.max(primary.commitIndex, getReplicatedLogLength(primary, event.config.ack))
  return {
    primary: { ...primary, commitIndex, primaryState: { ...primary.primaryState, unacked: remaining } },
    effects: [
      ...done.map(ackWriteToClient),
      ...updateSemiSyncTimer(before.primaryState?.unacked[0], remaining[0], event),
    ],
  }
}

export const ackWriteToClient = ({ id, client, key }: Pick<UnackedWrite, 'id' | 'client' | 'key'>): EngineEffect =>
  send(client, { type: 'response', id, outcome: 'ok', ...(key !== undefined && { key }) })

function updateSemiSyncTimer(
  before: UnackedWrite | undefined,
  oldest: UnackedWrite | undefined,
  { mono, config: { ack, semiSyncTimeoutMs } }: PrimaryBackupInputEvent,
): readonly EngineEffect[] {
  if (ack !== 'semi-sync' || before?.length === oldest?.length) return []
  if (!oldest) return [stopTimer('semiSync')]
  return [startTimerUntil('semiSync', oldest.receivedAt + msToMicros(semiSyncTimeoutMs), mono)]
}

/** Falls back to asynchronous replication after a semi-sync timeout, until a standby catches up (as in MySQL). */
export function fallBackToAsync(
  server: PrimaryBackupServer,
  event: PrimaryBackupEventOf<'semiSyncTimeout'>,
): PrimaryBackupHandlerResult {
  if (!isActingAsPrimary(server) || event.config.ack !== 'semi-sync') return {}
  const primaryState = { ...server.primaryState, isAsyncFallback: true }
  const { primary, effects } = advanceCommitAndAck(server, { ...server, primaryState }, event)
  const waitedMs = Math.round(microsToMs(event.mono - (primaryState.unacked[0]?.receivedAt ?? event.mono)))
  return { patch: toPatch(primary), effects: [note('fellBack', { waitedMs }, 'surprising'), ...effects] }
}

const toPatch = ({ primaryState, commitIndex }: ServerActingAsPrimary): Partial<PrimaryBackupServer> => ({
  primaryState,
  commitIndex,
})

export function handleLogShippingAck(
  server: PrimaryBackupServer,
  event: PrimaryBackupEventOf<'shipAck'>,
): PrimaryBackupHandlerResult {
  const { from, message, mono, config } = event
  const before = server.primaryState?.backups[from]
  if (!isActingAsPrimary(server) || !before || message.epoch !== server.disk.epoch) return {}
  const peer = { ...updateProgress(server, before, message), lastAckAt: mono }
  const state = withPeer(server.primaryState, from, peer)
  const committed = advanceCommitAndAck(server, { ...server, primaryState: state }, event)
  const shipped = shipsLogImmediately(config)
    ? shipTo(committed.primary, from)
    : { primaryState: committed.primary.primaryState, effects: [] }
  const caughtUp = state.isAsyncFallback && peer.ackedLength === server.disk.log.length
  return {
    patch: {
      commitIndex: committed.primary.commitIndex,
      primaryState: caughtUp ? { ...shipped.primaryState, isAsyncFallback: false } : shipped.primaryState,
    },
    effects: [
      ...committed.effects,
      ...shipped.effects,
      ...(message.answer === 'has' ? [] : [note('goesBack', { from, next: peer.sentLength + 1 }, 'routine')]),
      ...(caughtUp ? [note('waitsAgain', { from })] : []),
      ...extendStepDownTimer(server.primaryState, state, event),
    ],
  }
}

/** Updates the primary's record of a backup's log. On a mismatch, rewinds to where the logs may still agree. */
function updateProgress(
  { disk }: ServerActingAsPrimary,
  peer: BackupReplicationProgress,
  ack: LogShippingAck,
): BackupReplicationProgress {
  if (ack.answer === 'has') {
    const ackedLength = Math.max(peer.ackedLength, ack.length)
    return { ...peer, ackedLength, sentLength: Math.max(peer.sentLength, ackedLength) }
  }
  const sentLength = getCommonLogPrefixBound(disk.log, ack.length, ack.lastEpoch)
  return { ...peer, sentLength, ackedLength: Math.min(peer.ackedLength, sentLength) }
}

/** Postpones the primary's step-down to `stepDownMs` after its latest contact with a majority. */
function extendStepDownTimer(
  before: PrimaryVolatileState,
  after: PrimaryVolatileState,
  { mono, config }: PrimaryBackupInputEvent,
): readonly EngineEffect[] {
  const contactAt = majorityContactAt(after, mono)
  if (config.failover !== 'automatic' || contactAt === majorityContactAt(before, mono)) return []
  return [startTimerUntil('stepDown', contactAt + msToMicros(config.stepDownMs), mono)]
}

const majorityContactAt = ({ backups }: PrimaryVolatileState, mono: Micros): Micros =>
  highestReachedByMajority([mono, ...Object.values(backups).map(({ lastAckAt }) => lastAckAt)])

/** Steps down after losing contact with a majority. Pending writes get no response, as their outcome is unknown. */
export function stepDownAsPrimary(
  { disk, primaryState }: PrimaryBackupServer,
  { mono, config }: PrimaryBackupEventOf<'stepDownTimeout'>,
): PrimaryBackupHandlerResult {
  const silentMs = primaryState ? Math.round(microsToMs(mono - majorityContactAt(primaryState, mono))) : 0
  return {
    patch: { disk: { ...disk, isPrimary: false }, knownPrimary: null },
    effects: [resetPrimaryFailureTimer(config), note('steppedDown', { silentMs, epoch: disk.epoch })],
  }
}

/** Stops the primary's timers, and sets the time of this server's last contact with a primary to now. */
export const stopPrimaryTimers = (
  _server: PrimaryBackupServer,
  { mono }: PrimaryBackupInputEvent,
): PrimaryBackupHandlerResult => ({
  patch: { lastHeardAt: mono },
  effects: (['heartbeat', 'ship', 'stepDown', 'semiSync', 'unpack'] as const).map(stopTimer),
})

export const isSetSyncStandbysCommand = (_server: PrimaryBackupServer, { op }: PrimaryBackupEventOf<'op'>): boolean =>
  op.op === 'reconfigure'

/** Sets the backups that must acknowledge each write in `sync` mode, from a list or a space-separated string. */
export function setSyncStandbys(
  server: PrimaryBackupServer,
  event: PrimaryBackupEventOf<'op'>,
): PrimaryBackupHandlerResult {
  const syncStandbys = parseStandbys(event.op.value, server)
  const updated = { ...server, disk: { ...server.disk, syncStandbys } }
  const committed = isActingAsPrimary(updated) ? advanceCommitAndAck(server, updated, event) : undefined
  const standbys = syncStandbys.length === 0 ? 'none' : syncStandbys.join(' and ')
  return {
    patch: { disk: updated.disk, ...(committed && toPatch(committed.primary)) },
    effects: [...(committed?.effects ?? []), note('reconfigured', { standbys })],
  }
}

function parseStandbys(value: unknown, { self, members }: PrimaryBackupServer): readonly NodeId[] {
  const text = Array.isArray(value) ? value.join(' ') : typeof value === 'string' ? value : ''
  const named = text.split(/[\s,]+/)
  return members.filter((id) => id !== self && named.includes(id))
}
