import { chunkedListAt, chunkedListPush } from '../../../../core/engine/chunked-list.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import { applyLoggedWrite, highestRowId } from '../replicated-log.ts'
import { primaryBackupSpec } from '../definitions.ts'
import type {
  PrimaryBackupHandlerResult,
  PrimaryVolatileState,
  PrimaryBackupEventOf,
  PrimaryBackupServer,
} from '../definitions.ts'
import {
  ackWriteToClient,
  getAckableLogLength,
  isActingAsPrimary,
  advanceCommitAndAck,
  shipsLogImmediately,
  shipLogToAllBackups,
} from './primary.ts'
import type { ServerActingAsPrimary, LogShippingResult, PrimaryWithEffects } from './primary.ts'

const { note, send, startTimer } = primaryBackupSpec

type Request = PrimaryBackupEventOf<'request'>

export function redirectToPrimary(
  { knownPrimary }: PrimaryBackupServer,
  { from, message }: Request,
): PrimaryBackupHandlerResult {
  const leader = knownPrimary !== null && { leader: knownPrimary }
  return { effects: [send(from, { type: 'redirect', id: message.id, ...leader })] }
}

export function serveRequestAsPrimary(server: PrimaryBackupServer, event: Request): PrimaryBackupHandlerResult {
  if (!isActingAsPrimary(server)) return {}
  const { id, op, key = DEFAULT_KEY } = event.message
  if (op === 'write' || op === 'insert') return handleWrite(server, event)
  if (op !== 'read') return { effects: [send(event.from, { type: 'response', id, outcome: 'failed' })] }
  // A read also sees uncommitted writes (MongoDB's read concern "local").
  const value = server.primaryState.database.values[key] ?? null
  return { effects: [send(event.from, { type: 'response', id, outcome: 'ok', value })] }
}

const DEFAULT_KEY = 'x'

function handleWrite(primary: ServerActingAsPrimary, event: Request): PrimaryBackupHandlerResult {
  const { session, serial } = event.message
  const last = primary.primaryState.database.sessions[session]
  if (last && serial < last.serial) return {}
  if (last && serial === last.serial) return handleDuplicate(primary, event, last.length)
  const { primary: written, effects: notes } = append(primary, event)
  const committed = advanceCommitAndAck(primary, written, event)
  const shipped = shipsLogImmediately(event.config)
    ? shipLogToAllBackups(committed.primary, event.config)
    : scheduleBatch(committed.primary.primaryState, event.config.shipEveryMs)
  return {
    patch: { disk: written.disk, commitIndex: committed.primary.commitIndex, primaryState: shipped.primaryState },
    effects: [...notes, ...committed.effects, ...shipped.effects],
  }
}

function append(
  primary: ServerActingAsPrimary,
  { from: client, message, mono: receivedAt, config }: Request,
): PrimaryWithEffects {
  const { disk, primaryState } = primary
  const { id, session, serial, value = null } = message
  const row = message.op === 'insert' ? nextRowId(client, primaryState, config.firstId) : undefined
  const key = row?.key ?? message.key ?? DEFAULT_KEY
  const entry = { id, session, serial, key, value }
  const log = chunkedListPush(disk.log, { epoch: disk.epoch, write: entry })
  const { length } = log
  return {
    primary: {
      ...primary,
      disk: { ...disk, log },
      primaryState: {
        ...primaryState,
        database: applyLoggedWrite(primaryState.database, entry, length),
        unacked: [...primaryState.unacked, { id, client, length, receivedAt, ...(row && { key }) }],
      },
    },
    effects: row ? [row.reason] : [],
  }
}

/** Returns the highest local row id plus one (MySQL's AUTO_INCREMENT). May reuse the id of an unreplicated row. */
function nextRowId(client: NodeId, { database }: PrimaryVolatileState, firstId: number) {
  const highest = highestRowId(database)
  const id = highest === 0 ? firstId : highest + 1
  const reason = highest === 0 ? note('firstRow', { client, id }) : note('nextRow', { client, highest, id })
  return { key: String(id), reason }
}

function scheduleBatch(primaryState: PrimaryVolatileState, shipEveryMs: number): LogShippingResult {
  if (primaryState.isBatching) return { primaryState, effects: [] }
  return { primaryState: { ...primaryState, isBatching: true }, effects: [startTimer('ship', shipEveryMs)] }
}

/** Handles a retried write: does not append it again, and acknowledges it once the original can be acknowledged. */
function handleDuplicate(primary: ServerActingAsPrimary, event: Request, length: number): PrimaryBackupHandlerResult {
  const { from: client, message, mono: receivedAt, config } = event
  const { primaryState, disk } = primary
  const { id } = message
  const key = message.op === 'insert' ? chunkedListAt(disk.log, length - 1)?.write?.key : undefined
  const row = key === undefined ? {} : { key }
  const duplicateNote = note('recognised', { client })
  if (length <= getAckableLogLength(primary, config))
    return { effects: [ackWriteToClient({ id, client, ...row }), duplicateNote] }
  if (primaryState.unacked.some((write) => write.id === id)) return { effects: [duplicateNote] }
  const unacked = [...primaryState.unacked, { id, client, length, receivedAt, ...row }]
  return { patch: { primaryState: { ...primaryState, unacked } }, effects: [duplicateNote] }
}
