import type { Value } from '../../../core/engine/protocol.ts'
import { recordAppend } from './definitions.ts'
import type { Decision, Entry, File, On, Server } from './definitions.ts'

const { note, send } = recordAppend

export const isPrimary = ({ self, members }: Server): boolean => members[0] === self
export const isRead = (_server: Server, { message }: On<'request'>): boolean => message.op === 'read'

const textOf = (value: Value): string => String(value)

// ---------------------------------------------------------------- §3.3 the primary

/**
 * Every attempt gets a place of its own: the primary does not know a record again. What an earlier one has left in some of the copies
 * stays there.
 */
export function append(server: Server, { from, message, config }: On<'request'>): Decision {
  const { self, members, disk } = server
  const { id, value = null } = message
  const entry: Entry = { id, value }
  const place = disk.file.length + 1
  const others = members.filter((member) => member !== self)
  const record = { place, id, client: from, missing: others }
  const begun = { ...server, disk: { file: [...disk.file, entry] } }
  const { patch, effects = [] } = config.rules['all-copies-first'] ? goOn(begun, record) : finish(begun, record)
  return {
    patch: { disk: begun.disk, ...patch },
    effects: [
      note('places', { client: from, value: textOf(value), place }),
      ...others.map((other) => send(other, { type: 'put', place, entry })),
      ...effects,
    ],
  }
}

export function hearStored(server: Server, { from, message: { place } }: On<'stored'>): Decision {
  const record = server.pending.find((each) => each.place === place)
  if (record === undefined) return {}
  return goOn(server, { ...record, missing: record.missing.filter((other) => other !== from) })
}

type Pending = Server['pending'][number]

const goOn = (server: Server, record: Pending): Decision =>
  record.missing.length === 0
    ? finish(server, record)
    : {
        patch: {
          pending: [...server.pending.filter(({ place }) => place !== record.place), record],
        },
      }

/** Other attempts at the same record no longer matter. */
function finish(server: Server, record: Pending): Decision {
  const { place, id, client } = record
  const value = server.disk.file[place - 1]?.value ?? null
  return {
    patch: { pending: server.pending.filter((each) => each.id !== id), done: record },
    effects: [
      note(record.missing.length === 0 ? 'done' : 'doesNotWait', { value: textOf(value), place, client }),
      send(client, { type: 'response', id, outcome: 'ok' }),
    ],
  }
}

// ---------------------------------------------------------------- §3.3 the other copies

export const sendOn = ({ members, self }: Server, { from, message: { id } }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'redirect', id, leader: members[0] ?? self })],
})

/** It writes at the place that it is told, whatever it has before it. */
export function put({ disk }: Server, { from, message: { place, entry } }: On<'put'>): Decision {
  const { file } = disk
  const stored = send(from, { type: 'stored', place })
  if (file[place - 1]) return { effects: [stored] }
  const gaps = Array.from({ length: place - 1 - file.length }, (_, i) => file.length + i + 1)
  const longer: File = [...file, ...gaps.map(() => null)]
  return {
    patch: { disk: { file: [...longer.slice(0, place - 1), entry, ...longer.slice(place)] } },
    effects: [...gaps.map((gap) => note('leavesGap', { place: gap })), stored],
  }
}

// ---------------------------------------------------------------- readers ask any copy

export function read({ disk: { file } }: Server, { from, message: { id } }: On<'request'>): Decision {
  const value = file.map((entry) => (entry === null ? '–' : textOf(entry.value))).join(' ')
  return { effects: [send(from, { type: 'response', id, outcome: 'ok', value, file })] }
}
