import { microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { channel, sealOf } from '../definitions.ts'
import type { Client, ClientDecision, Config, On, Pending } from '../definitions.ts'
import { awaitAck } from './streams.ts'

const { note, reply, send, startTimer, stopTimer } = channel

/** It asks for something, waits for the answer, and asks again or gives up. */

const DEFAULT_ACCOUNT = 'account'
const DEFAULT_AMOUNT = 100

export const ask = (client: Client, { op, mono, config }: On<'op'>): ClientDecision =>
  request(
    client,
    {
      id: op.id,
      to: op.to ?? client.servers[0] ?? client.self,
      account: op.key ?? DEFAULT_ACCOUNT,
      amount: typeof op.value === 'number' ? op.value : DEFAULT_AMOUNT,
      askedAt: mono,
      retriesLeft: config.clientRetries,
    },
    config,
  )

/** On disk first: the key must outlive the client. The operation's id, which nobody else has, is the key. */
function request({ disk }: Client, pending: Pending, config: Config): Required<ClientDecision> {
  const { id, to, account, amount } = pending
  const asked = { id, account, amount, ...(config.rules['keys'] && { key: id }) }
  return {
    patch: { disk: { ...disk, pending } },
    effects: [
      send(to, { type: 'charge', ...asked, ...(config.signed && { seal: sealOf(asked) }) }),
      startTimer('answer', config.clientTimeoutMs),
    ],
  }
}

export const isMine = ({ disk }: Client, { message }: On<'response'>): boolean => message.id === disk.pending?.id

export const hear = (client: Client, { message }: On<'response'>): ClientDecision =>
  end(client, stopTimer('answer'), reply(message.id, message.outcome, message.value))

const end = ({ disk }: Client, ...effects: readonly EngineEffect[]): ClientDecision => ({
  patch: { disk: { ...disk, pending: null } },
  effects,
})

export const hasRetries = ({ disk }: Client): boolean => (disk.pending?.retriesLeft ?? 0) > 0

export function askAgain(client: Client, { mono, config }: On<'answerTimeout'>): ClientDecision {
  const { pending } = client.disk
  if (!pending) return {}
  const again = { ...pending, askedAt: mono, retriesLeft: pending.retriesLeft - 1 }
  const { patch, effects } = request(client, again, config)
  const waitedMs = Math.round(microsToMs(mono - pending.askedAt))
  return { patch, effects: [...effects, note('askedAgain', { to: pending.to, waitedMs })] }
}

export function giveUp(client: Client, { mono }: On<'answerTimeout'>): ClientDecision {
  const { pending } = client.disk
  if (!pending) return {}
  const waitedMs = Math.round(microsToMs(mono - pending.askedAt))
  return end(client, reply(pending.id, 'unknown'), note('gaveUp', { to: pending.to, waitedMs }))
}

/** For the client it is too late: it has gone on, and what it was told stays `unknown`. The observer takes note. */
export const hearLate = (_client: Client, { message }: On<'response'>): ClientDecision => ({
  effects: [reply(message.id, message.outcome, message.value)],
})

export const wasAsking = ({ disk }: Client): boolean => disk.pending !== null

/** What was sent before a crash and is not acknowledged yet waits on. */
export const begin = ({ disk }: Client, { mono, config }: On<'start'>): ClientDecision => ({
  effects: [awaitAck(disk.unacked, mono, config)],
})

/** The client has crashed while it waited. */
export function resumeAsking(client: Client, { mono, config }: On<'start'>): ClientDecision {
  const { pending, unacked } = client.disk
  if (!pending) return {}
  const { patch, effects } = request(client, { ...pending, askedAt: mono }, config)
  return {
    patch,
    effects: [...effects, note('resumed', { to: pending.to }), awaitAck(unacked, mono, config)],
  }
}
