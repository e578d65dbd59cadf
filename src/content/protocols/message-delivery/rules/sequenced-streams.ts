import { formatFlatValue, joinWithAnd } from '../../../../lib/format-text.ts'
import { chunkedListPush } from '../../../../core/engine/chunked-list.ts'
import { msToMicros, microsToMs, type EngineEffect, type Micros } from '../../../../core/engine/protocol.ts'
import { formatSeqNumbers, messageDeliverySpec } from '../definitions.ts'
import type {
  DeliveryClientState,
  DeliveryClientHandlerResult,
  DeliveryConfig,
  DeliveryHandlerResult as Result,
  AppliedDeliveryOrCharge,
  DeliveryEventOf as EventOf,
  OutgoingStreamMessage,
  DeliveryServerState,
  DeliveryServerDisk,
  ReceiverStreamState,
  UnackedMessage,
} from '../definitions.ts'

const { note, reply, send, startTimerUntil, stopTimer } = messageDeliverySpec

// Sender

export const isSendMessageOp = (_client: DeliveryClientState, { op }: EventOf<'op'>): boolean => op.op === 'send'

/** Sends a message without waiting. Its outcome is `unknown` until an acknowledgement arrives. */
export function sendSequencedMessage(
  client: DeliveryClientState,
  { op, mono, config }: EventOf<'op'>,
): DeliveryClientHandlerResult {
  const { disk, servers, self, transmissions } = client
  const to = op.to ?? servers[0] ?? self
  const n = (disk.lastSeq[to] ?? 0) + 1
  const message: OutgoingStreamMessage = { id: op.id, to, n, value: op.value ?? null }
  const unacked = config.acks ? [...disk.unacked, { ...message, sentAt: mono }] : disk.unacked
  return {
    patch: {
      disk: {
        ...disk,
        sent: chunkedListPush(disk.sent, message),
        lastSeq: { ...disk.lastSeq, [to]: n },
        unacked,
      },
      transmissions: transmissions + 1,
    },
    effects: [
      transmit(message, config),
      note('sent', { what: formatFlatValue(message.value), to }, 'routine'),
      reply(op.id, 'unknown'),
      ...(config.acks ? [resetResendTimer(unacked, mono, config)] : []),
    ],
  }
}

const transmit = ({ id, to, n, value }: OutgoingStreamMessage, config: DeliveryConfig): EngineEffect =>
  send(to, { type: 'data', id, value, ...(config.rules['numbers'] && { n }) })

/** Sets the retransmission timer for the oldest unacknowledged message (RFC 6298, §5). */
export const resetResendTimer = (
  [oldest]: readonly UnackedMessage[],
  mono: Micros,
  { resendMs }: DeliveryConfig,
): EngineEffect =>
  oldest ? startTimerUntil('resend', oldest.sentAt + msToMicros(resendMs), mono) : stopTimer('resend')

export function handleSequencedMessageAck(
  { disk }: DeliveryClientState,
  { from, message, mono, config }: EventOf<'ack'>,
): DeliveryClientHandlerResult {
  const acked = disk.unacked.find(({ id }) => id === message.id)
  if (!acked) return {}
  const unacked = disk.unacked.filter((other) => other !== acked)
  return {
    patch: { disk: { ...disk, unacked } },
    effects: [
      ...(unacked[0] === disk.unacked[0] ? [] : [resetResendTimer(unacked, mono, config)]),
      reply(message.id, 'ok'),
      note('acknowledged', { from, what: formatFlatValue(acked.value) }, 'routine'),
    ],
  }
}

/** Retransmits the oldest unacknowledged message and moves it to the end of the queue. */
export function retransmitOldestUnacked(
  { disk, transmissions }: DeliveryClientState,
  { mono, config }: EventOf<'resendTimeout'>,
): DeliveryClientHandlerResult {
  const [oldest, ...others] = disk.unacked
  if (!oldest || !config.acks) return {}
  const unacked = [...others, { ...oldest, sentAt: mono }]
  const waitedMs = Math.round(microsToMs(mono - oldest.sentAt))
  return {
    patch: { disk: { ...disk, unacked }, transmissions: transmissions + 1 },
    effects: [
      transmit(oldest, config),
      note('resent', { what: formatFlatValue(oldest.value), to: oldest.to, waitedMs }),
      resetResendTimer(unacked, mono, config),
    ],
  }
}

// Receiver

const EMPTY_STREAM: ReceiverStreamState = { highest: 0, missing: [], buffered: [] }

const streamOf = ({ disk }: DeliveryServerState, { from }: EventOf<'data'>): ReceiverStreamState =>
  disk.streams[from] ?? EMPTY_STREAM

export const lacksSequenceNumber = (_server: DeliveryServerState, { message }: EventOf<'data'>): boolean =>
  message.n === undefined

export function isDuplicateMessage(server: DeliveryServerState, event: EventOf<'data'>): boolean {
  const { n } = event.message
  const { highest, missing } = streamOf(server, event)
  return n !== undefined && n <= highest && !missing.includes(n)
}

/** Delivers the message. Without sequence numbers, duplicates and gaps cannot be detected. */
export const deliverUnsequencedMessage = (server: DeliveryServerState, event: EventOf<'data'>): Result =>
  withAck(server, event, {
    patch: { disk: append(server.disk, [toEffect(event)]) },
    effects: [note('shown', { what: formatFlatValue(event.message.value), from: event.from }, 'routine')],
  })

/** Acknowledges a duplicate again, because the first acknowledgement may have been lost. */
export const reackDuplicateMessage = (server: DeliveryServerState, event: EventOf<'data'>): Result =>
  withAck(server, event, {
    patch: {},
    effects: [note('repetition', { what: formatFlatValue(event.message.value), from: event.from })],
  })

export function deliverSequencedMessage(server: DeliveryServerState, event: EventOf<'data'>): Result {
  const arrived = toEffect(event)
  const before = streamOf(server, event)
  const updated = recordArrival(before, arrived)
  const [delivered, buffered] = splitDeliverable(updated, event.config)
  const streams = { ...server.disk.streams, [event.from]: { ...updated, buffered } }
  return withAck(server, event, {
    patch: { disk: append({ ...server.disk, streams }, delivered) },
    effects: createDeliveryNotes(before, updated, arrived, delivered),
  })
}

const toEffect = ({ from, message: { id, value, n } }: EventOf<'data'>): AppliedDeliveryOrCharge => ({
  id,
  from,
  kind: 'message',
  key: '',
  value,
  ...(n !== undefined && { n }),
})

const append = (disk: DeliveryServerDisk, effects: readonly AppliedDeliveryOrCharge[]): DeliveryServerDisk => ({
  ...disk,
  effects: effects.reduce((list, effect) => chunkedListPush(list, effect), disk.effects),
})

/** Adds an acknowledgement to the handling of a message, if acks are on. Buffered messages get one too. */
function withAck(
  { transmissions }: DeliveryServerState,
  { from, message, config }: EventOf<'data'>,
  { patch, effects }: Required<Result>,
): Result {
  if (!config.acks) return { patch, effects }
  return {
    patch: { ...patch, transmissions: transmissions + 1 },
    effects: [...effects, send(from, { type: 'ack', id: message.id })],
  }
}

/** Buffers a message and marks any sequence numbers that it skips as missing. */
function recordArrival(
  { highest, missing, buffered }: ReceiverStreamState,
  arrived: AppliedDeliveryOrCharge,
): ReceiverStreamState {
  const { n = highest + 1 } = arrived
  return {
    highest: Math.max(highest, n),
    missing:
      n <= highest
        ? missing.filter((seq) => seq !== n)
        : [...missing, ...Array.from({ length: n - highest - 1 }, (_, i) => highest + 1 + i)],
    buffered: [...buffered, arrived].toSorted((a, b) => seqOf(a) - seqOf(b)),
  }
}

const seqOf = ({ n = 0 }: AppliedDeliveryOrCharge): number => n

/** Splits the buffer into the messages that can be delivered now and those that wait for a missing one. */
function splitDeliverable(
  { missing: [first = Infinity], buffered }: ReceiverStreamState,
  { early }: DeliveryConfig,
): readonly [ready: readonly AppliedDeliveryOrCharge[], waiting: readonly AppliedDeliveryOrCharge[]] {
  if (early === 'show') return [buffered, []]
  return [buffered.filter((effect) => seqOf(effect) < first), buffered.filter((effect) => seqOf(effect) > first)]
}

function createDeliveryNotes(
  before: ReceiverStreamState,
  after: ReceiverStreamState,
  arrived: AppliedDeliveryOrCharge,
  delivered: readonly AppliedDeliveryOrCharge[],
): readonly EngineEffect[] {
  const what = formatFlatValue(arrived.value)
  const notes: EngineEffect[] = []
  const newGaps = after.missing.filter((n) => !before.missing.includes(n))
  if (newGaps.length > 0) notes.push(note('gapSeen', { what, missing: formatSeqNumbers(newGaps) }, 'surprising'))
  if (!delivered.includes(arrived)) {
    const awaited = after.missing.filter((n) => n < seqOf(arrived))
    notes.push(note('heldBack', { what, missing: formatSeqNumbers(awaited) }))
  } else if (before.missing.includes(seqOf(arrived))) {
    notes.push(note('gapFilled', { what, shown: joinWithAnd(delivered.map(({ value }) => formatFlatValue(value))) }))
  } else {
    notes.push(note('shown', { what, from: arrived.from }, 'routine'))
  }
  return notes
}
