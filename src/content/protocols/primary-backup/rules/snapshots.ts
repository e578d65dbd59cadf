import { microsToMs } from '../../../../core/engine/protocol.ts'
import { rebuildStoreFromLog } from '../replicated-log.ts'
import { primaryBackupSpec } from '../definitions.ts'
import type {
  PrimaryBackupHandlerResult,
  PrimaryBackupInputEvent,
  PrimaryBackupEventOf,
  PrimaryBackupServer,
} from '../definitions.ts'
import { isActingAsPrimary } from './primary.ts'

const { note, send, startTimer } = primaryBackupSpec

/** Schedules the next snapshot (a copy that later writes do not affect), unless `snapshotEveryMs` is 0. */
export const scheduleSnapshot = (
  _server: PrimaryBackupServer,
  { config: { snapshotEveryMs } }: PrimaryBackupInputEvent,
): PrimaryBackupHandlerResult => (snapshotEveryMs === 0 ? {} : { effects: [startTimer('snapshot', snapshotEveryMs)] })

export function takePrimaryBackupSnapshot(
  server: PrimaryBackupServer,
  event: PrimaryBackupEventOf<'snapshotTimeout'>,
): PrimaryBackupHandlerResult {
  const { values } = server.primaryState?.database ?? rebuildStoreFromLog(server.disk.log)
  return {
    ...scheduleSnapshot(server, event),
    patch: { disk: { ...server.disk, snapshot: { takenAt: event.mono, values } } },
  }
}

export const isSnapshotRestoreRequest = (
  _server: PrimaryBackupServer,
  { message }: PrimaryBackupEventOf<'request'>,
): boolean => message.op === 'recover'

/** Starts restoring a key from the snapshot. The server rejects other requests for `unpackMs`. */
export function startSnapshotRestore(
  server: PrimaryBackupServer,
  { from, message, mono, config }: PrimaryBackupEventOf<'request'>,
): PrimaryBackupHandlerResult {
  const { id, key = '' } = message
  const { snapshot } = server.disk
  if (!isActingAsPrimary(server) || snapshot?.values[key] === undefined) {
    return { effects: [send(from, { type: 'response', id, outcome: 'failed' }), note('noSnapshot', { key })] }
  }
  return {
    patch: { primaryState: { ...server.primaryState, pendingRestore: { id, client: from, key } } },
    effects: [
      startTimer('unpack', config.unpackMs),
      note('unpacks', { key, agoMs: Math.round(microsToMs(mono - snapshot.takenAt)) }),
    ],
  }
}

export const isRestoringSnapshot = ({ primaryState }: PrimaryBackupServer): boolean =>
  primaryState !== null && primaryState.pendingRestore !== null

/** Rejects a request during a restore. A retry of the restore request is ignored, since it is answered later. */
export const rejectWhileRestoring = (
  { primaryState }: PrimaryBackupServer,
  { from, message: { id } }: PrimaryBackupEventOf<'request'>,
): PrimaryBackupHandlerResult =>
  id === primaryState?.pendingRestore?.id ? {} : { effects: [send(from, { type: 'response', id, outcome: 'failed' })] }

export function finishKeyRestoreOnPrimary(server: PrimaryBackupServer): PrimaryBackupHandlerResult {
  if (!isActingAsPrimary(server) || server.primaryState.pendingRestore === null) return {}
  const { id, client, key } = server.primaryState.pendingRestore
  const value = server.disk.snapshot?.values[key] ?? null
  return {
    patch: { primaryState: { ...server.primaryState, pendingRestore: null } },
    effects: [send(client, { type: 'response', id, outcome: 'ok', value })],
  }
}
