import { chunkedListLast } from '../../../core/engine/chunked-list.ts'
import { microsToMs, type Invariant, type Metric, type NodeId, type NodeState } from '../../../core/engine/protocol.ts'
import { getQueuedServiceRequests } from './definitions.ts'
import type { ServiceRequestResult, LedgerPayment, ServiceNodeState } from './definitions.ts'

type ServiceNode = NodeState<ServiceNodeState>

function getNewPayment(before: ServiceNode, after: ServiceNode): LedgerPayment | undefined {
  const { payments } = after.context.disk
  return payments.length > before.context.disk.payments.length ? chunkedListLast(payments) : undefined
}

/** The server that first recorded each payment, by payment id. */
type PaymentServers = Readonly<Record<string, NodeId>>

const paidOnce: Invariant<PaymentServers, ServiceNodeState> = {
  id: 'paid-once',
  title: 'At-most-once payments: no payment is charged twice',
  of: 'pay',
  start: () => ({}),
  step(state, _event, before, after) {
    const payment = getNewPayment(before, after)
    if (!payment) return { state }
    const first = state[payment.id]
    if (first === undefined) return { state: { ...state, [payment.id]: after.id } }
    const where = first === after.id ? `${first} twice` : `both ${first} and ${after.id}`
    const why = `The same payment of ${payment.amount} from ${payment.account} was charged by ${where}.`
    return { state, violation: { why, nodes: [...new Set([first, after.id])], ops: [payment.id] } }
  },
}

export const serviceInvariants = [paidOnce]

const paidTwice: Metric<{ readonly servers: PaymentServers; readonly duplicates: number }, ServiceNodeState> = {
  id: 'paidTwice',
  title: 'Duplicate payments',
  unit: 'payments',
  start: () => ({ servers: {}, duplicates: 0 }),
  step(state, _event, before, after) {
    const payment = getNewPayment(before, after)
    if (!payment) return state
    return payment.id in state.servers
      ? { ...state, duplicates: state.duplicates + 1 }
      : { ...state, servers: { ...state.servers, [payment.id]: after.id } }
  },
  value: ({ duplicates }) => duplicates,
}

interface RequestTotals {
  readonly answered: number
  readonly refused: number
  readonly total: number
  readonly totalLatency: number
  readonly empty: number
}

const getNewResults = (before: ServiceNode, after: ServiceNode): readonly ServiceRequestResult[] =>
  after.context.results === before.context.results ? [] : after.context.results

const createRequestMetric = (
  id: string,
  title: string,
  unit: string,
  value: (totals: RequestTotals) => number | null,
): Metric<RequestTotals, ServiceNodeState> => ({
  id,
  title,
  unit,
  start: () => ({ answered: 0, refused: 0, total: 0, totalLatency: 0, empty: 0 }),
  step: (state, _event, before, after) =>
    getNewResults(before, after).reduce(
      (totals, { outcome, latency, isEmpty }) => ({
        answered: totals.answered + (outcome === 'answered' ? 1 : 0),
        refused: totals.refused + (outcome === 'refused' ? 1 : 0),
        total: totals.total + 1,
        totalLatency: totals.totalLatency + (outcome === 'answered' ? latency : 0),
        empty: totals.empty + (isEmpty ? 1 : 0),
      }),
      state,
    ),
  value,
})

interface QueueStats {
  /** The idle backend servers (those that call no other service). */
  readonly idle: readonly NodeId[]
  readonly arrivals: number
  readonly besideIdle: number
}

const isIdle = ({ up, context }: ServiceNode): boolean =>
  up === 'up' && context.disk.spec.asks.length === 0 && context.current === null

const getQueueLength = ({ context }: ServiceNode): number => getQueuedServiceRequests(context).length

const REQUEST_EVENTS = ['request', 'call', 'op']

/** The percentage of requests that had to queue while another server was idle. */
const besideIdlePct: Metric<QueueStats, ServiceNodeState> = {
  id: 'besideIdlePct',
  title: 'Percentage of requests queued while a server was idle',
  unit: '%',
  start: (nodes) => ({ idle: nodes.filter(isIdle).map(({ id }) => id), arrivals: 0, besideIdle: 0 }),
  step(state, { type }, before, after) {
    const wasIdle = state.idle.includes(after.id)
    let { idle } = state
    if (wasIdle !== isIdle(after)) idle = wasIdle ? idle.filter((id) => id !== after.id) : [...idle, after.id]
    const arrived = after.context.disk.spec.asks.length === 0 && REQUEST_EVENTS.includes(type) ? 1 : 0
    const queued = idle.length > 0 && getQueueLength(after) > getQueueLength(before) ? 1 : 0
    if (idle === state.idle && arrived + queued === 0) return state
    return { idle, arrivals: state.arrivals + arrived, besideIdle: state.besideIdle + queued }
  },
  value: ({ arrivals, besideIdle }) => (arrivals === 0 ? null : (100 * besideIdle) / arrivals),
}

export const serviceMetrics = [
  paidTwice,
  createRequestMetric('answeredAfterMs', 'Mean response time', 'ms', ({ answered, totalLatency }) =>
    answered === 0 ? null : microsToMs(totalLatency / answered),
  ),
  createRequestMetric('refusedPct', 'Rejected requests, %', '%', ({ total, refused }) =>
    total === 0 ? null : (100 * refused) / total,
  ),
  besideIdlePct,
  { ...createRequestMetric('foundEmpty', 'Reads that found no value', 'reads', ({ empty }) => empty), of: 'look' },
]
