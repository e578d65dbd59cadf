import type {
  ReplicaEntry,
  MessageLabel,
  NodeId,
  NodeState,
  Value,
  NodeRoleDisplay,
} from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { CrdtMessage, CrdtGossipMessage, CrdtNodeState } from './definitions.ts'
import { getPnCounterReplicaIds, getReplicaNetIncrements, type PnCounter } from './types/pn-counter.ts'
import type { LwwRegister } from './types/lww-register.ts'
import type { OrSet } from './types/or-set.ts'
import { toCrdtReplicaEntries, readCrdtValues, countCrdtStateEntries, formatCrdtValue } from './types/crdt-state.ts'

const MAX_LABEL_KEYS = 2

/** Labels a replica with its first few values, such as `likes = 5`. */
export function viewCrdtNode({ context }: NodeState<CrdtNodeState>): NodeRoleDisplay {
  const values = readCrdtValues(context.disk.state)
  const labels = values.slice(0, MAX_LABEL_KEYS).map(([key, value]) => `${key} = ${formatCrdtValue(value)}`)
  if (values.length > MAX_LABEL_KEYS) labels.push('…')
  return { kind: 'other', label: labels.join(', ') || 'empty' }
}

export function getCrdtVisuals({ context }: NodeState<CrdtNodeState>): readonly ProtocolVisual[] {
  const { counters, sets, registers, siblings } = context.disk.state
  return [
    ...Object.entries(counters).map(([key, counter]) =>
      createCollectionRowVisual(`counter ${key}`, `Counter ${key}`, counterItems(key, counter)),
    ),
    ...Object.entries(sets).map(([key, set]) =>
      createCollectionRowVisual(`set ${key}`, `Set ${key}`, setItems(key, set)),
    ),
    createCollectionRowVisual('registers', 'Registers', Object.entries(registers).map(registerItem)),
    ...Object.entries(siblings).map(([key, { adds }]) =>
      createCollectionRowVisual(`register ${key}`, `Register ${key}`, setItems(key, { adds, removed: {} })),
    ),
  ]
}

const counterItems = (key: string, counter: PnCounter): readonly CollectionVisualItem[] =>
  getPnCounterReplicaIds(counter).map((entry): CollectionVisualItem => {
    const [up, down] = [counter.plus[entry]?.sum ?? 0, counter.minus[entry]?.sum ?? 0]
    return {
      at: entry,
      text: down === 0 ? String(up) : `${up} − ${down}`,
      description: `Entry ${entry} of ${key}: incremented by ${up}, decremented by ${down}.`,
    }
  })

/** Returns a display item for each element of a set. A removed and re-added element is shown as present. */
function setItems(key: string, { adds, removed }: OrSet): readonly CollectionVisualItem[] {
  const items = new Map<string, CollectionVisualItem>()
  for (const { element, op } of Object.values(removed)) {
    const text = formatElement(element)
    items.set(text, { at: text, text, state: 'out', description: `${text} was removed from ${key}.`, op })
  }
  for (const { element, op } of Object.values(adds)) {
    const text = formatElement(element)
    items.set(text, { at: text, text, description: `${text} is in ${key}.`, op })
  }
  return [...items.values()]
}

const formatElement = (element: Value): string => (element === '' ? '""' : formatCrdtValue(element))

const registerItem = ([key, { value, op }]: readonly [string, LwwRegister]): CollectionVisualItem => ({
  at: key,
  text: formatCrdtValue(value),
  description: `${key} = ${formatCrdtValue(value)}.`,
  op,
})

export const getCrdtReplicaEntries = ({ context }: NodeState<CrdtNodeState>): readonly ReplicaEntry[] =>
  toCrdtReplicaEntries(context.disk.state)

export const getCrdtPendingPeers = ({ context }: NodeState<CrdtNodeState>): readonly NodeId[] =>
  Object.entries(context.deltaBuffers).flatMap(([id, { isAcked }]) => (isAcked ? [] : [id]))

export function labelCrdtMessage(message: CrdtMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'gossip':
      return {
        text: describeGossip(message),
        routine: countCrdtStateEntries(message.state) === 0,
        carries: toCrdtReplicaEntries({ ...message.state, counters: {} }).flatMap(({ op }) => op ?? []),
      }
    case 'gossipAck':
      return { text: 'ack', routine: true }
    default:
      return undefined
  }
}

/** Returns the label of a gossip message: its first counter entry or value, and how many more it carries. */
function describeGossip({ state }: CrdtGossipMessage): string {
  const entries = Object.entries(state.counters).flatMap(([key, counter]) =>
    getPnCounterReplicaIds(counter).map((entry) => `${key}.${entry} = ${getReplicaNetIncrements(counter, entry)}`),
  )
  const rest = readCrdtValues({ ...state, counters: {} }).map(([key, value]) => `${key} = ${formatCrdtValue(value)}`)
  const [first, ...more] = [...entries, ...rest]
  if (first === undefined) return 'no updates'
  return more.length === 0 ? first : `${first} and ${more.length} more`
}
