import { microsToMs, type EngineEffect } from '../../../../core/engine/protocol.ts'
import { messageDeliverySpec, signChargeRequest } from '../definitions.ts'
import type {
  DeliveryClientState,
  DeliveryClientHandlerResult as Decision,
  DeliveryConfig,
  DeliveryEventOf,
  PendingCharge,
} from '../definitions.ts'
import { resetResendTimer } from './sequenced-streams.ts'

const { note, reply, send, startTimer, stopTimer } = messageDeliverySpec

// A client that sends a charge request, waits for the response, and retries or gives up on a timeout.

const DEFAULT_ACCOUNT = 'account'
const DEFAULT_AMOUNT = 100

export function sendChargeRequest(client: DeliveryClientState, { op, mono, config }: DeliveryEventOf<'op'>): Decision {
  const to = op.to ?? client.servers[0] ?? client.self
  const account = op.key ?? DEFAULT_ACCOUNT
  const amount = typeof op.value === 'number' ? op.value : DEFAULT_AMOUNT
  const request = { id: op.id, to, account, amount, sentAt: mono, retriesLeft: config.clientRetries }
  return sendRequest(client, request, config)
}

/** Saves a charge request to disk and sends it, so that a retry after a crash has the same idempotency key. */
function sendRequest(
  { disk }: DeliveryClientState,
  pending: PendingCharge,
  config: DeliveryConfig,
): Required<Decision> {
  const { id, to, account, amount } = pending
  const fields = { id, account, amount, ...(config.rules['keys'] && { key: id }) }
  return {
    patch: { disk: { ...disk, pending } },
    effects: [
      send(to, { type: 'charge', ...fields, ...(config.signed && { seal: signChargeRequest(fields) }) }),
      startTimer('answer', config.clientTimeoutMs),
    ],
  }
}

export const isResponseToPendingCharge = (
  { disk }: DeliveryClientState,
  { message }: DeliveryEventOf<'response'>,
): boolean => message.id === disk.pending?.id

export const handleChargeResponse = (client: DeliveryClientState, { message }: DeliveryEventOf<'response'>): Decision =>
  endRequest(client, stopTimer('answer'), reply(message.id, message.outcome, message.value))

const endRequest = ({ disk }: DeliveryClientState, ...effects: readonly EngineEffect[]): Decision => ({
  patch: { disk: { ...disk, pending: null } },
  effects,
})

export const hasRetriesLeft = ({ disk }: DeliveryClientState): boolean => (disk.pending?.retriesLeft ?? 0) > 0

export function retryChargeRequest(
  client: DeliveryClientState,
  { mono, config }: DeliveryEventOf<'answerTimeout'>,
): Decision {
  const { pending } = client.disk
  if (!pending) return {}
  const retry = { ...pending, sentAt: mono, retriesLeft: pending.retriesLeft - 1 }
  const { patch, effects } = sendRequest(client, retry, config)
  const waitedMs = Math.round(microsToMs(mono - pending.sentAt))
  return { patch, effects: [...effects, note('askedAgain', { to: pending.to, waitedMs })] }
}

export function abandonCharge(client: DeliveryClientState, { mono }: DeliveryEventOf<'answerTimeout'>): Decision {
  const { pending } = client.disk
  if (!pending) return {}
  const waitedMs = Math.round(microsToMs(mono - pending.sentAt))
  return endRequest(client, reply(pending.id, 'unknown'), note('gaveUp', { to: pending.to, waitedMs }))
}

/** Records the real outcome of a timed-out charge in the history. The client itself has already given up. */
export const reportLateChargeOutcome = (
  _client: DeliveryClientState,
  { message }: DeliveryEventOf<'response'>,
): Decision => ({
  effects: [reply(message.id, message.outcome, message.value)],
})

export const hasPendingCharge = ({ disk }: DeliveryClientState): boolean => disk.pending !== null

/** Restarts the retransmission timer for the messages that were unacknowledged before a crash. */
export const resumeResendTimer = (
  { disk }: DeliveryClientState,
  { mono, config }: DeliveryEventOf<'start'>,
): Decision => ({
  effects: [resetResendTimer(disk.unacked, mono, config)],
})

export function resendChargeAfterCrash(
  client: DeliveryClientState,
  { mono, config }: DeliveryEventOf<'start'>,
): Decision {
  const { pending, unacked } = client.disk
  if (!pending) return {}
  const { patch, effects } = sendRequest(client, { ...pending, sentAt: mono }, config)
  return {
    patch,
    effects: [...effects, note('resumed', { to: pending.to }), resetResendTimer(unacked, mono, config)],
  }
}
