import {
  counterMetric,
  createRowVisual,
  defineProtocol,
  defineSpec,
  getOtherMembers,
  message,
  ProtocolNode,
  setup,
  type CollectionItem,
  type ConfigOf,
  type EventOf,
  type HandledNodeEvent,
  type Invariant,
  type MessageOf,
  type Metric,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type NoteNameOf,
  type ProtocolVisual,
  type StateOf,
} from '#kit'

interface Payment {
  readonly type: 'payment'
  readonly amount: number
}

/** The marker of the snapshot with id `count`. Separates a channel's pre-snapshot messages from later ones. */
interface Marker {
  readonly type: 'marker'
  readonly count: string
  readonly starter: NodeId
}

/** A message on a FIFO channel. `nth` is its 0-based sequence number between this sender and receiver. */
type Numbered<Fields> = Fields & { readonly nth: number }

const paper = (section: string) => `Chandy & Lamport 1985, Distributed Snapshots, ${section}`

const spec = defineSpec({
  messages: {
    payment: message<Numbered<Payment>>('payment', ({ amount }) => `${amount}`),
    marker: message<Numbered<Marker>>('marker', () => 'Marker'),
    /** Asks the sender to resend the sequence numbers from `nth` up to, but not including, `until`. */
    missing: message<{ nth: number; until: number }>('resend request', () => ({ text: 'resend', routine: true })),
    /** Reports the money that one bank recorded to the bank that started the snapshot. */
    report: message<{ count: string; sum: number }>('report', ({ sum }) => `Report ${sum}`),
  },
  timers: [],
  settings: {
    startsWith: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 1_000_000,
      step: 1,
      unit: 'euros',
      isReadAtStart: true,
      label: 'Initial balance per bank',
    },
  },
  safety: {
    markers: {
      title: 'Every bank sends a marker to all other banks as soon as it records its balance',
      why: 'The banks cannot tell which payments were in flight when the snapshot was taken.',
      source: paper('§3.2'),
    },
    'count-what-arrives': {
      title: 'After recording its balance, a bank records each incoming channel until a marker arrives on it',
      why: 'A payment in flight is in neither the sender’s nor the receiver’s recorded balance, so the snapshot misses it.',
      source: paper('§3.2'),
    },
    'in-order': {
      title: 'FIFO channels: messages between two banks are delivered in the order they were sent',
      why: 'A marker can overtake a payment, so the receiver stops recording the channel too early.',
      ordersMessages: true,
      source: paper('§2'),
    },
  },
  sentences: {
    pays: '{node} deducts {amount} from its balance and sends the payment to {to}.',
    refuses: '{node}’s balance is only {balance}, so it rejects the payment of {amount}.',
    getsPaid: '{node} receives a payment of {amount} from {from}. Its balance is now {balance}.',
    countsArrival:
      '{node} has recorded its balance but has not yet received a marker from {from}, so it records the payment of {amount} as in flight.',
    begins: '{node} starts a snapshot. It records its balance of {balance} and sends a marker to the other banks.',
    isCounted:
      '{node} receives its first marker for this snapshot from {from}, so it records its balance of {balance}.',
    waits:
      'An earlier message from {from} has not arrived, so {node} buffers the new message and requests a retransmission.',
    finds: '{node} has every bank’s report, so the snapshot is complete. The total is {sum}.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type State = StateOf<Bank>
export type On<Type> = EventOf<typeof spec, Type>

/** One bank's part of a snapshot: its recorded balance and the state of its incoming channels. */
interface LocalSnapshot {
  readonly id: string
  readonly starter: NodeId
  readonly recordedBalance: number
  /** The money in flight: payments received after the balance was recorded but before the sender's marker. */
  readonly channelState: number
  /** The banks whose snapshot marker has not arrived yet. Payments from them still count as in flight. */
  readonly openChannels: readonly NodeId[]
}

/** A snapshot that this bank initiated, with the sum of the reports so far. */
export interface GlobalSnapshot {
  readonly id: string
  readonly client: NodeId
  readonly requestId: string
  readonly awaitedBanks: readonly NodeId[]
  readonly sum: number
}

interface BufferedMessage {
  readonly from: NodeId
  readonly nth: number
  readonly message: Payment | Marker
}

interface Disk {
  readonly balance: number
  /** Every message sent to each other bank, kept for retransmission. */
  readonly sent: Readonly<Record<NodeId, readonly (Payment | Marker)[]>>
  /** The number of messages delivered from each bank, which is also the next expected sequence number. */
  readonly delivered: Readonly<Record<NodeId, number>>
  /** Messages that arrived out of order and are waiting for earlier ones. */
  readonly buffered: readonly BufferedMessage[]
  readonly localSnapshots: readonly LocalSnapshot[]
  readonly globalSnapshots: readonly GlobalSnapshot[]
}

const listBanks = (ids: readonly NodeId[]): string => (ids.length > 4 ? `${ids.length} banks` : ids.join(', '))

const describeOpenChannels = (channels: readonly NodeId[]): string =>
  channels.length > 0 ? `waiting for a marker from ${listBanks(channels)}` : 'no marker is missing'

class Bank extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly others = getOtherMembers(this.boot)
  /** All mutable state. A bank persists every change before it sends any message. */
  disk: Disk = (this.boot.disk as Disk | undefined) ?? {
    balance: this.boot.config.startsWith,
    sent: {},
    delivered: {},
    buffered: [],
    localSnapshots: [],
    globalSnapshots: [],
  }

  private store(change: Partial<Disk>) {
    this.disk = { ...this.disk, ...change }
  }

  // §3.2 The snapshot algorithm

  isSnapshotRequest({ message: { op } }: On<'request'>) {
    return op === 'count'
  }

  initiateSnapshot({ from, message: request }: On<'request'>) {
    const { self, others, disk } = this
    const id = `${self}/${disk.globalSnapshots.length + 1}`
    const snapshot = { id, client: from, requestId: request.id, awaitedBanks: [self, ...others], sum: 0 }
    this.store({ globalSnapshots: [...disk.globalSnapshots, snapshot] })
    const recorded = { balance: disk.balance, snapshot: id }
    this.note('begins', recorded)
    const marker = { type: 'marker', count: id, starter: self } as const
    this.sendMarkers(marker)
    this.recordState(marker, this.rule('markers') ? others : [])
  }

  /** The Marker-Sending Rule: a marker goes on every outgoing channel before any further message. */
  private sendMarkers({ count, starter }: Marker) {
    for (const to of this.others) this.sendOnChannel(to, { type: 'marker', count, starter })
  }

  /** Records the bank's balance, and starts to record these incoming channels. */
  private recordState({ count: id, starter }: Marker, openChannels: readonly NodeId[]) {
    const { balance } = this.disk
    this.line('recordState', () => `balance ${balance}`)
    this.line('recordChannels', () => describeOpenChannels(openChannels))
    this.saveSnapshot({ id, starter, openChannels, recordedBalance: balance, channelState: 0 })
  }

  /** The Marker-Receiving Rule: the first marker records the state, and each marker ends the recording of its channel. */
  private deliverMarker(from: NodeId, marker: Marker) {
    const snapshot = this.disk.localSnapshots.find(({ id }) => id === marker.count)
    this.line('marker', () => `c is the channel from ${from}`)
    this.check('isFirstMarker', !snapshot, () =>
      snapshot
        ? `it has already recorded a balance of ${snapshot.recordedBalance}`
        : 'this is the first marker of the snapshot',
    )
    if (!snapshot) {
      const recorded = { from, balance: this.disk.balance, snapshot: marker.count }
      this.note('isCounted', recorded)
      if (this.rule('markers')) this.sendMarkers(marker)
      this.recordState(marker, this.rule('markers') ? this.others.filter((other) => other !== from) : [])
    } else if (snapshot.openChannels.includes(from)) {
      const openChannels = snapshot.openChannels.filter((other) => other !== from)
      this.line('closeChannel', () => describeOpenChannels(openChannels))
      this.saveSnapshot({ ...snapshot, openChannels })
    }
  }

  /** Adds a payment to the state of its channel, in each snapshot that is recording the channel. */
  private recordPayment(from: NodeId, amount: number) {
    const { localSnapshots } = this.disk
    const recording = localSnapshots.filter(({ openChannels }) => openChannels.includes(from))
    const isRecording = this.check('count-what-arrives', recording.length > 0, () =>
      recording.length > 0
        ? `its state is recorded, and the marker from ${from} has not arrived`
        : `the channel from ${from} is not being recorded`,
    )
    if (!isRecording) return
    this.store({
      localSnapshots: localSnapshots.map((snapshot) =>
        recording.includes(snapshot) ? { ...snapshot, channelState: snapshot.channelState + amount } : snapshot,
      ),
    })
    this.note('countsArrival', { from, amount })
  }

  /** Returns true if the bank is still waiting for a marker of any snapshot. */
  isRecordingChannels() {
    return this.disk.localSnapshots.some(({ openChannels }) => openChannels.length > 0)
  }

  hasFinishedRecording() {
    return this.disk.localSnapshots.length > 0 && !this.isRecordingChannels()
  }

  // Collecting the result

  /** Stores a local snapshot, and reports it to the initiator once every channel's marker has arrived. */
  private saveSnapshot(snapshot: LocalSnapshot) {
    const { id, starter, recordedBalance, channelState, openChannels } = snapshot
    this.store({ localSnapshots: [...this.disk.localSnapshots.filter((other) => other.id !== id), snapshot] })
    if (openChannels.length > 0) return
    this.line('complete')
    this.line('report', () => `balance ${recordedBalance} + ${channelState} in the channels`)
    const sum = recordedBalance + channelState
    if (starter === this.self) this.addReport(this.self, id, sum)
    else this.send(starter, { type: 'report', count: id, sum })
  }

  onReport({ from, message: { count, sum } }: On<'report'>) {
    this.addReport(from, count, sum)
  }

  private addReport(from: NodeId, id: string, reported: number) {
    const { globalSnapshots } = this.disk
    const snapshot = globalSnapshots.find((other) => other.id === id)
    if (!snapshot?.awaitedBanks.includes(from)) return
    const awaitedBanks = snapshot.awaitedBanks.filter((other) => other !== from)
    const sum = snapshot.sum + reported
    this.store({
      globalSnapshots: globalSnapshots.map((other) => (other === snapshot ? { ...other, awaitedBanks, sum } : other)),
    })

    const hasAllReports = this.check('hasAllReports', awaitedBanks.length === 0, () => {
      const size = this.others.length + 1
      const missing = awaitedBanks.length > 0 ? `; waiting for ${listBanks(awaitedBanks)}` : ''
      return `${size - awaitedBanks.length} of ${size}${missing}`
    })
    if (!hasAllReports) return
    this.note('finds', { sum })
    this.send(snapshot.client, { type: 'response', id: snapshot.requestId, outcome: 'ok', value: sum })
  }

  // Payments

  /** Pays another bank. The recipient defaults to the next bank, and the amount to 1. */
  pay({ from, message: { id, key, value } }: On<'request'>) {
    const { others } = this
    const { balance } = this.disk
    const to = others.find((other) => other === key) ?? others.find((other) => other > this.self) ?? others[0]
    const amount = typeof value === 'number' && value > 0 ? value : 1
    if (to === undefined) return this.send(from, { type: 'response', id, outcome: 'failed' })
    if (!this.check('canPay', amount <= balance)) {
      this.note('refuses', { balance, amount })
      return this.send(from, { type: 'response', id, outcome: 'failed' })
    }
    this.store({ balance: balance - amount })
    this.note('pays', { to, amount })
    this.sendOnChannel(to, { type: 'payment', amount })
    this.send(from, { type: 'response', id, outcome: 'ok' })
  }

  private deliverPayment(from: NodeId, { amount }: Payment) {
    this.store({ balance: this.disk.balance + amount })
    this.note('getsPaid', { from, amount, balance: this.disk.balance })
    if (this.rule('count-what-arrives')) this.recordPayment(from, amount)
  }

  // §2 FIFO channels, on a network that may reorder, duplicate or drop messages

  private sendOnChannel(to: NodeId, next: Payment | Marker) {
    const earlier = this.disk.sent[to] ?? []
    this.store({ sent: { ...this.disk.sent, [to]: [...earlier, next] } })
    this.send(to, { ...next, nth: earlier.length })
  }

  isDuplicate({ from, message: { nth } }: On<'payment' | 'marker'>) {
    return this.rule('in-order') && (nth < this.getExpected(from) || this.findBuffered(from, nth) !== undefined)
  }

  isOutOfOrder({ from, message: { nth } }: On<'payment' | 'marker'>) {
    return this.rule('in-order') && nth > this.getExpected(from)
  }

  buffer({ from, message: early }: On<'payment' | 'marker'>) {
    this.store({ buffered: [...this.disk.buffered, { from, nth: early.nth, message: early }] })
    this.note('waits', { from })
    this.send(from, { type: 'missing', nth: this.getExpected(from), until: early.nth })
  }

  resend({ from, message: { nth, until } }: On<'missing'>) {
    const missing = (this.disk.sent[from] ?? []).slice(nth, until)
    for (const [i, sent] of missing.entries()) this.send(from, { ...sent, nth: nth + i })
  }

  onPayment({ from, message: payment }: On<'payment'>) {
    this.deliverPayment(from, payment)
    this.advanceChannel(from)
  }

  onMarker({ from, message: marker }: On<'marker'>) {
    this.deliverMarker(from, marker)
    this.advanceChannel(from)
  }

  /** Counts a delivery, and delivers the buffered messages that were waiting for it, all with one disk write. */
  private advanceChannel(from: NodeId) {
    if (!this.rule('in-order')) return
    this.store({ delivered: { ...this.disk.delivered, [from]: this.getExpected(from) + 1 } })
    const next = this.findBuffered(from, this.getExpected(from))
    if (!next) return
    this.store({ buffered: this.disk.buffered.filter((other) => other !== next) })
    if (next.message.type === 'payment') this.deliverPayment(from, next.message)
    else this.deliverMarker(from, next.message)
    this.advanceChannel(from)
  }

  private getExpected(from: NodeId) {
    return this.disk.delivered[from] ?? 0
  }

  private findBuffered(from: NodeId, nth: number) {
    return this.disk.buffered.find((other) => other.from === from && other.nth === nth)
  }
}

const unlessNext = [{ guard: 'isDuplicate' }, { guard: 'isOutOfOrder', actions: 'buffer' }] as const

const machine = setup(spec, Bank).createMachine({
  id: 'bank',
  initial: 'notRecorded',
  on: {
    request: [{ guard: 'isSnapshotRequest', actions: 'initiateSnapshot' }, { actions: 'pay' }],
    payment: [...unlessNext, { actions: 'onPayment' }],
    marker: [...unlessNext, { actions: 'onMarker' }],
    missing: { actions: 'resend' },
    report: { actions: 'onReport' },
  },
  // A bank's phase follows from its disk. Snapshots can overlap, so the handlers are the same in every phase.
  states: {
    notRecorded: {
      always: [
        { guard: 'isRecordingChannels', target: 'recording' },
        { guard: 'hasFinishedRecording', target: 'recorded' },
      ],
    },
    recording: { always: { guard: 'hasFinishedRecording', target: 'recorded' } },
    recorded: { always: { guard: 'isRecordingChannels', target: 'recording' } },
  },
})

// Invariants and metrics

function getCompletedSnapshot(before: NodeState<State>, after: NodeState<State>): GlobalSnapshot | undefined {
  const { globalSnapshots } = before.context.disk
  if (after.context.disk.globalSnapshots === globalSnapshots) return undefined
  const wasOpen = ({ id }: GlobalSnapshot): boolean =>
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
  { type, from, message: received }: HandledNodeEvent,
  before: NodeState<State>,
  { id, context: { disk } }: NodeState<State>,
): readonly InFlightPayment[] {
  if (type === 'payment') {
    const { nth } = received as On<'payment'>['message']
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

const snapshotConservesMoney: Invariant<MoneyLedger, State> = {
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
    const halves = [{ node: after.id, text: `counted ${snapshot.sum}, not ${state.total}` }]
    return { state: next, violation: { why, nodes: [after.id], halves } }
  },
  whyUndecided: ({ hasSnapshot }) => (hasSnapshot ? undefined : 'No snapshot has completed yet.'),
}

/** The total found by the most recently completed snapshot. */
const snapshotTotal: Metric<number | null, State> = {
  id: 'counted',
  title: 'Snapshot total',
  unit: 'euros',
  of: 'count',
  start: () => null,
  step: (total, _event, before, after) => getCompletedSnapshot(before, after)?.sum ?? total,
  value: (total) => total,
}

const snapshotMessages = counterMetric<State>({
  id: 'countMessages',
  title: 'Snapshot messages',
  unit: 'messages',
  of: 'count',
  step: (count, { type }) => (type === 'marker' || type === 'report' ? count + 1 : count),
})

const view = ({ context, leaf }: NodeState<State>): NodeRoleDisplay => ({
  kind: 'other',
  label: `balance ${context.disk.balance}`,
  ...(leaf.path !== 'notRecorded' && {
    detail: leaf.path === 'recorded' ? `recorded ${context.disk.localSnapshots.at(-1)?.recordedBalance}` : leaf.path,
  }),
})

/** Shows the bank's latest local snapshot. */
function visuals({ context: { disk } }: NodeState<State>): readonly ProtocolVisual[] {
  const snapshot = disk.localSnapshots.at(-1)
  const items: CollectionItem[] = []
  if (snapshot) {
    const { recordedBalance: balance, channelState: inFlight } = snapshot
    items.push({ at: 'balance', text: `${balance}`, description: `The bank recorded a balance of ${balance}.` })
    const description = `Payments totaling ${inFlight} were in flight to this bank when the snapshot was taken.`
    if (inFlight) items.push({ at: 'in flight', text: `+ ${inFlight}`, description })
  }
  return [createRowVisual('counted', 'Snapshot', items)]
}

/**
 * Snapshots of banks that pay each other (Chandy & Lamport, "Distributed Snapshots: Determining Global States of
 * Distributed Systems", 1985).
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'money',
  version: 2,
  title: 'Distributed snapshots (Chandy-Lamport)',
  laneLabels: {
    begins: 'record {balance}',
    isCounted: 'record {balance}',
    countsArrival: 'in channel: {amount}',
    finds: { text: 'total {sum}', is: 'outcome' },
  },
  operations: [
    {
      op: 'pay',
      label: 'Pay another bank',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { value: 1 },
      template: 'pay {value} to {key}',
      serverArgument: { in: 'key', label: 'Recipient', except: 'asked' },
    },
    {
      op: 'count',
      label: 'Count the money',
      by: 'client',
      takes: [],
      changes: false,
      template: 'count the money',
      response: '{client} learns that the total is {result}.',
    },
  ],
  invariants: [snapshotConservesMoney],
  metrics: [snapshotTotal, snapshotMessages],
  view,
  visuals,
  replicates: false,
})
