import type { ClientRequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { twoPhaseCommitSpec } from './definitions.ts'
import type { TwoPhaseCommitServer, TwoPhaseEventOf, TwoPhaseHandlerResult } from './definitions.ts'
import { respondToBankClient } from './rules.ts'

const { send } = twoPhaseCommitSpec

const MAX_BLOCKED_READERS = 64

export function serveBalanceRead(
  server: TwoPhaseCommitServer,
  { from, message }: TwoPhaseEventOf<'request'>,
): TwoPhaseHandlerResult {
  const { id } = message
  const leader = getRedirectTarget(server, message)
  if (leader !== undefined) return { effects: [send(from, { type: 'redirect', id, leader })] }
  return { effects: [respondToBankClient({ id, client: from }, 'ok', server.disk.balance)] }
}

/** Blocks a read until the account is unlocked, because the balance depends on the pending decision. */
export function blockReadUntilDecision(
  server: TwoPhaseCommitServer,
  event: TwoPhaseEventOf<'request'>,
): TwoPhaseHandlerResult {
  const { from: client, message } = event
  const { id } = message
  const { blockedReaders } = server
  if (getRedirectTarget(server, message) !== undefined) return serveBalanceRead(server, event)
  if (blockedReaders.some((reader) => reader.id === id)) return {}
  if (blockedReaders.length >= MAX_BLOCKED_READERS) return { effects: [respondToBankClient({ id, client }, 'failed')] }
  return { patch: { blockedReaders: [...blockedReaders, { id, client }] } }
}

/** Returns the server to redirect to: the coordinator for a transfer, or another bank that a read names. */
function getRedirectTarget({ self, members }: TwoPhaseCommitServer, { op, key }: ClientRequestMessage) {
  const [coordinator, ...banks] = members
  if (op !== 'read') return coordinator
  return key !== self && key !== undefined && banks.includes(key) ? key : undefined
}
