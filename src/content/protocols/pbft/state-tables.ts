import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { PbftConfig, PbftReplicaState } from './definitions.ts'
import { formatPbftProposals, formatPreparedCertificates, type PbftMessage } from './messages.ts'
import { getHighWaterMark, getPbftLogSlot } from './replica-state-helpers.ts'
import { describePbftLogSlot } from './view.ts'

type Input = StateTableInput<PbftReplicaState, PbftConfig>

const MIN_SLOT_COLUMNS = 2
const MAX_SLOT_COLUMNS = 12

const hasVisibleState = ({ byzantine, up }: NodeState) => byzantine === undefined && up !== 'down'

function getSlotCell(replica: PbftReplicaState, seq: number): StateTableCell | null {
  const low = replica.stable.seq
  if (seq <= low) return { text: '–', description: `Number ${seq} is covered by stable checkpoint ${low}.` }
  const item = describePbftLogSlot(replica, getPbftLogSlot(replica.log, seq))
  if (!item) return null
  const { text, shortVersion: detail = '', state: status = 'plain', description = '' } = item
  return { text, detail, status, description }
}

function getLogTable({ servers, config }: Input): StateTable {
  const ends = servers
    .filter(hasVisibleState)
    .map(({ context: { log, stable } }) => (log.findLast(({ accepted }) => accepted) ?? stable).seq)
  const last = Math.max(MIN_SLOT_COLUMNS, ...ends)
  const length = Math.min(last, MAX_SLOT_COLUMNS)
  const seqs = Array.from({ length }, (_, i) => last - length + i + 1)
  const getCells = (replica: PbftReplicaState) => [
    String(replica.view),
    `${replica.stable.seq}, ${getHighWaterMark(replica.stable.seq, config)}`,
    ...seqs.map((seq) => getSlotCell(replica, seq)),
  ]
  return {
    title: 'Logs',
    columns: [
      { label: 'view' },
      { label: 'h, H' },
      ...seqs.map((seq) => ({ label: `#${seq}`, isSeries: true as const })),
    ],
    rows: servers.map((node) => ({
      label: node.id,
      cells: hasVisibleState(node) ? getCells(node.context) : ['–', '–', ...seqs.map(() => null)],
    })),
    legend: { open: 'pre-prepared', plain: 'prepared', sure: 'executed' },
    footnote: 'P, C: matching PREPAREs, COMMITs. h, H: water marks.',
  }
}

function getFields(message: PbftMessage): Readonly<Record<string, string | number>> {
  switch (message.type) {
    case 'request': {
      const { operation, timestamp, client } = message.request
      return { operation, timestamp, 'signed by': client }
    }
    case 'prePrepare':
      return { view: message.view, 'sequence number': message.seq, request: message.request.operation }
    case 'prepare':
    case 'commit': {
      const { view, seq, request, replica } = message
      return { view, 'sequence number': seq, digest: `D(${request.operation})`, 'signed by': replica }
    }
    case 'reply':
      return { view: message.view, timestamp: message.timestamp, result: message.result, 'signed by': message.replica }
    case 'checkpoint':
      return { 'sequence number': message.seq, digest: message.digest, 'signed by': message.replica }
    case 'viewChange':
      return {
        view: message.view,
        'stable checkpoint': message.checkpoint.seq,
        prepared: formatPreparedCertificates(message.prepared),
        'signed by': message.replica,
      }
    case 'newView':
      return {
        view: message.view,
        V: message.viewChanges.map(({ replica }) => replica).join(', '),
        O: formatPbftProposals(message.prePrepares),
        'signed by': message.replica,
      }
    case 'status':
      return { view: message.view, 'stable checkpoint': message.checkpoint.seq, 'last executed': message.lastExecuted }
    case 'state': {
      const { seq, digest, replicas } = message.checkpoint
      return { 'stable checkpoint': seq, digest, 'proof signed by': replicas.join(', ') }
    }
  }
}

function getMessageCost({ servers: { length: n }, config }: Input): MessageComplexity {
  const pairs = n * (n - 1)
  const hasCommit = config.rules['commit-phase']
  return {
    per: 'per request',
    byType: {
      request: '1',
      prePrepare: `n − 1 = ${n - 1}`,
      prepare: `(n − 1)² = ${(n - 1) * (n - 1)}`,
      ...(hasCommit && { commit: `n(n − 1) = ${pairs}` }),
      reply: `n = ${n}`,
    },
    total: hasCommit ? `2n² − n + 1 = ${2 * n * n - n + 1}` : `n² + 1 = ${n * n + 1}`,
    footnote: `Without faults or retransmission. In addition, each checkpoint takes n(n − 1) = ${pairs} CHECKPOINT messages.`,
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getLogTable(input)],
  messageFields: (message: PbftMessage) =>
    Object.entries(getFields(message)).map(([name, value]): MessageCardField => [name, String(value)]),
  messageCost: getMessageCost,
}
