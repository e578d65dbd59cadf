import { chunkedAt, chunkedPush } from '../../../../core/engine/chunked-list.ts'
import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import type { ResponseMessage } from '../../../../core/protocol-kit/client-messages.ts'
import { apply, highestId } from '../log.ts'
import { primaryBackup } from '../definitions.ts'
import type { Decision, Office, On, Server } from '../definitions.ts'
import { answer, answerable, holdsOffice, settle, shipsAtOnce, shipToAll } from './leading.ts'
import type { Primary, Shipped } from './leading.ts'

const { note, send, startTimer } = primaryBackup

/** What a client asks for, and what it is told. */

type Request = On<'request'>

/** Not the primary: says who is, if it knows. */
export function redirect({ leader }: Server, { from, message }: Request): Decision {
  const { id } = message
  return {
    effects: [send(from, leader === null ? { type: 'redirect', id } : { type: 'redirect', id, leader })],
  }
}

export function serve(server: Server, event: Request): Decision {
  if (!holdsOffice(server)) return {}
  switch (event.message.op) {
    case 'read':
      return { effects: [read(server.office, event)] }
    case 'write':
    case 'insert':
      return write(server, event)
    default:
      return { effects: [respond(event, 'failed')] }
  }
}

const DEFAULT_KEY = 'x'

/** A primary reads what it has itself, safe or not: MongoDB's read concern "local". */
const read = ({ database }: Office, event: Request): EngineEffect =>
  respond(event, 'ok', database.values[event.message.key ?? DEFAULT_KEY] ?? null)

const respond = (
  { from, message }: Request,
  outcome: ResponseMessage['outcome'],
  value?: ResponseMessage['value'],
): EngineEffect => send(from, { type: 'response', id: message.id, outcome, ...(value !== undefined && { value }) })

function write(primary: Primary, event: Request): Decision {
  const { session, serial } = event.message
  const known = primary.office.database.sessions[session]
  if (known && serial < known.serial) return {}
  if (known && serial === known.serial) return writtenBefore(primary, event, known.length)
  const { primary: written, effects: told } = append(primary, event)
  const settled = settle(primary, written, event)
  const shipped = shipsAtOnce(event.config)
    ? shipToAll(settled.primary, event.config)
    : batch(settled.primary.office, event.config.shipEveryMs)
  return {
    patch: { disk: written.disk, safe: settled.primary.safe, office: shipped.office },
    effects: [...told, ...settled.effects, ...shipped.effects],
  }
}

interface Appended {
  readonly primary: Primary
  readonly effects: readonly EngineEffect[]
}

function append(primary: Primary, { from: client, message, mono: since, config }: Request): Appended {
  const { disk, office } = primary
  const { id, session, serial, value = null } = message
  const row = message.op === 'insert' ? rowFor(client, office, config.firstId) : undefined
  const key = row?.key ?? message.key ?? DEFAULT_KEY
  const entry = { id, session, serial, key, value }
  const log = chunkedPush(disk.log, { epoch: disk.epoch, write: entry })
  const { length } = log
  return {
    primary: {
      ...primary,
      disk: { ...disk, log },
      office: {
        ...office,
        database: apply(office.database, entry, length),
        waiting: [...office.waiting, { id, client, length, since, ...(row && { key }) }],
      },
    },
    effects: row ? [row.reason] : [],
  }
}

/** One more than the highest id that this server has: MySQL's AUTO_INCREMENT. Of rows that it never received it knows nothing. */
function rowFor(client: NodeId, { database }: Office, firstId: number): { key: string; reason: EngineEffect } {
  const highest = highestId(database)
  const id = highest === 0 ? firstId : highest + 1
  const reason = highest === 0 ? note('firstRow', { client, id }) : note('nextRow', { client, highest, id })
  return { key: String(id), reason }
}

/** The entry waits for the next batch. */
function batch(office: Office, shipEveryMs: number): Shipped {
  if (office.batching) return { office, effects: [] }
  return { office: { ...office, batching: true }, effects: [startTimer('ship', shipEveryMs)] }
}

/** A repeated request is not written again, but answered when the first would have been. */
function writtenBefore(primary: Primary, event: Request, length: number): Decision {
  const { from: client, message, mono: since, config } = event
  const { office, disk } = primary
  const { id } = message
  const key = message.op === 'insert' ? chunkedAt(disk.log, length - 1)?.write?.key : undefined
  const row = key === undefined ? {} : { key }
  const recognised = note('recognised', { client })
  if (length <= answerable(primary, config)) return { effects: [answer({ id, client, ...row }), recognised] }
  if (office.waiting.some((each) => each.id === id)) return { effects: [recognised] }
  const waiting = [...office.waiting, { id, client, length, since, ...row }]
  return { patch: { office: { ...office, waiting } }, effects: [recognised] }
}
