import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { formatBroadcastTimestamp, formatTotalOrderTimestamp, isBroadcastRuleOff } from './definitions.ts'
import type { BroadcastConfig, BroadcastMessage, BroadcastNodeState } from './definitions.ts'
import { describeHoldBackEntry, formatHoldBackTag, getBroadcastOrderVariable } from './view.ts'

type Input = StateTableInput<BroadcastNodeState, BroadcastConfig>

const MAX_DELIVERIES_SHOWN = 40
const MAX_QUEUED_SHOWN = 3

function getVariables(node: BroadcastNodeState): readonly (readonly [name: string, value: string])[] {
  const variable = getBroadcastOrderVariable(node)
  return [...(variable ? [variable] : []), ...(node.balance === null ? [] : [['balance', `${node.balance}`] as const])]
}

function getDeliveryTable({ servers }: Input): StateTable {
  const longest = Math.max(1, ...servers.map(({ context }) => context.disk.delivered.length))
  const shown = Math.min(longest, MAX_DELIVERIES_SHOWN)
  const indexes = Array.from({ length: shown }, (_, i) => longest - shown + i)
  const variables = servers[0] ? getVariables(servers[0].context) : []
  return {
    title: 'Delivered messages, in order',
    columns: [
      ...variables.map(([label]) => ({ label })),
      ...indexes.map((i) => ({ label: `${i + 1}`, isSeries: true as const })),
    ],
    rows: servers.map(({ id, up, context }) => ({
      label: id,
      cells: [
        ...getVariables(context).map(([name, value]) => (up === 'down' && name !== 'balance' ? null : value)),
        ...indexes.map((i) => {
          const message = context.disk.delivered[i]
          if (!message) return null
          return {
            text: message.text,
            status: 'sure' as const,
            description: `Message ${message.seq} from ${message.origin}.`,
          }
        }),
      ],
    })),
  }
}

function getQueueTable({ servers, config }: Input): StateTable {
  const holding = servers.filter(({ context }) => context.queue.length > 0)
  const longest = Math.max(0, ...holding.map(({ context }) => context.queue.length))
  const indexes = Array.from({ length: Math.min(longest, MAX_QUEUED_SHOWN) }, (_, i) => i)
  return {
    title: 'Hold-back queues',
    columns: indexes.map((i) => ({ label: `${i + 1}` })),
    rows: holding.map(({ id, context }) => ({
      label: id,
      cells: indexes.map((i) => {
        const entry = context.queue[i]
        if (!entry) return null
        return {
          text: `${entry.text} ${formatHoldBackTag(context, entry)}`.trim(),
          detail: `${entry.wait?.condition === 'head' ? 'behind' : 'needs'} ${entry.wait?.missing}`,
          status: entry.isAgreed ? 'plain' : 'open',
          description: describeHoldBackEntry(entry),
        }
      }),
    })),
    ...(config.order === 'isis' && { legend: { open: 'tentative priority', plain: 'agreed priority' } }),
    ...(longest > MAX_QUEUED_SHOWN && { footnote: `The longest queue has ${longest} messages.` }),
  }
}

function getMessageFields(message: BroadcastMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'data': {
      const stamp = formatBroadcastTimestamp(message)
      return [
        ['origin', message.origin],
        ['seq', String(message.seq)],
        ...(stamp ? [[message.vector ? 'W' : 'timestamp', stamp] as const] : []),
        ['text', message.text],
      ]
    }
    case 'order':
      return [
        ['message', message.id],
        ['s', String(message.number)],
      ]
    case 'ack':
    case 'propose':
    case 'agreed':
      return [
        ['message', message.id],
        [message.type === 'ack' ? 'timestamp' : 'priority', formatTotalOrderTimestamp(message.stamp)],
      ]
    default:
      return undefined
  }
}

/** A count of the form (a·n + b)(n − 1). All message counts have this form. */
type Count = readonly [a: number, b: number]

function formatCount([a, b]: Count, n: number): string {
  const times = a === 1 ? 'n' : `${a}n`
  const factor = a === 0 ? `${b}` : b === 0 ? times : `(${times} ${b < 0 ? '−' : '+'} ${Math.abs(b)})`
  const formula = factor === '1' ? 'n − 1' : factor === '(n − 1)' ? '(n − 1)²' : `${factor}(n − 1)`
  return `${formula} = ${(a * n + b) * (n - 1)}`
}

const orderingCounts: Partial<Record<BroadcastConfig['order'], Readonly<Record<string, Count>>>> = {
  sequencer: { order: [0, 1] },
  lamport: { ack: [1, -1] },
  isis: { propose: [0, 1], agreed: [0, 1] },
}

function getMessageCost({ servers: { length: n }, config }: Input): MessageComplexity {
  const isRelaying = config.reliability !== 'best-effort' && !isBroadcastRuleOff(config, 'relay')
  const counts = Object.entries<Count>({ data: isRelaying ? [1, 0] : [0, 1], ...orderingCounts[config.order] })
  const total = counts.reduce<Count>(([a, b], [, count]) => [a + count[0], b + count[1]], [0, 0])
  return {
    per: 'per broadcast',
    byType: Object.fromEntries(counts.map(([type, count]) => [type, formatCount(count, n)])),
    total: formatCount(total, n),
    footnote: 'Without faults. A node sends no message to itself.',
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) =>
    [getDeliveryTable(input), getQueueTable(input)].filter(({ rows }, i) => i === 0 || rows.length > 0),
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
