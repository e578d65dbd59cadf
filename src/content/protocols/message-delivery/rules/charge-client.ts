import { microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { channelSpec, signCharge } from '../definitions.ts'
import type { ChannelClient, ClientDecision, Config, On, OutstandingCharge } from '../definitions.ts'
import { resetResendTimer } from './streams.ts'

const { note, reply, send, startTimer, stopTimer } = channelSpec

/** A client that sends a charge request, waits for the response, and retries or gives up on a timeout. */

const DEFAULT_ACCOUNT = 'account'
const DEFAULT_AMOUNT = 100

export const startCharge = (client: ChannelClient, { op, mono, config }: On<'op'>): ClientDecision =>
  sendRequest(
    client,
    {
      id: op.id,
      to: op.to ?? client.servers[0] ?? client.self,
      account: op.key ?? DEFAULT_ACCOUNT,
      amount: typeof op.value === 'number' ? op.value : DEFAULT_AMOUNT,
      sentAt: mono,
      retriesLeft: config.clientRetries,
    },
    config,
  )

/** Stores the request before sending it, so that its key survives a crash. The unique operation id is the key. */
function sendRequest({ disk }: ChannelClient, pending: OutstandingCharge, config: Config): Required<ClientDecision> {
  const { id, to, account, amount } = pending
  const fields = { id, account, amount, ...(config.rules['keys'] && { key: id }) }
  return {
    patch: { disk: { ...disk, pending } },
    effects: [
      send(to, { type: 'charge', ...fields, ...(config.signed && { seal: signCharge(fields) }) }),
      startTimer('answer', config.clientTimeoutMs),
    ],
  }
}

export const isPendingResponse = ({ disk }: ChannelClient, { message }: On<'response'>): boolean =>
  message.id === disk.pending?.id

export const handleChargeResponse = (client: ChannelClient, { message }: On<'response'>): ClientDecision =>
  endRequest(client, stopTimer('answer'), reply(message.id, message.outcome, message.value))

const endRequest = ({ disk }: ChannelClient, ...effects: readonly EngineEffect[]): ClientDecision => ({
  patch: { disk: { ...disk, pending: null } },
  effects,
})

export const hasRetries = ({ disk }: ChannelClient): boolean => (disk.pending?.retriesLeft ?? 0) > 0

export function retryRequest(client: ChannelClient, { mono, config }: On<'answerTimeout'>): ClientDecision {
  const { pending } = client.disk
  if (!pending) return {}
  const retry = { ...pending, sentAt: mono, retriesLeft: pending.retriesLeft - 1 }
  const { patch, effects } = sendRequest(client, retry, config)
  const waitedMs = Math.round(microsToMs(mono - pending.sentAt))
  return { patch, effects: [...effects, note('askedAgain', { to: pending.to, waitedMs })] }
}

export function abandonCharge(client: ChannelClient, { mono }: On<'answerTimeout'>): ClientDecision {
  const { pending } = client.disk
  if (!pending) return {}
  const waitedMs = Math.round(microsToMs(mono - pending.sentAt))
  return endRequest(client, reply(pending.id, 'unknown'), note('gaveUp', { to: pending.to, waitedMs }))
}

/** Reports the real outcome of a timed-out request to observers. For the client, it stays `unknown`. */
export const handleLateResponse = (_client: ChannelClient, { message }: On<'response'>): ClientDecision => ({
  effects: [reply(message.id, message.outcome, message.value)],
})

export const hasPendingRequest = ({ disk }: ChannelClient): boolean => disk.pending !== null

/** Restarts the retransmission timer for the messages that were unacknowledged before a crash. */
export const resumeResendTimer = ({ disk }: ChannelClient, { mono, config }: On<'start'>): ClientDecision => ({
  effects: [resetResendTimer(disk.unacked, mono, config)],
})

/** Resends the request that was pending when the client crashed. */
export function resumeRequest(client: ChannelClient, { mono, config }: On<'start'>): ClientDecision {
  const { pending, unacked } = client.disk
  if (!pending) return {}
  const { patch, effects } = sendRequest(client, { ...pending, sentAt: mono }, config)
  return {
    patch,
    effects: [...effects, note('resumed', { to: pending.to }), resetResendTimer(unacked, mono, config)],
  }
}
