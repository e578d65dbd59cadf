import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { ElectionConfig, ElectionMessage, ElectionNodeState } from './definitions.ts'
import { findRingSuccessor } from './ring-rules.ts'
import { isNodeInElection } from './view.ts'

type Input = StateTableInput<ElectionNodeState, ElectionConfig>
type Node = NodeState<ElectionNodeState>

const formatElected = ({ context }: Node): string => String(context.elected ?? '⊥')

const AWAITED: Readonly<Record<string, string>> = {
  'bully.awaitingAnswer': 'ANSWER',
  'bully.awaitingCoordinator': 'COORDINATOR',
}

function getTable({ servers, config }: Input): StateTable {
  const isRing = config.algorithm === 'chang-roberts'
  const getCells = (node: Node) =>
    isRing
      ? [isNodeInElection(node) ? 'yes' : 'no', formatElected(node), findRingSuccessor(node.context) ?? null]
      : [formatElected(node), AWAITED[node.leaf.path] ?? null]
  const labels = isRing ? ['participant', 'elected', 'next'] : ['elected', 'waits for']
  return {
    title: 'Election',
    columns: ['id', ...labels].map((label) => ({ label })),
    rows: servers.map((node) => ({
      label: node.id,
      cells: [String(node.context.id), ...(node.up === 'down' ? labels.map(() => null) : getCells(node))],
    })),
    footnote: `elected is the id of the ${isRing ? 'leader' : 'coordinator'}, or ⊥ if the node knows none.`,
  }
}

const getRingCost = (n: number): MessageComplexity => ({
  per: 'per election',
  byType: { election: `≤ n(n + 1)/2 = ${(n * (n + 1)) / 2}`, elected: `n = ${n}` },
  total: `≤ n(n + 3)/2 = ${(n * (n + 3)) / 2}`,
  footnote: `Without crashes or ACKs. One initiator needs 2n to 3n − 1 = ${2 * n} to ${3 * n - 1} messages. If all start, there are at least 2n − 1 = ${2 * n - 1} ELECTION messages.`,
})

function getBullyCost(servers: Input['servers']): MessageComplexity {
  const n = servers.length
  if (servers.every(({ up }) => up !== 'down')) {
    const pairs = `n(n − 1)/2 = ${(n * (n - 1)) / 2}`
    return {
      per: 'per election',
      byType: { election: pairs, answer: pairs, coordinator: `n − 1 = ${n - 1}` },
      total: `n² − 1 = ${n * n - 1}`,
      footnote: 'If all nodes are running and the lowest starts the election.',
    }
  }
  return {
    per: 'per election',
    byType: {
      election: `(n−2)(n+1)/2 = ${((n - 2) * (n + 1)) / 2}`,
      answer: `(n−1)(n−2)/2 = ${((n - 1) * (n - 2)) / 2}`,
      coordinator: `n − 2 = ${n - 2}`,
    },
    total: `n(n − 1) − 2 = ${n * (n - 1) - 2}`,
    footnote: `If only the highest node has crashed and the lowest detects it. Add one ELECTION if the lowest also sends to the crashed node, as “Start an election” does. The best case is n − 2 = ${n - 2}.`,
  }
}

function getMessageFields(message: ElectionMessage): readonly MessageCardField[] {
  if (!('id' in message)) return []
  const id = ['id', String(message.id)] as const
  return 'isRestart' in message ? [id, ['restart', 'yes']] : [id]
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getTable(input)],
  messageFields: getMessageFields,
  messageCost({ servers, config }: Input) {
    if (servers.length < 2) return undefined
    return config.algorithm === 'bully' ? getBullyCost(servers) : getRingCost(servers.length)
  },
}
