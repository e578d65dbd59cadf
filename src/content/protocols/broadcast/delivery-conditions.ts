import { getOtherMembers, majorityOf } from '../../../core/protocol-kit/quorum.ts'
import {
  compareTotalOrderTimestamps,
  formatBroadcastTimestamp,
  formatBroadcastVector,
  getBroadcastMessageId,
} from './definitions.ts'
import type { BroadcastConfig, BroadcastNodeState, BroadcastConditionName, HoldBackEntry } from './definitions.ts'

/** The conditions under which a message leaves the hold-back queue. Each algorithm uses a few of them. */

interface ConditionResult {
  /** A few words on what the message waits for, or `undefined` if the condition holds. */
  readonly missing: string | undefined
  /** The values that decide the condition. */
  readonly values: string
}

const listNodes = (ids: readonly string[]): string => (ids.length > 3 ? `${ids.length} nodes` : ids.join(', '))

export const broadcastDeliveryConditions: Readonly<
  Record<BroadcastConditionName, (node: BroadcastNodeState, entry: HoldBackEntry) => ConditionResult>
> = {
  majority({ members }, { relayedBy }) {
    const needed = majorityOf(members.length)
    return {
      missing: relayedBy.length < needed ? 'a majority' : undefined,
      values: `${relayedBy.length} of ${members.length} nodes, and a majority is ${needed}`,
    }
  },
  next({ members, vector, order }, { origin, seq }) {
    const count = vector[members.indexOf(origin)] ?? 0
    return {
      // A lower number is possible only after this rule has been off.
      missing: seq > count + 1 ? getBroadcastMessageId({ origin, seq: count + 1 }) : undefined,
      values: `${order === 'causal' ? `W[${origin}]` : 'seq'} = ${seq} and V[${origin}] = ${count}`,
    }
  },
  causes({ members, vector: own }, { origin, vector = [] }) {
    const k = members.findIndex((id, i) => id !== origin && (vector[i] ?? 0) > (own[i] ?? 0))
    const sender = members[k]
    return {
      missing: sender && getBroadcastMessageId({ origin: sender, seq: (own[k] ?? 0) + 1 }),
      values: `W = ${formatBroadcastVector(vector)} and V = ${formatBroadcastVector(own)}`,
    }
  },
  numbered: ({ numbers }, { id }) =>
    id in numbers ? { missing: undefined, values: `s = ${numbers[id]}` } : { missing: 'ORDER', values: 'no ORDER yet' },
  turn({ numbers, disk }, { id }) {
    const next = disk.delivered.length + 1
    return { missing: numbers[id] === next ? undefined : `number ${next}`, values: `the next number is ${next}` }
  },
  head({ queue: [first] }, entry) {
    const head = first ?? entry
    return {
      missing: head.id === entry.id ? undefined : `“${head.text}”`,
      values: `the head is “${head.text}” with ${formatBroadcastTimestamp(head)}`,
    }
  },
  later(node, entry) {
    const behind = getOtherMembers(node).filter((id) => {
      const latest = node.latest[id]
      return !latest || !entry.stamp || compareTotalOrderTimestamps(latest, entry.stamp) < 0
    })
    const missing = behind.length > 0 ? listNodes(behind) : undefined
    return { missing, values: `t = ${formatBroadcastTimestamp(entry)}${missing ? `; waiting for ${missing}` : ''}` }
  },
  agreed: ({ self, members }, entry) => ({
    missing: entry.isAgreed
      ? undefined
      : entry.origin === self
        ? listNodes(members.filter((id) => !entry.proposals?.[id]))
        : 'AGREED',
    values: `${formatBroadcastTimestamp(entry)} is ${entry.isAgreed ? 'agreed' : 'tentative'}`,
  }),
}

const conditionsByOrder: Readonly<Record<BroadcastConfig['order'], readonly BroadcastConditionName[]>> = {
  none: [],
  fifo: ['next'],
  causal: ['next', 'causes'],
  sequencer: ['numbered', 'turn'],
  lamport: ['head', 'later'],
  isis: ['agreed', 'head'],
}

/** Returns the first condition that keeps a message in the queue, or `undefined` if the node can deliver it. */
export function findHoldBackReason(
  node: BroadcastNodeState,
  entry: HoldBackEntry,
  { order, reliability, rules }: BroadcastConfig,
) {
  const isOff: Partial<Record<BroadcastConditionName, boolean>> = {
    majority: reliability !== 'uniform' || !rules['wait-for-majority'],
    next: !rules['next-from-sender'],
    causes: !rules['causes-first'],
    head: order === 'isis' && !rules['head-only'],
  }
  for (const condition of [...conditionsByOrder[order], 'majority' as const]) {
    const result = isOff[condition] ? undefined : broadcastDeliveryConditions[condition](node, entry)
    if (result?.missing !== undefined) return { condition, missing: result.missing, values: result.values }
  }
  return undefined
}
