import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { getTxnIdsInCurrentBlock } from './definitions.ts'
import type { TwoPhaseCommitMessage, TwoPhaseCommitServer, TwoPhaseConfig } from './definitions.ts'
import { isTxnCoordinator } from './rules.ts'
import { formatBalanceChange } from './view.ts'
import { findTxnRecord, getRecentTxnRecords, MAX_SHOWN_TXNS } from './txn-records.ts'

type Input = StateTableInput<TwoPhaseCommitServer, TwoPhaseConfig>

/** Returns the numbers of the transactions that a server knows. */
const getKnownTxns = ({ disk, voting }: TwoPhaseCommitServer): readonly number[] => [
  ...[...getRecentTxnRecords(disk.commits), ...getRecentTxnRecords(disk.outcomes)].map(({ txn }) => txn),
  ...getTxnIdsInCurrentBlock(disk.lastTxn),
  ...[voting, disk.prepared].flatMap((open) => open?.txn ?? []),
]

function getCoordinatorCell({ disk, voting }: TwoPhaseCommitServer, txn: number): StateTableCell | null {
  if (disk.preCommitted?.txn === txn) return { text: 'pre-commit', status: 'open' }
  if (voting?.txn === txn) {
    return { text: 'voting', detail: `${voting.yesVoters.length} yes`, status: 'open' }
  }
  if (findTxnRecord(disk.commits, txn)) return { text: 'commit', status: 'sure' }
  return getTxnIdsInCurrentBlock(disk.lastTxn).includes(txn) ? { text: 'abort', status: 'out' } : null
}

function getParticipantCell(
  { disk: { prepared, outcomes } }: TwoPhaseCommitServer,
  txn: number,
  { algorithm }: TwoPhaseConfig,
): StateTableCell | null {
  if (prepared?.txn === txn && algorithm === 'three-phase') {
    const text = { 'pre-committed': 'pre-commit', 'pre-aborted': 'pre-abort', uncertain: 'uncertain' }[
      prepared.state ?? 'uncertain'
    ]
    return { text, status: prepared.state ? 'open' : 'doubt' }
  }
  if (prepared?.txn === txn) return { text: 'in doubt', detail: 'voted yes', status: 'doubt' }
  const outcome = findTxnRecord(outcomes, txn)
  if (!outcome) return null
  return outcome.committed
    ? { text: 'commit', detail: formatBalanceChange(outcome.change), status: 'sure' }
    : { text: 'abort', status: 'out' }
}

/** Explains why a participant holds its lock, if one does. */
function explainDoubt({ servers, selected, config }: Input): string | undefined {
  const inDoubt = servers.filter(({ context, up }) => context.disk.prepared && up !== 'down')
  const bank = inDoubt.find(({ id }) => id === selected) ?? inDoubt[0]
  if (!bank || config.algorithm === 'three-phase') return undefined
  const consequence = config.rules['yes-is-binding'] ? ', so it may neither commit nor abort' : ''
  return `${bank.id} voted yes on T${bank.context.disk.prepared?.txn} and does not know the decision${consequence}.`
}

function getTransactionTable(input: Input): StateTable {
  const known = new Set(input.servers.flatMap(({ context }) => getKnownTxns(context)))
  const txns = known.size === 0 ? [1] : [...known].toSorted((a, b) => a - b).slice(-MAX_SHOWN_TXNS)
  return {
    title: 'Transactions',
    columns: [
      ...txns.map((txn) => ({ label: `T${txn}`, isSeries: true as const })),
      { label: 'balance' },
      { label: 'locked by' },
    ],
    rows: input.servers.map(({ id, context }) => {
      const { balance, prepared } = context.disk
      const cells = isTxnCoordinator(context)
        ? [...txns.map((txn) => getCoordinatorCell(context, txn)), null, null]
        : [
            ...txns.map((txn) => getParticipantCell(context, txn, input.config)),
            String(balance),
            prepared ? `T${prepared.txn}` : '–',
          ]
      return { label: id, cells }
    }),
    legend: { open: 'undecided', doubt: 'decision unknown', sure: 'committed', out: 'aborted' },
    footnote: explainDoubt(input) ?? `${input.servers[0]?.id} is the coordinator.`,
  }
}

function getMessageFields(message: TwoPhaseCommitMessage): readonly MessageCardField[] | undefined {
  if (!('txn' in message)) return undefined
  const transaction = ['transaction', `T${message.txn}`] as const
  switch (message.type) {
    case 'prepare':
      return [transaction, ['change', formatBalanceChange(message.change)], ['participants', message.banks.join(', ')]]
    case 'vote':
      return [transaction, ['vote', message.yes ? 'yes' : 'no']]
    case 'verdict':
      return [transaction, ['decision', message.commit ? 'Commit' : 'Abort']]
    case 'ack':
    case 'stateReport':
      return [transaction, ['state', message.state]]
    default:
      return [transaction]
  }
}

function getMessageCost({ config }: Input): MessageComplexity {
  const types = [
    'prepare',
    'vote',
    ...(config.algorithm === 'three-phase' ? ['preCommit', 'ack'] : []),
    'verdict',
    'done',
  ]
  return {
    per: 'per commit',
    byType: Object.fromEntries(types.map((type) => [type, 'N'])),
    total: `${types.length}N`,
    footnote: `For a transfer between N banks, without faults. Textbooks that omit the final Ack count ${types.length - 1}N.`,
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getTransactionTable(input)],
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
