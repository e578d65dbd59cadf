import { chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import type { MessageLabel, NodeState, Value, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { createLogReplicaAccessors } from '../../../core/protocol-kit/log-replica-accessors.ts'
import type { ClientServerMessage, ClientRequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getQueuedServiceRequests, getUnmigratedCustomers } from './definitions.ts'
import type { ServiceRequest, ServiceNodeState, ServiceCallMessage } from './definitions.ts'

export function viewServiceNode({ context: { current, queue, open } }: NodeState<ServiceNodeState>): NodeRoleDisplay {
  const status = current ? 'busy' : open.length > 0 ? 'waiting' : 'idle'
  const waiting = queue.length + open.length
  return { kind: 'other', label: status, ...(waiting > 1 && { badge: `${waiting} pending` }) }
}

/** Shows the queue (current request first), customers, stored values, payments and timer countdowns. */
export function getServiceVisuals({ context }: NodeState<ServiceNodeState>): readonly ProtocolVisual[] {
  const { addresses, current, disk, open } = context
  const customers = getUnmigratedCustomers(context)
  const hasCustomers = disk.spec.splitsTo !== null || (disk.spec.asks.length === 0 && customers.length > 0)
  const entries = [...Object.entries(disk.store), ...addresses.map(({ key, node }): [string, Value] => [key, node])]
  const inFlight = open.flatMap(({ calls }) => calls.filter((call) => call.callee !== null))
  const queue = getQueuedServiceRequests(context).map(toRequestItem)
  if (current) queue.unshift({ ...toRequestItem(current), state: 'open' })
  const stored = entries.map(([key, value]) => `${key}: ${String(value)}`)
  const payments = chunkedListSlice(disk.payments).map(({ id, account, amount }, i): CollectionVisualItem => {
    return { at: i + 1, text: `−${amount}`, description: `${amount} was charged to ${account}.`, op: id }
  })
  return [
    { is: 'place', key: 'line', as: 'queue', name: 'Queue', items: queue },
    ...(hasCustomers ? [createBox('customers', 'Customers', customers)] : []),
    ...(stored.length > 0 ? [createBox('kept', 'Stored values', stored)] : []),
    createCollectionRowVisual('payments', 'Payments', payments),
    { is: 'dial', key: 'work', timer: 'work', text: 'work' },
    { is: 'dial', key: 'move', timer: 'move', text: 'migration' },
    { is: 'dial', key: 'forget', timer: 'forget', text: 'TTL' },
    // With several calls in flight, the countdown would show only the earliest deadline.
    ...(inFlight.length === 1
      ? [{ is: 'dial', key: 'answer', timer: 'answer', text: 'timeout in {time}' } as const]
      : []),
  ]
}

function createBox(key: string, name: string, texts: readonly string[]): ProtocolVisual {
  return { is: 'place', key, as: 'box', name, items: texts.map((text) => ({ text })) }
}

const toRequestItem = ({ id, key, from }: ServiceRequest): CollectionVisualItem => ({
  text: key,
  description: key === '' ? `Request from ${from}` : `Request from ${from} for ${key}`,
  op: id,
})

const formatRequest = ({ op, key = '', value }: Pick<ClientRequestMessage, 'op' | 'key' | 'value'>): string =>
  op === 'pay' && typeof value === 'number' ? `pay ${value}` : key || op

export const paymentReplicaAccessors = createLogReplicaAccessors({
  getLog: ({ disk }: ServiceNodeState) => disk.payments,
  toEntry: ({ id, account, amount }, state, i) => ({ key: `${account}[${i + 1}]`, value: amount, op: id, state }),
})

export function labelServiceMessage(message: ServiceCallMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'request':
    case 'call':
      return { text: formatRequest(message), routine: false }
    case 'answer':
      // Show a string value, such as an address. An amount would only repeat the request.
      return typeof message.value === 'string'
        ? { text: message.value, routine: false }
        : { text: 'done', routine: true }
    case 'redirect':
    case 'refuse':
      return { text: 'queue full', routine: false }
    case 'move':
      return { text: message.customer, routine: false }
    case 'movedIn':
      return { text: 'migrated', routine: true }
    default:
      return undefined
  }
}
