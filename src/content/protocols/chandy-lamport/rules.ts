import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { chandyLamportSpec } from './definitions.ts'
import type {
  ChandyLamportNodeState as State,
  ChandyLamportDisk,
  ChandyLamportConfig,
  ChandyLamportHandlerResult as Result,
  BankChannelMessage,
  ChandyLamportEventOf as EventOf,
  BankLocalSnapshot,
  PaymentOrMarker,
} from './definitions.ts'

const { note, send } = chandyLamportSpec

/** A bank's updated state and its accumulated effects while it handles one event. */
interface Step {
  readonly bank: State
  readonly effects: readonly EngineEffect[]
}

const beginStep = (bank: State): Step => ({ bank, effects: [] })
const toDecision = ({ bank: { disk }, effects }: Step): Result => ({ patch: { disk }, effects })

const update = (
  { bank, effects }: Step,
  change: Partial<ChandyLamportDisk>,
  ...more: readonly EngineEffect[]
): Step => ({
  bank: { ...bank, disk: { ...bank.disk, ...change } },
  effects: [...effects, ...more],
})

// §2 FIFO channels

function sendOnChannel(step: Step, to: NodeId, message: PaymentOrMarker): Step {
  const { sent } = step.bank.disk
  const before = sent[to] ?? []
  const nth = before.length
  return update(step, { sent: { ...sent, [to]: [...before, message] } }, send(to, { ...message, nth }))
}

/** Delivers messages in FIFO order, although the network may reorder, duplicate or drop them. */
export function deliverBankMessagesInOrder(
  bank: State,
  { from, message, config }: EventOf<'payment' | 'marker'>,
): Result {
  const incoming: BankChannelMessage = { from, nth: message.nth, message }
  if (!config.rules['in-order']) return toDecision(deliver(beginStep(bank), incoming, config))
  const next = bank.disk.delivered[from] ?? 0
  if (incoming.nth < next || bank.disk.buffered.some((other) => isSameMessage(other, incoming))) return {}
  if (incoming.nth > next) {
    const resendRequest = send(from, { type: 'missing', nth: next, until: incoming.nth })
    return toDecision(
      update(beginStep(bank), { buffered: [...bank.disk.buffered, incoming] }, note('waits', { from }), resendRequest),
    )
  }
  return toDecision(deliverInOrder(beginStep(bank), incoming, config))
}

export const resendBankMessages = (bank: State, { from, message: { nth, until } }: EventOf<'missing'>): Result => ({
  effects: (bank.disk.sent[from] ?? []).slice(nth, until).map((message, i) => send(from, { ...message, nth: nth + i })),
})

const isSameMessage = (a: BankChannelMessage, b: BankChannelMessage): boolean => a.from === b.from && a.nth === b.nth

/** Delivers the next message, followed by any buffered messages that were waiting for it. */
function deliverInOrder(step: Step, next: BankChannelMessage, config: ChandyLamportConfig): Step {
  const { from, nth } = next
  const { delivered, buffered } = step.bank.disk
  const after = deliver(update(step, { delivered: { ...delivered, [from]: nth + 1 } }), next, config)
  const waiting = buffered.find((other) => isSameMessage(other, { ...next, nth: nth + 1 }))
  if (!waiting) return after
  return deliverInOrder(update(after, { buffered: buffered.filter((other) => other !== waiting) }), waiting, config)
}

function deliver(step: Step, { from, message }: BankChannelMessage, config: ChandyLamportConfig): Step {
  return message.type === 'payment'
    ? handlePayment(step, from, message.amount, config)
    : handleMarker(step, from, message, config)
}

/** Pays another bank. The recipient defaults to the next bank, and the amount to 1. */
export function handleBankPayRequest(bank: State, { from, message: { id, key, value } }: EventOf<'request'>): Result {
  const { others, disk } = bank
  const to = others.find((other) => other === key) ?? others.find((other) => other > bank.self) ?? others[0]
  const amount = typeof value === 'number' && value > 0 ? value : 1
  const rejection = send(from, { type: 'response', id, outcome: 'failed' })
  if (to === undefined) return { effects: [rejection] }
  if (amount > disk.balance) return { effects: [note('refuses', { balance: disk.balance, amount }), rejection] }
  const paid = update(beginStep(bank), { balance: disk.balance - amount }, note('pays', { to, amount }))
  const afterSend = sendOnChannel(paid, to, { type: 'payment', amount })
  return toDecision(update(afterSend, {}, send(from, { type: 'response', id, outcome: 'ok' })))
}

function handlePayment(step: Step, from: NodeId, amount: number, { rules }: ChandyLamportConfig): Step {
  const { localSnapshots, balance: before } = step.bank.disk
  const balance = before + amount
  const paid = update(step, { balance }, note('getsPaid', { from, amount, balance }))
  const isRecordingChannel = ({ openChannels }: BankLocalSnapshot): boolean => openChannels.includes(from)
  if (!rules['count-what-arrives'] || !localSnapshots.some(isRecordingChannel)) return paid
  const recorded = localSnapshots.map((snapshot) =>
    isRecordingChannel(snapshot) ? { ...snapshot, channelState: snapshot.channelState + amount } : snapshot,
  )
  return update(paid, { localSnapshots: recorded }, note('countsArrival', { from, amount }))
}

// §3.2 The snapshot algorithm

export const isSnapshotRequest = (_bank: State, { message }: EventOf<'request'>): boolean => message.op === 'count'

/** Returns true if the bank is still waiting for a marker of any snapshot. */
export const isRecordingChannels = ({ disk }: State): boolean =>
  disk.localSnapshots.some(({ openChannels }) => openChannels.length > 0)

export const hasFinishedRecording = (bank: State): boolean =>
  bank.disk.localSnapshots.length > 0 && !isRecordingChannels(bank)

export function initiateGlobalSnapshot(bank: State, { from, message, config }: EventOf<'request'>): Result {
  const { self, others, disk } = bank
  const id = `${self}/${disk.globalSnapshots.length + 1}`
  const snapshot = { id, client: from, requestId: message.id, awaitedBanks: [self, ...others], sum: 0 }
  const openChannels = config.rules.markers ? others : []
  const step = update(
    beginStep(bank),
    { globalSnapshots: [...disk.globalSnapshots, snapshot] },
    note('begins', { balance: disk.balance }),
  )
  return toDecision(recordState(step, { id, starter: self, openChannels }, others))
}

/** Handles a marker: records the local state on the first marker, and stops recording the marker's channel. */
function handleMarker(
  step: Step,
  from: NodeId,
  { count: id, starter }: Extract<PaymentOrMarker, { type: 'marker' }>,
  { rules }: ChandyLamportConfig,
): Step {
  const { others, disk } = step.bank
  const snapshot = disk.localSnapshots.find((local) => local.id === id)
  if (snapshot) {
    if (!snapshot.openChannels.includes(from)) return step
    return saveSnapshot(step, { ...snapshot, openChannels: snapshot.openChannels.filter((other) => other !== from) })
  }
  const noted = update(step, {}, note('isCounted', { from, balance: disk.balance }))
  const openChannels = rules.markers ? others.filter((other) => other !== from) : []
  return recordState(noted, { id, starter, openChannels }, rules.markers ? others : [])
}

/** Records the bank's balance and sends a snapshot marker to each recipient (the Marker-Sending Rule). */
function recordState(
  step: Step,
  snapshot: Pick<BankLocalSnapshot, 'id' | 'starter' | 'openChannels'>,
  recipients: readonly NodeId[],
): Step {
  const marker = { type: 'marker', count: snapshot.id, starter: snapshot.starter } as const
  const withMarkers = recipients.reduce((current, other) => sendOnChannel(current, other, marker), step)
  return saveSnapshot(withMarkers, { ...snapshot, recordedBalance: step.bank.disk.balance, channelState: 0 })
}

/** Stores a local snapshot, and reports it to the initiator once every channel's marker has arrived. */
function saveSnapshot(step: Step, snapshot: BankLocalSnapshot): Step {
  const { self, disk } = step.bank
  const saved = update(step, {
    localSnapshots: [...disk.localSnapshots.filter(({ id }) => id !== snapshot.id), snapshot],
  })
  if (snapshot.openChannels.length > 0) return saved
  const sum = snapshot.recordedBalance + snapshot.channelState
  if (snapshot.starter === self) return addReport(saved, self, snapshot.id, sum)
  return update(saved, {}, send(snapshot.starter, { type: 'report', count: snapshot.id, sum }))
}

export const handleSnapshotReport = (bank: State, { from, message: { count, sum } }: EventOf<'report'>): Result =>
  toDecision(addReport(beginStep(bank), from, count, sum))

function addReport(step: Step, from: NodeId, id: string, reported: number): Step {
  const { globalSnapshots } = step.bank.disk
  const snapshot = globalSnapshots.find((other) => other.id === id)
  if (!snapshot?.awaitedBanks.includes(from)) return step
  const awaitedBanks = snapshot.awaitedBanks.filter((other) => other !== from)
  const sum = snapshot.sum + reported
  const added = update(step, {
    globalSnapshots: globalSnapshots.map((other) => (other === snapshot ? { ...snapshot, awaitedBanks, sum } : other)),
  })
  if (awaitedBanks.length > 0) return added
  const { client, requestId } = snapshot
  const response = { type: 'response', id: requestId, outcome: 'ok', value: sum } as const
  return update(added, {}, note('finds', { sum }), send(client, response))
}
