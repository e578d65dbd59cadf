import { chunkedListAt } from '../../../core/engine/chunked-list.ts'
import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import type { ClientRequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getTxnParticipants, twoPhaseCommitSpec } from './definitions.ts'
import type { BankTransferLeg, TwoPhaseCommitDisk, TwoPhaseCommitServer } from './definitions.ts'
import type { TwoPhaseEventOf, TwoPhaseHandlerResult } from './definitions.ts'
import { respondToBankClient } from './rules.ts'

const { send } = twoPhaseCommitSpec

/** The coordinator runs one transfer at a time and queues up to this many more. */
const MAX_QUEUE_LENGTH = 64

/** Queues a transfer unless it is a retry. Rejects invalid transfers and redirects reads. */
export function handleBankTransferRequest(
  server: TwoPhaseCommitServer,
  { from, message }: TwoPhaseEventOf<'request'>,
): TwoPhaseHandlerResult {
  const { id, session, serial } = message
  const requester = { id, client: from }
  const { voting, queue, disk } = server
  if (message.op === 'read') return { effects: [redirectRead(server, message, from)] }
  if (isCommittedRequest(disk, message)) return { effects: [respondToBankClient(requester, 'ok')] }
  if (voting?.id === id || queue.some((transfer) => transfer.id === id)) return {}
  const legs = parseTransfer(message, getTxnParticipants(server))
  if (legs.length === 0 || queue.length >= MAX_QUEUE_LENGTH)
    return { effects: [respondToBankClient(requester, 'failed')] }
  return { patch: { queue: [...queue, { ...requester, session, serial, legs }] } }
}

function isCommittedRequest(disk: TwoPhaseCommitDisk, { id, session, serial }: ClientRequestMessage): boolean {
  if (serial > (disk.committedSerials[session] ?? 0)) return false
  for (let index = disk.commits.length - 1; index >= 0; index--) {
    if (chunkedListAt(disk.commits, index)?.id === id) return true
  }
  return false
}

function redirectRead(server: TwoPhaseCommitServer, { id, key }: ClientRequestMessage, client: NodeId): EngineEffect {
  const banks = getTxnParticipants(server)
  const leader = banks.find((bank) => bank === key) ?? banks[0]
  return leader === undefined
    ? respondToBankClient({ id, client }, 'failed')
    : send(client, { type: 'redirect', id, leader })
}

/**
 * Parses a key such as `n2>n3` (default: the first two banks) and an amount (default: 1). With `n2>n3>n4`, the first
 * bank pays the amount to each of the others. Returns `[]` if invalid.
 */
function parseTransfer(
  { op, key = '', value = 1 }: ClientRequestMessage,
  banks: readonly NodeId[],
): readonly BankTransferLeg[] {
  if (op !== 'transfer' || typeof value !== 'number' || value <= 0) return []
  const named = key.split('>').filter((bank) => banks.includes(bank))
  const parties = named.length >= 2 ? named : banks.slice(0, 2)
  if (parties.length < 2 || new Set(parties).size < parties.length) return []
  return parties.map((bank, index) => ({ bank, change: index === 0 ? -value * (parties.length - 1) : value }))
}

export const hasQueuedBankTransfer = ({ queue }: TwoPhaseCommitServer): boolean => queue.length > 0
