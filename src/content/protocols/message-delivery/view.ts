import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { ReplicaEntry, MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { text } from './definitions.ts'
import type { ChannelMessage, Charge, Client, Data, Effect, Server } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ context: { disk } }: NodeState<Server>): View {
  const missing = isNumbered(disk) ? [] : Object.values(disk.streams).flatMap((stream) => stream.missing)
  return {
    kind: 'other',
    label: labelOf(disk),
    ...(missing.length > 0 && { badge: `missing: ${missing.join(', ')}` }),
  }
}

/** One numbered stream: what is missing has a place. */
const isNumbered = ({ streams, effects }: Server['disk']): boolean =>
  Object.keys(streams).length === 1 && chunkedSlice(effects).every(({ n }) => n !== undefined)

function labelOf({ effects, charged }: Server['disk']): string {
  const accounts = Object.keys(charged)
  const charges = chunkedSlice(effects).filter(({ does }) => does === 'charge').length
  // Until something takes effect, a bank looks like any other receiver.
  if (effects.length === 0) return 'nothing yet'
  if (accounts.length === 0) return `${effects.length} shown`
  return `${charges} charge${charges === 1 ? '' : 's'}`
}

/** What took effect and what waits to, the accounts that were charged, and the keys that are kept. */
export function marks({ context: { disk, keys, begun, live } }: NodeState<Server>): readonly Visual[] {
  const streams = Object.values(disk.streams)
  return [
    createRow('effects', 'What took effect', effectsIn(disk)),
    {
      is: 'place',
      key: 'waiting',
      as: 'box',
      name: 'Waiting',
      items: [
        ...streams
          .flatMap((stream) => stream.held)
          .map((held): Item => ({
            text: text(held.value),
            state: 'open',
            description: `${text(held.value)} from ${held.from} waits for what was sent before it.`,
            op: held.id,
          })),
        ...begun.map(({ message: { id, account, amount } }): Item => ({
          text: `−${amount}`,
          state: 'open',
          description: `${amount} is still to be taken from ${account}: the key is stored, the charge is not.`,
          op: id,
        })),
      ],
    },
    createRow(
      'charged',
      'Taken from accounts',
      Object.entries(disk.charged).map(([account, taken]): Item => ({
        at: account,
        text: `−${taken}`,
        description: `${taken} has been taken from ${account}.`,
      })),
    ),
    createRow(
      'live',
      'Counted as they came',
      live === null ? [] : [{ at: 'charges', text: String(live), description: `Charges counted in memory: ${live}.` }],
    ),
    createRow(
      'keys',
      'Keys',
      keys.map(({ key, balance }): Item => ({
        at: key,
        text: String(balance),
        state: disk.keys.some((each) => each.key === key) ? 'plain' : 'open',
        description: `Whoever asks with the key ${key} again is told that ${balance} is left.`,
        op: key,
      })),
    ),
  ]
}

/** In the order in which they came, or by their numbers, with a gap for each that is missing. */
function effectsIn(disk: Server['disk']): readonly Item[] {
  const effects = chunkedSlice(disk.effects)
  if (!isNumbered(disk)) return effects.map((effect, i) => thing(effect, i + 1))
  const missing = Object.values(disk.streams).flatMap((stream) => stream.missing)
  return [
    ...effects.map((effect) => thing(effect, effect.n ?? 0)),
    ...missing.map((n): Item => ({
      at: n,
      text: String(n),
      state: 'empty',
      description: `Number ${n} is missing.`,
    })),
  ].toSorted((a, b) => Number(a.at) - Number(b.at))
}

const thing = (effect: Effect, at: number): Item => ({
  at,
  text: effectText(effect),
  description: inWords(effect),
  op: effect.id,
})

const effectText = ({ does, value }: Effect): string => (does === 'charge' ? `−${text(value)}` : text(value))

function inWords({ does, from, key, value, n }: Effect): string {
  if (does === 'charge') return `${text(value)} taken from ${key}, as ${from} asked.`
  return `${text(value)}, from ${from}${n === undefined ? '' : `, number ${n}`}.`
}

/** Each time that something has taken effect is a copy of its own: two copies of one operation are one too many. */
export const replica = ({ context }: NodeState<Server>): readonly ReplicaEntry[] =>
  chunkedSlice(context.disk.effects).map(({ id, key, value }, i) => ({
    key: `${key}[${i + 1}]`,
    value,
    op: id,
    state: 'committed',
  }))

export function clientView({ context }: NodeState<Client>): View {
  const { sent, unacked, pending } = context.disk
  const asks = pending === null ? 'idle' : `asks: ${pending.account} − ${pending.amount}`
  return {
    kind: 'client',
    label: sent.length === 0 ? asks : `sent ${sent.length}`,
    ...(unacked.length > 0 && { badge: `${unacked.length} unacknowledged` }),
  }
}

// ---------------------------------------------------------------- messages

export function label(sent: ChannelMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'data':
      return { text: dataText(sent), routine: false, carries: [sent.id] }
    case 'ack':
      return { text: 'ack', routine: true }
    case 'charge':
      return { text: chargeText(sent), routine: false, carries: [sent.id] }
    default:
      return undefined
  }
}

const dataText = ({ n, value }: Data): string => (n === undefined ? text(value) : `${n} · ${text(value)}`)

const chargeText = ({ account, amount, key }: Charge): string =>
  `${account} − ${amount}${key === undefined ? '' : ' · key'}`
