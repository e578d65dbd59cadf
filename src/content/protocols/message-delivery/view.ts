import { formatFlatValue, countWithNoun } from '../../../lib/format-text.ts'
import { chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { createLogReplicaAccessors } from '../../../core/protocol-kit/log-replica-accessors.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type {
  DeliveryMessage,
  ChargeRequest,
  DeliveryClientState,
  StreamDataMessage,
  AppliedDeliveryOrCharge,
  DeliveryServerState,
} from './definitions.ts'

export function viewDeliveryNode({ context: { disk } }: NodeState<DeliveryServerState>): NodeRoleDisplay {
  const missing = isSingleNumberedStream(disk) ? [] : Object.values(disk.streams).flatMap((stream) => stream.missing)
  return {
    kind: 'other',
    label: getServerLabel(disk),
    ...(missing.length > 0 && { badge: `missing: ${missing.join(', ')}` }),
  }
}

/** Returns true if a server has received only numbered messages, all from one sender. */
const isSingleNumberedStream = ({ streams, effects }: DeliveryServerState['disk']): boolean =>
  Object.keys(streams).length === 1 && chunkedListSlice(effects).every(({ n }) => n !== undefined)

function getServerLabel({ effects, charged }: DeliveryServerState['disk']): string {
  const accounts = Object.keys(charged)
  const charges = chunkedListSlice(effects).filter(({ kind }) => kind === 'charge').length
  // A server cannot be identified as a bank until it has applied a charge.
  if (effects.length === 0) return 'nothing yet'
  if (accounts.length === 0) return `${effects.length} delivered`
  return countWithNoun(charges, 'charge')
}

export function getDeliveryVisuals({ context }: NodeState<DeliveryServerState>): readonly ProtocolVisual[] {
  const { disk, keys, pendingCharges, liveCount } = context
  const waiting = [
    ...Object.values(disk.streams)
      .flatMap((stream) => stream.buffered)
      .map(({ id, from, value }): CollectionVisualItem => ({
        text: formatFlatValue(value),
        state: 'open',
        description: `${formatFlatValue(value)} from ${from} is buffered until the earlier messages arrive.`,
        op: id,
      })),
    ...pendingCharges.map(({ message: { id, account, amount } }): CollectionVisualItem => ({
      text: `−${amount}`,
      state: 'open',
      description: `The idempotency key is stored, but ${amount} has not been charged to ${account} yet.`,
      op: id,
    })),
  ]
  const totals = Object.entries(disk.charged).map(([account, total]) => ({
    at: account,
    text: `−${total}`,
    description: `A total of ${total} has been charged to ${account}.`,
  }))
  const count = { at: 'charges', text: String(liveCount), description: `Charges counted in memory: ${liveCount}.` }
  const keyItems = keys.map(({ key, balance }): CollectionVisualItem => ({
    at: key,
    text: String(balance),
    state: disk.keys.some((record) => record.key === key) ? 'plain' : 'open',
    description: `A retry with the key ${key} receives the stored response (balance ${balance}).`,
    op: key,
  }))
  return [
    createCollectionRowVisual('effects', 'Messages and charges', getEffectItems(disk)),
    { is: 'place', key: 'waiting', as: 'box', name: 'Pending', items: waiting },
    createCollectionRowVisual('charged', 'Total charged', totals),
    createCollectionRowVisual('live', 'In-memory count', liveCount === null ? [] : [count]),
    createCollectionRowVisual('keys', 'Idempotency keys', keyItems),
  ]
}

/** Returns display items for a server's messages and charges. A single numbered stream also shows its gaps. */
function getEffectItems(disk: DeliveryServerState['disk']): readonly CollectionVisualItem[] {
  const effects = chunkedListSlice(disk.effects)
  if (!isSingleNumberedStream(disk)) return effects.map((effect, i) => toEffectItem(effect, i + 1))
  const missing = Object.values(disk.streams).flatMap((stream) => stream.missing)
  return [
    ...effects.map((effect) => toEffectItem(effect, effect.n ?? 0)),
    ...missing.map((n): CollectionVisualItem => ({
      at: n,
      text: String(n),
      state: 'empty',
      description: `Message number ${n} is missing.`,
    })),
  ].toSorted((a, b) => Number(a.at) - Number(b.at))
}

const toEffectItem = (effect: AppliedDeliveryOrCharge, at: number): CollectionVisualItem => ({
  at,
  text: `${effect.kind === 'charge' ? '−' : ''}${formatFlatValue(effect.value)}`,
  description: describeEffect(effect),
  op: effect.id,
})

function describeEffect({ kind, from, key, value, n }: AppliedDeliveryOrCharge): string {
  if (kind === 'charge') return `${formatFlatValue(value)} was charged to ${key} at the request of ${from}.`
  return `${formatFlatValue(value)}, from ${from}${n === undefined ? '' : `, number ${n}`}.`
}

/** Lists every delivery and charge separately, so that checkers can detect an operation applied twice. */
export const deliveryReplicaAccessors = createLogReplicaAccessors({
  getLog: ({ disk }: DeliveryServerState) => disk.effects,
  toEntry: ({ id, key, value }, state, i) => ({ key: `${key}[${i + 1}]`, value, op: id, state }),
})

export function viewDeliveryClient({ context }: NodeState<DeliveryClientState>): NodeRoleDisplay {
  const { sent, unacked, pending } = context.disk
  const requestLabel = pending === null ? 'idle' : `paying ${pending.amount} (${pending.account})`
  return {
    kind: 'client',
    label: sent.length === 0 ? requestLabel : `sent ${sent.length}`,
    ...(unacked.length > 0 && { badge: `${unacked.length} unacknowledged`, timer: 'resend' }),
    ...(pending && { timer: 'answer' }),
  }
}

export function labelDeliveryMessage(message: DeliveryMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'data':
      return { text: dataText(message), routine: false, carries: [message.id] }
    case 'ack':
      return { text: 'ack', routine: true }
    case 'charge':
      return { text: chargeText(message), routine: false, carries: [message.id] }
    default:
      return undefined
  }
}

const dataText = ({ n, value }: StreamDataMessage): string =>
  n === undefined ? formatFlatValue(value) : `${n} · ${formatFlatValue(value)}`

const chargeText = ({ account, amount, key }: ChargeRequest): string =>
  `${account} − ${amount}${key === undefined ? '' : ' · key'}`
