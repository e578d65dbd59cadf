import {
  chunkedListPush,
  emptyChunkedList,
  formatFlatValue,
  microsToMs,
  msToMicros,
  ProtocolNode,
  setup,
  type ChunkedList,
  type Micros,
  type NodeId,
  type StateOf,
  type Value,
} from '#kit'
import { spec, type On } from './spec.ts'

export interface OutgoingMessage {
  readonly id: string
  readonly to: NodeId
  readonly n: number
  readonly value: Value
}

interface UnackedMessage extends OutgoingMessage {
  readonly sentAt: Micros
}

interface PendingCharge {
  readonly id: string
  readonly to: NodeId
  readonly account: string
  readonly amount: number
  readonly sentAt: Micros
  readonly retriesLeft: number
}

/** A client's durable state. Without it, a restarted client would retry under a different idempotency key. */
interface Disk {
  readonly sent: ChunkedList<OutgoingMessage>
  /** The last sequence number sent to each receiver. */
  readonly lastSeq: Readonly<Record<NodeId, number>>
  /** The unacknowledged messages, earliest retransmission first. Empty if acknowledgements are off. */
  readonly unacked: readonly UnackedMessage[]
  readonly pending: PendingCharge | null
}

const EMPTY_DISK: Disk = { sent: emptyChunkedList(), lastSeq: {}, unacked: [], pending: null }

export const DEFAULT_ACCOUNT = 'account'
export const DEFAULT_AMOUNT = 100

export type ClientState = StateOf<Client>

class Client extends ProtocolNode<typeof spec> {
  readonly defaultServer = this.boot.members[0] ?? this.boot.self
  disk = (this.boot.disk as Disk | undefined) ?? EMPTY_DISK
  /** The number of stream messages sent, including retransmissions. */
  transmissions = 0

  // Sending a stream of messages

  isSendOp({ op }: On<'op'>) {
    return op.op === 'send'
  }

  /** Sends a message without waiting. Its outcome is `unknown` until an acknowledgement arrives. */
  sendMessage({ op: { id, to = this.defaultServer, value = null } }: On<'op'>) {
    const { sent, lastSeq } = this.disk
    const message = { id, to, n: (lastSeq[to] ?? 0) + 1, value }
    this.disk = { ...this.disk, sent: chunkedListPush(sent, message), lastSeq: { ...lastSeq, [to]: message.n } }
    this.transmit(message)
    this.note('sent', { what: formatFlatValue(value), to }, 'routine')
    this.complete({ id, outcome: 'unknown' })
    if (!this.config.acks) return
    this.disk = { ...this.disk, unacked: [...this.disk.unacked, { ...message, sentAt: this.now }] }
    this.resetResendTimer()
  }

  onAck({ from, message: { id } }: On<'ack'>) {
    const { unacked } = this.disk
    const acked = unacked.find((message) => message.id === id)
    if (!acked) return
    this.disk = { ...this.disk, unacked: unacked.filter((other) => other !== acked) }
    if (acked === unacked[0]) this.resetResendTimer()
    this.complete({ id, outcome: 'ok' })
    this.note('acknowledged', { from, what: formatFlatValue(acked.value) }, 'routine')
  }

  /** Retransmits the oldest unacknowledged message and moves it to the end of the queue. */
  retransmit() {
    const [oldest, ...others] = this.disk.unacked
    if (!oldest || !this.config.acks) return
    this.disk = { ...this.disk, unacked: [...others, { ...oldest, sentAt: this.now }] }
    this.transmit(oldest)
    this.note('resent', { what: formatFlatValue(oldest.value), to: oldest.to, waitedMs: this.getWaitedMs(oldest) })
    this.resetResendTimer()
  }

  private transmit({ id, to, n, value }: OutgoingMessage) {
    this.transmissions += 1
    this.send(to, { type: 'data', id, value, ...(this.rule('numbers') && { n }) })
  }

  /** Sets the retransmission timer for the oldest unacknowledged message (RFC 6298, §5). */
  resetResendTimer() {
    const [oldest] = this.disk.unacked
    if (oldest) this.startTimerUntil('resend', oldest.sentAt + msToMicros(this.config.resendMs))
    else this.stopTimer('resend')
  }

  // Requests. The client waits for the response, and retries or gives up on a timeout.

  startRequest({ op: { id, to = this.defaultServer, key: account = DEFAULT_ACCOUNT, value } }: On<'op'>) {
    const amount = typeof value === 'number' ? value : DEFAULT_AMOUNT
    this.sendRequest({ id, to, account, amount, sentAt: this.now, retriesLeft: this.config.clientRetries })
  }

  /** Saves a request to disk and sends it, so that a retry after a crash has the same idempotency key. */
  private sendRequest(pending: PendingCharge) {
    const { id, to, account, amount } = pending
    this.disk = { ...this.disk, pending }
    this.send(to, { type: 'charge', id, account, amount, ...(this.rule('keys') && { key: id }) })
    this.startTimer('answer', this.config.clientTimeoutMs)
  }

  isAwaitedResponse({ message: { id } }: On<'response'>) {
    return id === this.disk.pending?.id
  }

  onResponse({ message: { id, outcome, value } }: On<'response'>) {
    this.disk = { ...this.disk, pending: null }
    this.stopTimer('answer')
    this.complete({ id, outcome, value })
  }

  hasRetriesLeft() {
    const left = this.disk.pending?.retriesLeft ?? 0
    return this.check('hasRetries', left > 0, () => `${left} left`)
  }

  retry() {
    const { pending } = this.disk
    if (!pending) return
    this.sendRequest({ ...pending, sentAt: this.now, retriesLeft: pending.retriesLeft - 1 })
    this.note('askedAgain', { to: pending.to, waitedMs: this.getWaitedMs(pending) })
  }

  giveUp() {
    const { pending } = this.disk
    if (!pending) return
    this.disk = { ...this.disk, pending: null }
    this.complete({ id: pending.id, outcome: 'unknown' })
    this.note('gaveUp', { to: pending.to, waitedMs: this.getWaitedMs(pending) })
  }

  /** Records the real outcome of a timed-out charge in the history. The client itself has already given up. */
  recordLateResponse({ message: { id, outcome, value } }: On<'response'>) {
    this.complete({ id, outcome, value })
  }

  private getWaitedMs({ sentAt }: { readonly sentAt: Micros }) {
    return Math.round(microsToMs(this.now - sentAt))
  }

  // Restarts

  hasPendingCharge() {
    return this.disk.pending !== null
  }

  resumeRequest() {
    const { pending } = this.disk
    if (!pending) return
    this.sendRequest({ ...pending, sentAt: this.now })
    this.note('resumed', { to: pending.to })
  }
}

export const client = setup(spec, Client).createMachine({
  id: 'client',
  initial: 'booting',
  on: {
    ack: { actions: 'onAck' },
    resendTimeout: { actions: 'retransmit' },
  },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'hasPendingCharge', target: 'waiting', actions: ['resumeRequest', 'resetResendTimer'] },
          { target: 'idle', actions: 'resetResendTimer' },
        ],
      },
    },
    idle: {
      on: {
        op: [
          { guard: 'isSendOp', actions: 'sendMessage' },
          { target: 'waiting', actions: 'startRequest' },
        ],
        response: { actions: 'recordLateResponse' },
      },
    },
    waiting: {
      on: {
        response: [
          { guard: 'isAwaitedResponse', target: 'idle', actions: 'onResponse' },
          { actions: 'recordLateResponse' },
        ],
        answerTimeout: [
          { guard: 'hasRetriesLeft', actions: 'retry' },
          { target: 'idle', actions: 'giveUp' },
        ],
      },
    },
  },
})
