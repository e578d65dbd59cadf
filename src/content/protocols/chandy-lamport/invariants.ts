import type { Invariant, Metric, NodeId, NodeState, HandledNodeEvent } from '../../../core/engine/protocol.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import type { ChandyLamportNodeState, ChandyLamportEventOf, GlobalSnapshotProgress } from './definitions.ts'

type Bank = NodeState<ChandyLamportNodeState>

function getCompletedSnapshot(before: Bank, after: Bank): GlobalSnapshotProgress | undefined {
  const { globalSnapshots } = before.context.disk
  if (after.context.disk.globalSnapshots === globalSnapshots) return undefined
  const wasOpen = ({ id }: GlobalSnapshotProgress): boolean =>
    globalSnapshots.find((snapshot) => snapshot.id === id)?.awaitedBanks.length !== 0
  return after.context.disk.globalSnapshots.find((snapshot) => snapshot.awaitedBanks.length === 0 && wasOpen(snapshot))
}

interface InFlightPayment {
  readonly from: NodeId
  readonly to: NodeId
  readonly nth: number
  readonly amount: number
}

/** Updates the list of in-flight payments. Derives it from messages, because faults can change the balances. */
function trackInFlight(
  inFlight: readonly InFlightPayment[],
  { type, from, message }: HandledNodeEvent,
  before: Bank,
  { id, context: { disk } }: Bank,
): readonly InFlightPayment[] {
  if (type === 'payment') {
    const { nth } = message as ChandyLamportEventOf<'payment'>['message']
    const index = inFlight.findLastIndex((payment) => payment.from === from && payment.to === id && payment.nth === nth)
    return index < 0 ? inFlight : inFlight.toSpliced(index, 1)
  }
  if (type !== 'request') return inFlight
  const sent = Object.entries(disk.sent).flatMap(([to, messages]) => {
    const last = messages === before.context.disk.sent[to] ? undefined : messages.at(-1)
    return last?.type === 'payment' ? [{ from: id, to, nth: messages.length - 1, amount: last.amount }] : []
  })
  return [...inFlight, ...sent]
}

interface MoneyLedger {
  /** The sum of the initial balances. Payments do not change it. */
  readonly total: number
  readonly inFlight: readonly InFlightPayment[]
  readonly hasSnapshot: boolean
}

/** Describes money that is in flight or was lost in transit, and so appears in no balance. */
const describeInFlight = ({ inFlight }: MoneyLedger): string =>
  inFlight.length > 0
    ? `. Payments totaling ${inFlight.reduce((sum, { amount }) => sum + amount, 0)} had been sent but not received`
    : ''

const snapshotConservesMoney: Invariant<MoneyLedger, ChandyLamportNodeState> = {
  id: 'counts-all-money',
  title: 'Consistent snapshot: the recorded total equals the initial total',
  of: 'count',
  start: (banks) => ({
    total: banks.reduce((sum, { context }) => sum + context.disk.balance, 0),
    inFlight: [],
    hasSnapshot: false,
  }),
  step(previous, event, before, after) {
    const inFlight = trackInFlight(previous.inFlight, event, before, after)
    const state = inFlight === previous.inFlight ? previous : { ...previous, inFlight }
    const snapshot = getCompletedSnapshot(before, after)
    if (!snapshot) return { state }
    const next = { ...state, hasSnapshot: true }
    if (snapshot.sum === state.total) return { state: next }
    const why = `The snapshot that ${after.id} collected totals ${snapshot.sum}, but the banks started with ${state.total}${describeInFlight(state)}.`
    return { state: next, violation: { why, nodes: [after.id] } }
  },
  whyUndecided: ({ hasSnapshot }) => (hasSnapshot ? undefined : 'No snapshot has completed yet.'),
}

export const chandyLamportInvariants = [snapshotConservesMoney]

/** The total found by the most recently completed snapshot. */
const snapshotTotal: Metric<number | null, ChandyLamportNodeState> = {
  id: 'counted',
  title: 'Snapshot total',
  unit: 'euros',
  of: 'count',
  start: () => null,
  step: (total, _event, before, after) => getCompletedSnapshot(before, after)?.sum ?? total,
  value: (total) => total,
}

const snapshotMessages = counterMetric<ChandyLamportNodeState>({
  id: 'countMessages',
  title: 'Snapshot messages',
  unit: 'messages',
  of: 'count',
  step: (count, { type }) => (type === 'marker' || type === 'report' ? count + 1 : count),
})

export const chandyLamportMetrics = [snapshotTotal, snapshotMessages]
