import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { ReplicaEntry, MessageLabel, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage, RequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { inLine, ownCustomers } from './definitions.ts'
import type { Request, Service, ServiceMessage } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ context: { atWork, line, open } }: NodeState<Service>): View {
  const does = atWork ? 'at work' : open.length > 0 ? 'waits' : 'idle'
  const waiting = line.length + open.length
  return { kind: 'other', label: does, ...(waiting > 1 && { badge: `${waiting} wait` }) }
}

/** Who waits in line, the one at work first; what was paid; how much is left of its work and its patience. */
export function marks({ context }: NodeState<Service>): readonly Visual[] {
  const { addresses, atWork, disk, open } = context
  const customers = ownCustomers(context)
  const isBox = disk.part.splitsTo !== null || (disk.part.asks.length === 0 && customers.length > 0)
  const remembered = [...Object.entries(disk.kept), ...addresses.map(({ key, node }): [string, Value] => [key, node])]
  const asked = open.flatMap(({ questions }) => questions.filter((each) => each.asked !== null))
  return [
    {
      is: 'place',
      key: 'line',
      as: 'queue',
      name: 'In line',
      items: [...(atWork ? [{ ...thingOf(atWork), state: 'open' as const }] : []), ...inLine(context).map(thingOf)],
    },
    ...(isBox
      ? [
          {
            is: 'place',
            key: 'customers',
            as: 'box',
            name: 'Customers',
            items: customers.map((text): Item => ({ text })),
          } as const,
        ]
      : []),
    ...(remembered.length > 0
      ? [
          {
            is: 'place',
            key: 'kept',
            as: 'box',
            name: 'Kept',
            items: remembered.map(([key, value]): Item => ({ text: `${key}: ${String(value)}` })),
          } as const,
        ]
      : []),
    createRow(
      'payments',
      'Payments',
      chunkedSlice(disk.payments).map(({ id, account, amount }, i): Item => ({
        at: i + 1,
        text: `−${amount}`,
        description: `${amount} taken from ${account}.`,
        op: id,
      })),
    ),
    { is: 'dial', key: 'work', timer: 'work', text: 'work' },
    { is: 'dial', key: 'move', timer: 'move', text: 'moves' },
    { is: 'dial', key: 'forget', timer: 'forget', text: 'forgets' },
    // Of many it would only tell who is due first.
    ...(asked.length === 1 ? [{ is: 'dial', key: 'answer', timer: 'answer', text: 'waits' } as const] : []),
  ]
}

const thingOf = ({ id, op, key, from }: Request): Item => ({
  text: key,
  description: `${from} asks: ${op} ${key}`.trimEnd(),
  op: id,
})

const asked = ({ op, key = '', value }: Pick<RequestMessage, 'op' | 'key' | 'value'>): string =>
  op === 'pay' && typeof value === 'number' ? `pay ${value}` : key || op

export const replica = ({ context }: NodeState<Service>): readonly ReplicaEntry[] =>
  chunkedSlice(context.disk.payments).map(({ id, account, amount }, i) => ({
    key: `${account}[${i + 1}]`,
    value: amount,
    op: id,
    state: 'committed',
  }))

// ---------------------------------------------------------------- messages

export function label(sent: ServiceMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'request':
    case 'call':
      return { text: asked(sent), routine: false }
    case 'answer':
      // An address is what was asked for; an amount is known to whoever paid it.
      return typeof sent.value === 'string' ? { text: sent.value, routine: false } : { text: 'done', routine: true }
    case 'redirect':
    case 'refuse':
      return { text: 'line is full', routine: false }
    case 'move':
      return { text: sent.customer, routine: false }
    case 'movedIn':
      return { text: 'is here', routine: true }
    default:
      return undefined
  }
}
