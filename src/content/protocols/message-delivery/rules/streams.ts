import { chunkedPush } from '../../../../core/engine/chunked-list.ts'
import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { channel, listed, text } from '../definitions.ts'
import type {
  Client,
  ClientDecision,
  Config,
  Decision,
  Effect,
  On,
  Outgoing,
  Server,
  ServerDisk,
  Stream,
  Unacked,
} from '../definitions.ts'

const { note, reply, send, startTimerUntil, stopTimer } = channel

// ---------------------------------------------------------------- a client sends

/** Messages for which it does not wait: the next one may leave before this one has arrived. */

export const isMessage = (_client: Client, { op }: On<'op'>): boolean => op.op === 'send'

/** The sender knows no more than that it has sent it. An acknowledgement may say more, later. */
export function sendMessage(client: Client, { op, mono, config }: On<'op'>): ClientDecision {
  const { disk, servers, self, transmissions } = client
  const to = op.to ?? servers[0] ?? self
  const n = (disk.numbers[to] ?? 0) + 1
  const message: Outgoing = { id: op.id, to, n, value: op.value ?? null }
  const unacked = config.acks ? [...disk.unacked, { ...message, sentAt: mono }] : disk.unacked
  return {
    patch: {
      disk: {
        ...disk,
        sent: chunkedPush(disk.sent, message),
        numbers: { ...disk.numbers, [to]: n },
        unacked,
      },
      transmissions: transmissions + 1,
    },
    effects: [
      transmit(message, config),
      note('sent', { what: text(message.value), to }, 'routine'),
      reply(op.id, 'unknown'),
      ...(config.acks ? [awaitAck(unacked, mono, config)] : []),
    ],
  }
}

const transmit = ({ id, to, n, value }: Outgoing, config: Config): EngineEffect =>
  send(to, { type: 'data', id, value, ...(config.rules['numbers'] && { n }) })

/** The timer runs for the message that has waited longest (RFC 6298, §5). */
export const awaitAck = ([oldest]: readonly Unacked[], mono: Micros, { resendMs }: Config): EngineEffect =>
  oldest ? startTimerUntil('resend', oldest.sentAt + msToMicros(resendMs), mono) : stopTimer('resend')

export function confirm({ disk }: Client, { from, message, mono, config }: On<'ack'>): ClientDecision {
  const known = disk.unacked.find(({ id }) => id === message.id)
  if (!known) return {}
  const unacked = disk.unacked.filter((each) => each !== known)
  return {
    patch: { disk: { ...disk, unacked } },
    effects: [
      ...(unacked[0] === disk.unacked[0] ? [] : [awaitAck(unacked, mono, config)]),
      reply(message.id, 'ok'),
      note('acknowledged', { from, what: text(known.value) }, 'routine'),
    ],
  }
}

/** The oldest goes out once more, and to the end of the line. */
export function resend({ disk, transmissions }: Client, { mono, config }: On<'resendTimeout'>): ClientDecision {
  const [oldest, ...others] = disk.unacked
  if (!oldest || !config.acks) return {}
  const unacked = [...others, { ...oldest, sentAt: mono }]
  const waitedMs = Math.round(microsToMs(mono - oldest.sentAt))
  return {
    patch: { disk: { ...disk, unacked }, transmissions: transmissions + 1 },
    effects: [
      transmit(oldest, config),
      note('resent', { what: text(oldest.value), to: oldest.to, waitedMs }),
      awaitAck(unacked, mono, config),
    ],
  }
}

// ---------------------------------------------------------------- a server receives

/** It shows the messages that come, and, where they are numbered, sees what is missing among them. */

const NEW_STREAM: Stream = { highest: 0, missing: [], held: [] }

const streamOf = ({ disk }: Server, { from }: On<'data'>): Stream => disk.streams[from] ?? NEW_STREAM

export const isUnnumbered = (_server: Server, { message }: On<'data'>): boolean => message.n === undefined

export function isRepetition(server: Server, event: On<'data'>): boolean {
  const { n } = event.message
  const { highest, missing } = streamOf(server, event)
  return n !== undefined && n <= highest && !missing.includes(n)
}

/** Without numbers every arrival is as good as any other. */
export const show = (server: Server, event: On<'data'>): Decision =>
  acknowledging(server, event, {
    patch: { disk: append(server.disk, [effectOf(event)]) },
    effects: [note('shown', { what: text(event.message.value), from: event.from }, 'routine')],
  })

/** The acknowledgement of the first may have been lost: the sender needs another. */
export const showOnce = (server: Server, event: On<'data'>): Decision =>
  acknowledging(server, event, {
    patch: {},
    effects: [note('repetition', { what: text(event.message.value), from: event.from })],
  })

export function place(server: Server, event: On<'data'>): Decision {
  const arrived = effectOf(event)
  const before = streamOf(server, event)
  const noticed = withArrival(before, arrived)
  const [shown, held] = released(noticed, event.config)
  const streams = { ...server.disk.streams, [event.from]: { ...noticed, held } }
  return acknowledging(server, event, {
    patch: { disk: append({ ...server.disk, streams }, shown) },
    effects: tell(before, noticed, arrived, shown),
  })
}

const effectOf = ({ from, message: { id, value, n } }: On<'data'>): Effect => ({
  id,
  from,
  does: 'message',
  key: '',
  value,
  ...(n !== undefined && { n }),
})

const append = (disk: ServerDisk, effects: readonly Effect[]): ServerDisk => ({
  ...disk,
  effects: effects.reduce((list, effect) => chunkedPush(list, effect), disk.effects),
})

/** It is acknowledged once it is stored, shown or not: whoever acknowledges a message has become answerable for it. */
function acknowledging(
  { transmissions }: Server,
  { from, message, config }: On<'data'>,
  { patch, effects }: Required<Decision>,
): Decision {
  if (!config.acks) return { patch, effects }
  return {
    patch: { ...patch, transmissions: transmissions + 1 },
    effects: [...effects, send(from, { type: 'ack', id: message.id })],
  }
}

/** The numbers between the highest so far and a higher one that comes are missing: lost, or only late. */
function withArrival({ highest, missing, held }: Stream, arrived: Effect): Stream {
  const { n = highest + 1 } = arrived
  return {
    highest: Math.max(highest, n),
    missing:
      n <= highest
        ? missing.filter((each) => each !== n)
        : [...missing, ...Array.from({ length: n - highest - 1 }, (_, i) => highest + 1 + i)],
    held: [...held, arrived].toSorted((a, b) => numberOf(a) - numberOf(b)),
  }
}

const numberOf = ({ n = 0 }: Effect): number => n

/** What may be shown now, and what must wait for a number that is missing. */
function released(
  { missing: [first = Infinity], held }: Stream,
  { early }: Config,
): readonly [shown: readonly Effect[], held: readonly Effect[]] {
  if (early === 'show') return [held, []]
  return [held.filter((each) => numberOf(each) < first), held.filter((each) => numberOf(each) > first)]
}

function tell(before: Stream, after: Stream, arrived: Effect, shown: readonly Effect[]): readonly EngineEffect[] {
  const what = text(arrived.value)
  const told: EngineEffect[] = []
  const fresh = after.missing.filter((n) => !before.missing.includes(n))
  if (fresh.length > 0) told.push(note('gapSeen', { what, missing: numbers(fresh) }, 'surprising'))
  if (!shown.includes(arrived)) {
    const awaited = after.missing.filter((n) => n < numberOf(arrived))
    told.push(note('heldBack', { what, missing: numbers(awaited) }))
  } else if (before.missing.includes(numberOf(arrived))) {
    told.push(note('gapFilled', { what, shown: listed(shown.map(({ value }) => text(value))) }))
  } else {
    told.push(note('shown', { what, from: arrived.from }, 'routine'))
  }
  return told
}

/** `number 2`, `numbers 2 and 3` */
const numbers = (list: readonly number[]): string => `number${list.length === 1 ? '' : 's'} ${listed(list.map(String))}`
