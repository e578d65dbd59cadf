import {
  chunkedListLast,
  chunkedListSlice,
  createLogReplicaAccessors,
  createRowVisual,
  defineProtocol,
  microsToMs,
  type CollectionItem,
  type Invariant,
  type Metric,
  type NodeBootInfo,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type ReplicaChange,
  type ReplicaEntry,
  type Value,
} from '#kit'
import { getRequestId, type Request } from './caller.ts'
import { backoffMachine } from './remedies/backoff.ts'
import { breakerMachine } from './remedies/circuit-breaker.ts'
import { budgetMachine } from './remedies/retry-budget.ts'
import { DEFAULT_AMOUNT, getQueuedRequests, getUnmigratedCustomers, machine, type State } from './server.ts'
import { diskSchema, formatRequest, loadDisk, spec, type Config, type NoteName, type Payment } from './spec.ts'
import { getNewResults, successfulRequests } from './throughput.ts'

type Node = NodeState<State>

// Invariants and metrics

function getNewPayment(before: Node, after: Node): Payment | undefined {
  const { payments } = after.context.disk
  return payments.length > before.context.disk.payments.length ? chunkedListLast(payments) : undefined
}

/** The server that first recorded each payment, by payment id. */
type PaymentServers = Readonly<Record<string, NodeId>>

const paidOnce: Invariant<PaymentServers, State> = {
  id: 'paid-once',
  title: 'At-most-once payments: no payment is charged twice',
  of: 'pay',
  whyNotGuaranteed({ rules }, { disks = [] }) {
    const hasSeparateLedgers = disks.length > 1 && !disks.some(spec.safety['one-ledger'].isUsedBy)
    return hasSeparateLedgers && rules['know-repeats'] !== false && 'if the servers share no ledger'
  },
  start: () => ({}),
  step(state, _event, before, after) {
    const payment = getNewPayment(before, after)
    if (!payment || after.byzantine) return { state }
    const first = state[payment.id]
    if (first === undefined) return { state: { ...state, [payment.id]: after.id } }
    const where = first === after.id ? `${first} twice` : `both ${first} and ${after.id}`
    const why = `The same payment of ${payment.amount} from ${payment.account} was charged by ${where}.`
    const charge = `charged ${payment.amount}`
    const halves =
      first === after.id
        ? [{ node: first, text: `${charge} twice` }]
        : [
            { node: first, text: charge, noteIds: ['paid' satisfies NoteName], noteValues: { amount: payment.amount } },
            { node: after.id, text: `${charge} again` },
          ]
    return { state, violation: { why, nodes: [...new Set([first, after.id])], ops: [payment.id], halves } }
  },
}

const invariants = [paidOnce]

const paidTwice: Metric<{ readonly servers: PaymentServers; readonly duplicates: number }, State> = {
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

const createRequestMetric = (
  id: string,
  title: string,
  unit: string,
  value: (totals: RequestTotals) => number | null,
): Metric<RequestTotals, State> => ({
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

const isIdle = ({ up, context }: Node): boolean =>
  up === 'up' && context.disk.spec.asks.length === 0 && context.current === null

const getQueueLength = ({ context }: Node): number => getQueuedRequests(context).length

const REQUEST_EVENTS = ['request', 'call', 'op']

/** The percentage of requests that had to queue while another server was idle. */
const besideIdlePct: Metric<QueueStats, State> = {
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

export const meanResponseTime = createRequestMetric(
  'answeredAfterMs',
  'Mean response time',
  'ms',
  ({ answered, totalLatency }) => (answered === 0 ? null : microsToMs(totalLatency / answered)),
)

const metrics = [
  paidTwice,
  meanResponseTime,
  createRequestMetric('refusedPct', 'Rejected requests, %', '%', ({ total, refused }) =>
    total === 0 ? null : (100 * refused) / total,
  ),
  besideIdlePct,
  { ...createRequestMetric('foundEmpty', 'Reads that found no value', 'reads', ({ empty }) => empty), of: 'look' },
  successfulRequests,
]

// View

function view({ context: { current, queue, open } }: Node): NodeRoleDisplay {
  const status = current ? 'busy' : open.length > 0 ? 'waiting' : 'idle'
  const waiting = queue.length + open.length
  return { kind: 'other', label: status, ...(waiting > 1 && { badge: `${waiting} pending` }) }
}

/** Shows the queue (current request first), customers, stored values, payments and timer countdowns. */
function visuals({ context }: Node): readonly ProtocolVisual[] {
  const { addresses, current, disk, open } = context
  const customers = getUnmigratedCustomers(context)
  const hasCustomers = disk.spec.splitsTo !== null || (disk.spec.asks.length === 0 && customers.length > 0)
  const entries = [...Object.entries(disk.store), ...addresses.map(({ key, node }): [string, Value] => [key, node])]
  const inFlight = open.flatMap(({ calls }) => calls.filter((call) => call.callee !== null))
  const queue = getQueuedRequests(context).map(toRequestItem)
  if (current) queue.unshift({ ...toRequestItem(current), state: 'open' })
  const stored = entries.map(([key, value]) => `${key}: ${String(value)}`)
  const payments = chunkedListSlice(disk.payments).map(({ id, account, amount }, i): CollectionItem => {
    return { at: i + 1, text: `−${amount}`, description: `${amount} was charged to ${account}.`, op: id }
  })
  return [
    { is: 'collection', key: 'line', as: 'queue', name: 'Queue', items: queue },
    ...(hasCustomers ? [createBox('customers', 'Customers', customers)] : []),
    ...(stored.length > 0 ? [createBox('kept', 'Stored values', stored)] : []),
    createRowVisual('payments', 'Payments', payments),
    { is: 'countdown', key: 'work', timer: 'work', text: 'work' },
    { is: 'countdown', key: 'move', timer: 'move', text: 'migration' },
    { is: 'countdown', key: 'forget', timer: 'forget', text: 'TTL' },
    // With several calls in flight, the countdown would show only the earliest deadline.
    ...(inFlight.length === 1
      ? [{ is: 'countdown', key: 'answer', timer: 'answer', text: 'timeout in {time}' } as const]
      : []),
  ]
}

function createBox(key: string, name: string, texts: readonly string[]): ProtocolVisual {
  return { is: 'collection', key, as: 'box', name, items: texts.map((text) => ({ text })) }
}

const toRequestItem = ({ id, key, from }: Request): CollectionItem => ({
  text: key,
  description: key === '' ? `Request from ${from}` : `Request from ${from} for ${key}`,
  op: id,
})

const paymentReplicaAccessors = createLogReplicaAccessors({
  getLog: ({ disk }: State) => disk.payments,
  toEntry: ({ id, account, amount }, state, i) => ({
    key: `${account}[${i + 1}]`,
    value: amount,
    op: getRequestId(id),
    state,
  }),
})

const getStoredValues = ({ context: { disk } }: Node): readonly ReplicaEntry[] =>
  Object.entries(disk.writeIds ?? {}).map(([key, id]) => ({
    key,
    value: disk.store[key] ?? null,
    op: getRequestId(id),
    state: 'committed',
  }))

function getReplicaChange(before: Node, after: Node): ReplicaChange | undefined {
  const change = paymentReplicaAccessors.replicaChange(before, after)
  if (before.context.disk.writeIds === after.context.disk.writeIds) return change

  const [removed, added] = change ?? [[], []]
  return [removed.concat(getStoredValues(before)), added.concat(getStoredValues(after))]
}

const machinesByRemedy = { none: machine, backoff: backoffMachine, budget: budgetMachine, breaker: breakerMachine }

const machines = {
  machines: Object.values(machinesByRemedy),
  select(boot: NodeBootInfo<Config>) {
    const appliesRemedy = boot.self === boot.members[0] && loadDisk(boot).spec.asks.length > 0
    return machinesByRemedy[appliesRemedy ? boot.config.remedy : 'none']
  },
}

/** Services that call each other. Each processes one request at a time and responds once its dependencies have. */
export const protocol = defineProtocol(spec, machines, {
  id: 'services',
  version: 1,
  title: 'Service calls (RPC)',
  noteTraits: { silence: ['silent', 'givenUp', 'recalls'] },
  idLabels: {
    timers: { answer: 'response', move: 'migration', forget: 'cache expiry' },
    states: { halfOpen: 'half-open' },
  },
  operations: [
    { op: 'ask', label: 'Send a request', by: 'client', takes: ['key'], changes: false, template: 'get {key}' },
    { op: 'mend', label: 'Request a repair', by: 'client', takes: ['key'], changes: false, template: 'repair {key}' },
    {
      op: 'pay',
      label: 'Make a payment',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: '', value: DEFAULT_AMOUNT },
      semantics: 'append',
      template: 'pay {value} from {key}',
    },
    {
      op: 'put',
      label: 'Store a value',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: '', value: null },
      valueMayBeServer: true,
      semantics: 'write',
      template: 'set {key} to {value}',
    },
    { op: 'look', label: 'Read a stored value', by: 'client', takes: ['key'], changes: false, template: 'get {key}' },
    {
      op: 'job',
      label: 'Submit a job',
      by: 'operator',
      requester: 'An outside client',
      takes: ['key'],
      template: 'handle a request for {key}',
    },
  ],
  invariants,
  metrics,
  usesLink: ({ context: { disk } }, { id }) =>
    [...disk.spec.asks.flat(), disk.spec.ledger, disk.spec.directory].includes(id),
  view,
  label(message) {
    if (message.type === 'request') return { text: formatRequest(message), routine: false }
    if (message.type !== 'redirect') return undefined
    return { text: 'isBreakerOpen' in message ? 'rejected' : 'queue full', routine: false }
  },
  visuals,
  replica: (node: Node) => paymentReplicaAccessors.replica(node).concat(getStoredValues(node)),
  replicaChange: getReplicaChange,
  disclaimers: (_config, { getRequesters }) => ({
    'acked-writes-survive':
      getRequesters('put').length > 0 && 'for stored values, which have no versions and no replicas',
  }),
  replicates: false,
  diskSchema,
  whenDiskIsFull: 'refuse',
})
