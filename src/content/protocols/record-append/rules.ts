import { recordAppendSpec } from './definitions.ts'
import type {
  GfsHandlerResult as Result,
  GfsRecord,
  GfsFileReplica,
  GfsEventOf as EventOf,
  ChunkserverState as State,
  PendingGfsAppend,
} from './definitions.ts'

const { note, send } = recordAppendSpec

export const isPrimaryChunkserver = ({ self, members }: State): boolean => members[0] === self
export const hasPendingAppends = ({ pending }: State): boolean => pending.length > 0
export const hasNoPendingAppends = (server: State): boolean => !hasPendingAppends(server)
export const isGfsReadRequest = (_server: State, { message }: EventOf<'request'>): boolean => message.op === 'read'

/**
 * Appends a record at the next offset and forwards it to the secondaries (§3.3). The primary does not deduplicate:
 * every retry gets a new offset, and earlier attempts stay in the replicas that they reached.
 */
export function handleRecordAppend(server: State, { from, message, config }: EventOf<'request'>): Result {
  const { self, members, disk } = server
  const { id, value = null } = message
  const entry: GfsRecord = { id, value }
  const offset = disk.file.length + 1
  const secondaries = members.filter((member) => member !== self)
  const record = { offset, id, client: from, awaiting: secondaries }
  const updated = { ...server, disk: { file: [...disk.file, entry] } }
  const { patch, effects = [] } = config.rules['all-copies-first']
    ? finishOrWait(updated, record)
    : acknowledge(updated, record)
  return {
    patch: { disk: updated.disk, ...patch },
    effects: [
      note('places', { client: from, value: String(value), place: offset }),
      ...secondaries.map((other) => send(other, { type: 'put', place: offset, entry })),
      ...effects,
    ],
  }
}

export function handleSecondaryAck(server: State, { from, message: { place } }: EventOf<'stored'>): Result {
  const record = server.pending.find((pending) => pending.offset === place)
  if (record === undefined) return {}
  return finishOrWait(server, { ...record, awaiting: record.awaiting.filter((other) => other !== from) })
}

const finishOrWait = (server: State, record: PendingGfsAppend): Result =>
  record.awaiting.length === 0
    ? acknowledge(server, record)
    : { patch: { pending: [...server.pending.filter(({ offset }) => offset !== record.offset), record] } }

/** Acknowledges an append to its client, and drops other pending attempts for the same record. */
function acknowledge(server: State, record: PendingGfsAppend): Result {
  const { offset, id, client } = record
  const value = server.disk.file[offset - 1]?.value ?? null
  return {
    patch: { pending: server.pending.filter((pending) => pending.id !== id), lastAcked: record },
    effects: [
      note(record.awaiting.length === 0 ? 'done' : 'doesNotWait', { value: String(value), place: offset, client }),
      send(client, { type: 'response', id, outcome: 'ok' }),
    ],
  }
}

export function redirectToGfsPrimary({ members, self }: State, { from, message }: EventOf<'request'>): Result {
  return { effects: [send(from, { type: 'redirect', id: message.id, leader: members[0] ?? self })] }
}

/** Writes a record at the offset chosen by the primary, leaving gaps for earlier records that have not arrived. */
export function writeRecordAtOffset({ disk }: State, { from, message: { place, entry } }: EventOf<'put'>): Result {
  const { file } = disk
  const ack = send(from, { type: 'stored', place })
  if (file[place - 1]) return { effects: [ack] }
  const gaps = Array.from({ length: place - 1 - file.length }, (_, i) => file.length + i + 1)
  const padded: GfsFileReplica = [...file, ...gaps.map(() => null)]
  return {
    patch: { disk: { file: [...padded.slice(0, place - 1), entry, ...padded.slice(place)] } },
    effects: [...gaps.map((gap) => note('leavesGap', { place: gap })), ack],
  }
}

export function serveGfsFileRead({ disk: { file } }: State, { from, message: { id } }: EventOf<'request'>): Result {
  const value = file.map((entry) => (entry === null ? '–' : String(entry.value))).join(' ')
  return { effects: [send(from, { type: 'response', id, outcome: 'ok', value, file })] }
}
