import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { TxnLockingMessage, TxnLockingSiteState } from './definitions.ts'
import { formatWaitForEdges, getLockBlockers, getTxnNumber, type TxnLockRequest } from './lock-table.ts'
import { isTxnUnfinished } from './rules/step-builder.ts'

/** Formats a lock as the step that needs it: `r1(x)` for a shared lock, and `w1(x)` for an exclusive one. */
const formatLock = ({ txn, key, mode }: TxnLockRequest): string =>
  `${mode === 'shared' ? 'r' : 'w'}${getTxnNumber(txn)}(${key})`

export function viewTxnLockingSite({ context, leaf }: NodeState<TxnLockingSiteState>): NodeRoleDisplay {
  const unfinished = context.transactions.filter(isTxnUnfinished)
  const blocked = unfinished.filter(({ status }) => status === 'blocked')
  const shown = blocked.length > 0 ? blocked : unfinished
  const [first] = shown
  const status = first?.status === 'restarting' ? 'aborted' : blocked.length > 0 ? 'blocked' : 'active'
  const detail =
    shown.length > 1 ? `${shown.length} ${blocked.length > 0 ? 'blocked' : 'open'}` : `T${first?.number} ${status}`
  const isDetector = /collecting|confirming/.test(leaf.path)
  return {
    kind: isDetector ? 'leader' : 'other',
    label: isDetector ? 'detector' : 'site',
    ...(first && { detail }),
    ...(leaf.path === 'timeouts' && { timer: 'lockWait' }),
  }
}

/** Shows the lock table: first the held locks, and then each waiting request with its edges of the wait-for graph. */
export function getTxnLockingVisuals({
  context: { lockTable },
}: NodeState<TxnLockingSiteState>): readonly ProtocolVisual[] {
  const held = lockTable
    .filter(({ isHeld }) => isHeld)
    .map((lock) => ({
      text: formatLock(lock),
      description: `${lock.txn} holds a lock on ${lock.key} in ${lock.mode} mode.`,
    }))
  const waiting = lockTable
    .filter(({ isHeld }) => !isHeld)
    .map((request) => {
      const blockers = getLockBlockers(lockTable, request)
      return {
        text: `${formatLock(request)}→${blockers.length > 2 ? `${blockers.length} others` : blockers.join(',')}`,
        state: 'open' as const,
        description: `${request.txn} waits for ${blockers.join(', ')} to get the ${request.mode} lock on ${request.key}.`,
      }
    })
  return [createCollectionRowVisual('locks', 'Lock table', [...held, ...waiting])]
}

function getMessageText(message: TxnLockingMessage | ClientServerMessage): string | undefined {
  switch (message.type) {
    case 'lock':
      return `LOCK ${formatLock(message)}`
    case 'granted':
      return `GRANTED ${formatLock(message)}`
    case 'wait':
      return `WAIT for ${message.waitsFor.join(', ')}`
    case 'release':
      return `RELEASE ${message.txn}`
    case 'abort':
      return `ABORT ${message.txn}`
    case 'probe':
      return `PROBE(${[message.path[0], message.path.at(-1), message.to].map((txn = '') => getTxnNumber(txn)).join(',')})`
    case 'edges':
      return message.edges.length === 1
        ? `EDGES ${formatWaitForEdges(message.edges)}`
        : `EDGES (${message.edges.length})`
    case 'confirm':
      return 'CONFIRM'
    default:
      return undefined
  }
}

export function labelTxnLockingMessage(message: TxnLockingMessage | ClientServerMessage): MessageLabel | undefined {
  const text = getMessageText(message)
  return text === undefined ? undefined : { text, routine: false }
}
