import { chunkedListLast } from '../../../core/engine/chunked-list.ts'
import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionItemStatus,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { isTxnCoordinator } from './rules.ts'
import { getUndecidedParticipantState } from './three-phase/participant-rules.ts'
import { getTxnIdsInCurrentBlock, type TwoPhaseCommitMessage, type TwoPhaseCommitServer } from './definitions.ts'
import { findTxnRecord, getRecentTxnRecords, MAX_SHOWN_TXNS } from './txn-records.ts'

const isThreePhaseBank = ({ leaf }: Pick<NodeState, 'leaf'>): boolean => leaf.path.startsWith('threePhaseBank')

function viewThreePhaseBank({ leaf, context }: NodeState<TwoPhaseCommitServer>): NodeRoleDisplay {
  const { prepared, outcomes, balance } = context.disk
  if (!prepared) {
    const last = chunkedListLast(outcomes)
    const label = last ? (last.committed ? 'committed' : 'aborted') : 'participant'
    return { kind: 'follower', label, detail: `balance ${balance}` }
  }
  const label = getUndecidedParticipantState(context)
  if (leaf.path.includes('newCoordinator')) return { kind: 'candidate', label, badge: 'takes over', timer: 'votes' }
  const detail = leaf.path.endsWith('recovering') ? 'recovering' : `locked by T${prepared.txn}`
  return { kind: 'candidate', label, detail, timer: 'doubt' }
}

export function viewTwoPhaseNode(node: NodeState<TwoPhaseCommitServer>): NodeRoleDisplay {
  if (isThreePhaseBank(node)) return viewThreePhaseBank(node)
  const {
    leaf,
    context: { voting, disk, responders = [] },
  } = node
  switch (leaf.path) {
    case 'coordinator.idle':
    case 'threePhaseCoordinator.idle':
      return { kind: 'leader', label: 'COORDINATOR' }
    case 'threePhaseCoordinator.preCommitted':
      return {
        kind: 'leader',
        label: 'COORDINATOR',
        detail: 'pre-commit',
        timer: 'votes',
        badge: `${responders.length} ACK`,
      }
    case 'threePhaseCoordinator.asking':
      return { kind: 'leader', label: 'COORDINATOR', detail: 'asking', timer: 'doubt' }
    case 'coordinator.voting':
    case 'threePhaseCoordinator.voting':
      return {
        kind: 'leader',
        label: 'COORDINATOR',
        detail: `preparing T${voting?.txn ?? 0}`,
        timer: 'votes',
        badge: `${voting?.yesVoters.length ?? 0} yes`,
      }
    case 'bank.free':
      return { kind: 'follower', label: `balance ${disk.balance}` }
    case 'bank.inDoubt':
      return { kind: 'candidate', label: `LOCKED by T${disk.prepared?.txn ?? 0}`, detail: 'voted yes' }
    default:
      return { kind: 'other', label: leaf.path }
  }
}

/** Draws a server's transactions and, for a bank, its balance and its countdown while it awaits a decision. */
export const getTwoPhaseVisuals = ({
  context: server,
  leaf,
}: NodeState<TwoPhaseCommitServer>): readonly ProtocolVisual[] => [
  createCollectionRowVisual(
    'transactions',
    'Transactions',
    server.disk.lastTxn > 0 || isTxnCoordinator(server) ? getCoordinatorItems(server) : getParticipantItems(server),
  ),
  ...(isTxnCoordinator(server) ? [] : getAccountVisuals(server)),
  ...(server.disk.prepared && !isThreePhaseBank({ leaf }) ? [IN_DOUBT_COUNTDOWN] : []),
]

/** Returns an item for each recent transaction that the coordinator knows. After a crash, it knows only committed ones. */
function getCoordinatorItems({ disk, voting }: TwoPhaseCommitServer): readonly CollectionVisualItem[] {
  const known = [
    ...getRecentTxnRecords(disk.commits).map(({ txn }) => txn),
    ...getTxnIdsInCurrentBlock(disk.lastTxn),
    ...(voting ? [voting.txn] : []),
  ]
  return [...new Set(known)]
    .toSorted((a, b) => a - b)
    .slice(-MAX_SHOWN_TXNS)
    .map((txn) => {
      const state = findTxnRecord(disk.commits, txn) ? 'sure' : voting?.txn === txn ? 'open' : 'out'
      return toTxnItem(txn, `transaction ${txn}`, state, `Transaction ${txn}`)
    })
}

/** Returns one item per recent transaction at this bank: finished, or prepared and in doubt. */
function getParticipantItems({ disk: { outcomes, prepared } }: TwoPhaseCommitServer): readonly CollectionVisualItem[] {
  const ended = getRecentTxnRecords(outcomes).map(({ txn, change, committed }) =>
    toLegItem(txn, change, committed ? 'sure' : 'out'),
  )
  const open = prepared ? [toLegItem(prepared.txn, prepared.change, 'doubt')] : []
  return [...ended, ...open].toSorted((a, b) => Number(a.at) - Number(b.at))
}

const toLegItem = (txn: number, change: number, state: CollectionItemStatus): CollectionVisualItem =>
  toTxnItem(txn, formatBalanceChange(change), state, `Transaction ${txn}, ${formatBalanceChange(change)}`)

function toTxnItem(at: number, text: string, state: CollectionItemStatus, subject: string): CollectionVisualItem {
  const outcome = state === 'sure' ? 'committed' : state === 'out' ? 'aborted' : 'undecided'
  return { at, text, state, description: `${subject}: ${outcome}.` }
}

export const formatBalanceChange = (change: number): string => (change < 0 ? `−${-change}` : `+${change}`)

/** The timer does not end the blocking, unless a bank may abort on its own. */
const IN_DOUBT_COUNTDOWN: ProtocolVisual = {
  is: 'dial',
  key: 'doubt',
  timer: 'doubt',
  text: 'asks for decision in {time}',
  withoutRule: { id: 'yes-is-binding', text: 'timeout in {time}' },
}

function getAccountVisuals({ disk: { balance, prepared } }: TwoPhaseCommitServer): readonly ProtocolVisual[] {
  const text = String(balance)
  const lockStatus = prepared ? `locked by transaction ${prepared.txn}` : 'not locked'
  const state = prepared ? 'doubt' : 'plain'
  return [
    createCollectionRowVisual('account', 'Accounts', [
      { at: 'balance', text, state, description: `${text}, ${lockStatus}.` },
    ]),
  ]
}

export function labelTwoPhaseMessage(message: TwoPhaseCommitMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'prepare':
      return { text: `T${message.txn}: Prepare ${formatBalanceChange(message.change)}`, routine: false }
    case 'vote':
      return { text: `T${message.txn}: Vote ${message.yes ? 'yes' : 'no'}`, routine: false }
    case 'verdict':
      return { text: `T${message.txn}: ${message.commit ? 'Commit' : 'Abort'}`, routine: false }
    case 'done':
      return { text: `T${message.txn}: Ack`, routine: true }
    case 'inquiry':
      return { text: `T${message.txn}: Decision?`, routine: false }
    case 'preCommit':
      return { text: `T${message.txn}: PRE-COMMIT`, routine: false }
    case 'preAbort':
      return { text: `T${message.txn}: PRE-ABORT`, routine: false }
    case 'ack':
      return { text: `T${message.txn}: ACK`, routine: false }
    case 'stateRequest':
      return { text: `T${message.txn}: State?`, routine: false }
    case 'stateReport':
      return { text: `T${message.txn}: ${message.state}`, routine: false }
    default:
      return undefined
  }
}
