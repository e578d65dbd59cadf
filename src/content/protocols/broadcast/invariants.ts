import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, InvariantViolation, Metric, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { broadcastToleratesCrashes, isTotalOrder } from './definitions.ts'
import type { BroadcastConfig, BroadcastNodeState } from './definitions.ts'
import {
  findRecordedBroadcast,
  getNodesMissingBroadcast,
  hasDeliveredBroadcast,
  updateBroadcastHistory,
  createBroadcastHistory,
} from './delivery-history.ts'
import type { BroadcastHistory, RecordedBroadcast, RecordedBroadcastDelivery } from './delivery-history.ts'

/** Every property is checked with all settings, so that the verdicts show which ones an algorithm lacks. */
interface Property {
  readonly id: string
  readonly title: string
  readonly isGuaranteed?: (config: BroadcastConfig) => boolean
  /** Checks a safety property at each delivery. */
  readonly checkDelivery?: (delivery: RecordedBroadcastDelivery) => InvariantViolation | undefined
  /** Checks a liveness property for one message. */
  readonly findWaiting?: (history: BroadcastHistory, broadcast: RecordedBroadcast) => InvariantViolation | undefined
}

const toInvariant = ({
  id,
  title,
  isGuaranteed,
  checkDelivery,
  findWaiting,
}: Property): Invariant<BroadcastHistory> => ({
  id,
  title,
  start: createBroadcastHistory,
  step(previous, event, _before, _after, _config, effects) {
    const { history: state, deliveries } = updateBroadcastHistory(previous, event, effects)
    const violation = checkDelivery && deliveries.map(checkDelivery).find(Boolean)
    return violation ? { state, violation } : { state }
  },
  whyVacuous: ({ broadcasts }) => (broadcasts.length > 0 ? undefined : 'No node has broadcast a message yet.'),
  ...(isGuaranteed && { isGuaranteed: (config) => isGuaranteed(config as BroadcastConfig) }),
  ...(findWaiting && {
    findWaiting: (history) => history.broadcasts.map((broadcast) => findWaiting(history, broadcast)).find(Boolean),
  }),
})

const describeMissing = (nodes: readonly NodeId[]): string =>
  nodes.length === 1
    ? `${nodes[0]} has not`
    : nodes.length > 5
      ? `${nodes.length} correct nodes have not`
      : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)} have not`

/** Finds the correct nodes that lack a message which one of `nodes` has delivered. */
function findDisagreement(history: BroadcastHistory, { id, text }: RecordedBroadcast, nodes: readonly NodeId[]) {
  const first = nodes.find((node) => hasDeliveredBroadcast(history, node, id))
  const missing = getNodesMissingBroadcast(history, id)
  if (first === undefined || missing.length === 0) return undefined
  const crash = history.correct.includes(first) ? '' : ' and crashed'
  const why = `${first} delivered “${text}”${crash}, but ${describeMissing(missing)} delivered it.`
  return { why, nodes: [first, ...missing] }
}

function checkFifoOrder({ node, id, text, history }: RecordedBroadcastDelivery): InvariantViolation | undefined {
  const index = history.broadcasts.findLastIndex((broadcast) => broadcast.id === id)
  const origin = history.broadcasts[index]?.origin
  const delivered = new Set(history.delivered[node])
  const skipped = history.broadcasts.find(
    (other, i) => i < index && other.origin === origin && !delivered.has(other.id),
  )
  if (!skipped) return undefined
  const why = `${node} delivered “${text}” before “${skipped.text}”, although ${origin} broadcast “${skipped.text}” first.`
  return { why, nodes: [node] }
}

/** Direct causes are enough: skipping an indirect cause requires an earlier violation at the same node. */
function checkCausalOrder(delivery: RecordedBroadcastDelivery): InvariantViolation | undefined {
  const { node, id, text, history } = delivery
  const { origin, seen = [] } = findRecordedBroadcast(history, id) ?? {}
  const delivered = new Set(history.delivered[node])
  const skipped = seen.find((cause) => !delivered.has(cause))
  if (skipped === undefined) return checkFifoOrder(delivery)
  const cause = findRecordedBroadcast(history, skipped)?.text ?? skipped
  const why = `${node} delivered “${text}” before “${cause}”, although ${origin} had delivered “${cause}” before it broadcast “${text}”.`
  return { why, nodes: [node] }
}

function checkTotalOrder({ node, id, text, history }: RecordedBroadcastDelivery): InvariantViolation | undefined {
  const earlier = new Set(history.delivered[node])
  if (earlier.has(id)) return undefined
  for (const [other, ids] of Object.entries(history.delivered)) {
    const index = ids.indexOf(id)
    const swapped = index >= 0 && ids.find((later, i) => i > index && earlier.has(later) && ids.indexOf(later) === i)
    if (!swapped) continue
    const first = findRecordedBroadcast(history, swapped)?.text ?? swapped
    const why = `${node} delivered “${first}” before “${text}”, but ${other} delivered them in the opposite order.`
    return { why, nodes: [node, other] }
  }
  return undefined
}

const properties: readonly Property[] = [
  {
    id: 'validity',
    title: 'Validity: if a correct node broadcasts a message, all correct nodes deliver it',
    findWaiting(history, { id, origin, text }) {
      const nodes = history.correct.includes(origin) ? getNodesMissingBroadcast(history, id) : []
      if (nodes.length === 0) return undefined
      return { why: `${origin} broadcast “${text}”, but ${describeMissing(nodes)} delivered it.`, nodes }
    },
  },
  {
    id: 'agreement',
    title: 'Agreement: if a correct node delivers a message, all correct nodes deliver it',
    isGuaranteed: ({ reliability }) => reliability !== 'best-effort',
    findWaiting: (history, broadcast) => findDisagreement(history, broadcast, history.correct),
  },
  {
    id: 'uniform-agreement',
    title: 'Uniform agreement: if any node delivers a message, all correct nodes deliver it',
    isGuaranteed: ({ reliability }) => reliability === 'uniform',
    findWaiting: (history, broadcast) => findDisagreement(history, broadcast, Object.keys(history.delivered)),
  },
  {
    id: 'fifo-order',
    title: 'FIFO order: each sender’s messages are delivered in the order they were broadcast',
    isGuaranteed: ({ order }) => order === 'fifo' || order === 'causal' || order === 'lamport',
    checkDelivery: checkFifoOrder,
  },
  {
    id: 'causal-order',
    title: 'Causal order: a message is delivered only after all messages that happened before it',
    isGuaranteed: ({ order }) => order === 'causal' || order === 'lamport',
    checkDelivery: checkCausalOrder,
  },
  {
    id: 'total-order',
    title: 'Total order: any two nodes deliver any two messages in the same order',
    isGuaranteed: isTotalOrder,
    checkDelivery: checkTotalOrder,
  },
  {
    id: 'no-duplication',
    title: 'No duplication: no node delivers a message twice',
    checkDelivery: ({ node, id, text, history }) =>
      hasDeliveredBroadcast(history, node, id)
        ? { why: `${node} delivered the same message, “${text}”, twice.`, nodes: [node] }
        : undefined,
  },
  {
    id: 'no-creation',
    title: 'No creation: every delivered message was broadcast',
    checkDelivery: ({ node, id, text, history }) =>
      findRecordedBroadcast(history, id)
        ? undefined
        : { why: `${node} delivered “${text}”, but no broadcast has that origin, number and text.`, nodes: [node] },
  },
  {
    id: 'queues-empty',
    title: 'Hold-back queues empty: a correct node delivers every message that it receives',
    // A crashed sender can leave a gap in its messages that no relay fills.
    isGuaranteed: (config) => config.order === 'none' || !broadcastToleratesCrashes(config),
    findWaiting(history, { id, text }) {
      const node = getNodesMissingBroadcast(history, id).find((other) => history.received[other]?.includes(id))
      if (node === undefined) return undefined
      return { why: `${node} has received “${text}” but has not delivered it.`, nodes: [node] }
    },
  },
]

export const broadcastInvariants = properties.map(toInvariant)

interface DeliveryMetricState {
  readonly history: BroadcastHistory
  readonly value: number | null
}

/** Creates a metric that `add` updates at each delivery. */
const createDeliveryMetric = (
  names: Pick<Metric<unknown>, 'id' | 'title' | 'unit'>,
  initial: number | null,
  add: (value: number | null, delivery: RecordedBroadcastDelivery, at: Micros) => number | null,
): Metric<DeliveryMetricState> => ({
  ...names,
  start: (nodes) => ({ history: createBroadcastHistory(nodes), value: initial }),
  step(state, event, _before, _after, _config, effects) {
    const { history, deliveries } = updateBroadcastHistory(state.history, event, effects)
    if (history === state.history) return state
    return { history, value: deliveries.reduce((value, delivery) => add(value, delivery, event.at), state.value) }
  },
  value: ({ value }) => value,
})

const createLatencyMetric = (id: string, title: string, isSenderOnly: boolean) =>
  createDeliveryMetric({ id, title, unit: 'ms' }, null, (longest, delivery, at) => {
    const broadcast = findRecordedBroadcast(delivery.history, delivery.id)
    if (!broadcast || (isSenderOnly && broadcast.origin !== delivery.node)) return longest
    return Math.max(longest ?? 0, microsToMs(at - broadcast.at))
  })

const createCountMetric = (id: string, title: string, isCounted: (delivery: RecordedBroadcastDelivery) => unknown) =>
  createDeliveryMetric(
    { id, title, unit: 'deliveries' },
    0,
    (count, delivery) => (count ?? 0) + (isCounted(delivery) ? 1 : 0),
  )

/** Counts, for each message that a correct node broadcast or any node delivered, the correct nodes that lack it. */
const missingDeliveries: Metric<BroadcastHistory> = {
  id: 'missingDeliveries',
  title: 'Deliveries missing at correct nodes',
  unit: 'deliveries',
  start: createBroadcastHistory,
  step: (history, event, _before, _after, _config, effects) => updateBroadcastHistory(history, event, effects).history,
  value(history) {
    const delivered = new Set(Object.values(history.delivered).flat())
    return history.broadcasts
      .filter(({ id, origin }) => delivered.has(id) || history.correct.includes(origin))
      .reduce((sum, { id }) => sum + getNodesMissingBroadcast(history, id).length, 0)
  },
}

const balanceDifference: Metric<Readonly<Record<NodeId, number | null>>, BroadcastNodeState> = {
  id: 'balanceDifference',
  title: 'Difference between the balances',
  unit: 'euros',
  start: (nodes) => Object.fromEntries(nodes.map(({ id, context }) => [id, context.balance])),
  step: (balances, _event, _before, { id, context: { balance } }) =>
    balances[id] === balance ? balances : { ...balances, [id]: balance },
  value(balances) {
    const known = Object.values(balances).filter((balance) => balance !== null)
    return known.length > 0 ? Math.max(...known) - Math.min(...known) : null
  },
}

export const broadcastMetrics = [
  createCountMetric('deliveries', 'Deliveries', () => true),
  missingDeliveries,
  createCountMetric('earlyDeliveries', 'Deliveries ahead of a cause', checkCausalOrder),
  createLatencyMetric('deliveryLatencyMs', 'Longest time from broadcast to delivery', false),
  createLatencyMetric('senderLatencyMs', 'Longest time until the sender delivers', true),
  balanceDifference,
]
