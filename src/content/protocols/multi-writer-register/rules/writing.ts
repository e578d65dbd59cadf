import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EventContext, NodeId } from '../../../../core/engine/protocol.ts'
import { nothing, union, vectorOf } from '../causality.ts'
import { counterStamp, later, risingStamp, stampText } from '../stamps.ts'
import type { Stamp } from '../stamps.ts'
import { checksClocks, DEFAULT_KEY, isLogical, othersOf, register, stampsItself } from '../definitions.ts'
import type { Asking, Config, Decision, Disk, On, RegisterRequest, Seen, Server } from '../definitions.ts'
import { orderText, pastOf, valueText } from '../versions.ts'
import type { Version } from '../versions.ts'
import { compared, spoken, take } from './merging.ts'
import { confirm } from './waiting.ts'

const { note, send } = register

// ---------------------------------------------------------------- what a client asks for

export const isRead = (_server: Server, { message }: On<'request'>): boolean => message.op === 'read'

export const isWrite = (_server: Server, { message }: On<'request'>): boolean => message.op === 'write'

const heldOf = ({ disk }: Server, { id, key = DEFAULT_KEY }: RegisterRequest): Version | undefined =>
  (disk.store[key] ?? []).find(({ op }) => op === id)

/** A repeated request whose write is here is not stamped again. */
export const isRepeated = (server: Server, { message }: On<'request'>): boolean =>
  message.op === 'write' && heldOf(server, message) !== undefined

/** A read is answered with what is here: null, a value, or a list of those that nobody has merged yet. */
export function read({ disk }: Server, { from, message }: On<'request'>): Decision {
  const held = disk.store[message.key ?? DEFAULT_KEY] ?? []
  const values = held.map(({ value }) => value)
  const value = values.length > 1 ? values : (values[0] ?? null)
  const response = { type: 'response', id: message.id, outcome: 'ok', value, seen: seenIn(held) } as const
  return { effects: [send(from, response)] }
}

/** What somebody has seen who has seen these: which writes, only vectors ask for. */
const seenIn = (held: readonly Version[]): Seen => ({
  stamp: held.reduce<Stamp | null>((highest, { stamp }) => later(highest, stamp), null),
  history: held
    .filter(({ stamp }) => stamp.kind === 'vector')
    .reduce((history, version) => union(history, pastOf(version)), nothing),
})

export function recognise(server: Server, event: On<'request'>): Decision {
  const { from, message } = event
  const held = heldOf(server, message)
  const { patch, effects = [] } = confirm(server, from, message, held && seenIn([held]), event)
  return { ...(patch && { patch }), effects: [...effects, note('recognised', { client: from }, 'routine')] }
}

export const refuseUnknown = (_: Server, { from, message }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'response', id: message.id, outcome: 'failed' })],
})

// ---------------------------------------------------------------- a write

/** Who must answer first: for a number, for what they hold, or whether the stamp can be true. */
function whoToAsk(server: Server, config: Config): readonly NodeId[] {
  if (config.order === 'sequencer') return isSequencer(server) ? [] : server.members.slice(0, 1)
  const asks = checksClocks(config) || (config.after === 'servers' && stampsItself(config))
  return asks ? othersOf(server) : []
}

const isSequencer = ({ self, members }: Server): boolean => self === members[0]

export function write(server: Server, event: On<'request'>): Decision {
  const { from: client, message: request, config } = event
  const waits = whoToAsk(server, config)
  if (waits.length === 0) return accept(server, client, request, null, event)
  const { id, key = DEFAULT_KEY, value = null } = request
  const stamp = checksClocks(config) ? stampFor(server, request, null, event) : null
  const asking: Asking = { client, request, waits, told: null }
  const others = server.asking.filter((each) => each.client !== client)
  return {
    patch: { asking: [...others, asking] },
    effects: [
      ...waits.map((peer) => send(peer, { type: 'ask', id, key, stamp })),
      note('asksFirst', { client, what: `${key} = ${valueText(value)}`, others: waits.join(', ') }, 'routine'),
    ],
  }
}

export function answer(server: Server, event: On<'ask'>): Decision {
  const { from, message, config } = event
  const { id, key, stamp } = message
  const aheadMs = stamp === null ? 0 : aheadOf(stamp, event)
  if (stamp && checksClocks(config) && aheadMs > config.maxAheadMs) {
    return {
      effects: [
        send(from, { type: 'tell', id, answer: 'tooFarAhead', stamp: null }),
        note('objects', { from, stamp: stampText(stamp), aheadMs: Math.round(aheadMs) }, 'surprising'),
      ],
    }
  }
  if (config.order === 'sequencer') return isSequencer(server) ? number(server, event) : {}
  const held = config.after === 'servers' ? (server.disk.store[key] ?? []) : []
  const highest = held.reduce<Stamp | null>((top, each) => later(top, each.stamp), null)
  return { effects: [send(from, { type: 'tell', id, answer: 'fine', stamp: highest })] }
}

/** How far a stamp is in the future of this server's clock; of a counter there is no telling. */
const aheadOf = ({ kind, time }: Stamp, { wall }: On<'ask'>): number =>
  kind === 'clock' ? (msToMicros(time) - wall) / 1000 : 0

function number(server: Server, { from, message }: On<'ask'>): Decision {
  const numbers = server.disk.numbers + 1
  const stamp = counterStamp(numbers)
  return {
    patch: { disk: { ...server.disk, numbers } },
    effects: [
      send(from, { type: 'tell', id: message.id, answer: 'fine', stamp }),
      note('numbers', { from, stamp: stampText(stamp) }, 'routine'),
    ],
  }
}

const askingOf = ({ asking }: Server, { from, message }: On<'tell'>): Asking | undefined =>
  asking.find(({ request, waits }) => request.id === message.id && waits.includes(from))

export function hear(server: Server, event: On<'tell'>): Decision {
  const { from, message } = event
  const found = askingOf(server, event)
  if (!found) return {}
  const others = server.asking.filter((each) => each !== found)
  const { client, request } = found
  if (message.answer === 'tooFarAhead') {
    return {
      patch: { asking: others },
      effects: [
        send(client, { type: 'redirect', id: request.id }),
        note('refuses', { by: from, client }, 'surprising'),
      ],
    }
  }
  const told = later(found.told, message.stamp)
  const waits = found.waits.filter((id) => id !== from)
  if (waits.length > 0) return { patch: { asking: [...others, { ...found, waits, told }] } }
  const { patch, effects = [] } = accept(server, client, request, told, event)
  return { patch: { ...patch, asking: others }, effects }
}

/** Stamps a write, keeps it if it is the newest, says OK whether or not, and sends it to the others. */
function accept(
  server: Server,
  client: NodeId,
  request: RegisterRequest,
  told: Stamp | null,
  event: EventContext<Config>,
): Decision {
  const { config } = event
  const { key = DEFAULT_KEY } = request
  const stamp = stampFor(server, request, told, event)
  const version = versionOf(server, client, request, stamp, event)
  const before = stamped(server.disk, stamp, config, told === null)
  const { disk, fit, effects: comparison } = take(before, key, version, config)
  const [held] = disk.store[key] ?? []
  const isDropped = held !== undefined && (fit === 'older' || fit === 'tieLost')
  const { patch, effects = [] } = confirm(server, client, request, seenIn([version]), event)
  return {
    patch: { ...patch, disk },
    effects: [
      ...effects,
      ...(isDropped && fit === 'older' ? [] : comparison),
      ...(isDropped
        ? [note('saysOkAndDrops', { ...compared(key, version, held), client }, 'surprising')]
        : [
            ...othersOf(server).map((id) => send(id, { type: 'replicate', key, version })),
            note('stamps', { client, what: spoken(key, version), stamp: orderText(version) }, 'routine'),
          ]),
    ],
  }
}

const versionOf = (
  { self }: Server,
  client: NodeId,
  { id, value = null, lot = 0, stamp: brought, seen }: RegisterRequest,
  stamp: Stamp,
  { config }: EventContext<Config>,
): Version => ({
  op: id,
  value,
  stamp,
  by: stamp === brought ? client : self,
  lot,
  seen: config.order === 'version vector' ? (seen?.history ?? nothing) : nothing,
})

// ---------------------------------------------------------------- what it is stamped

/** `told`: the highest stamp that others hold, or the sequencer's number; null where nobody was asked. */
function stampFor(
  { self, disk }: Server,
  request: RegisterRequest,
  told: Stamp | null,
  { wall, config }: EventContext<Config>,
): Stamp {
  const own = config.rules['stamps-rise'] || isLogical(config) ? disk.last : null
  const seen = config.after === 'client' ? (request.seen?.stamp ?? null) : null
  const floor = later(own, later(seen, told))
  switch (config.order) {
    case 'server clock':
    case 'hybrid':
      return risingStamp(wall, floor)
    case 'lamport':
      return counterStamp((floor?.time ?? 0) + 1)
    case 'client clock':
    case 'client counter':
      // Whoever asked before the knob was turned has not stamped it.
      return request.stamp ?? risingStamp(wall, floor)
    case 'sequencer':
      return told ?? counterStamp(disk.numbers + 1)
    case 'version vector':
      return { kind: 'vector', time: stampedBefore(self, disk, request.key) + 1, count: 0 }
  }
}

/** How many writes to a key this server has stamped: whatever replaced them has seen them. */
const stampedBefore = (self: string, { store }: Disk, key = DEFAULT_KEY): number =>
  Math.max(0, ...(store[key] ?? []).map((version) => vectorOf(pastOf(version))[self] ?? 0))

/** The disk after this server has stamped a write, or has let its client do so; `isOwnNumber`: as sequencer, to itself. */
function stamped(disk: Disk, stamp: Stamp, config: Config, isOwnNumber: boolean): Disk {
  const isNumbered = config.order === 'sequencer' && isOwnNumber
  return {
    ...disk,
    ...(isNumbered && { numbers: stamp.time }),
    ...(stampsItself(config) && { last: stamp }),
  }
}
