import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { ChainMessage, ChainNodeState, ChainUpdate } from './definitions.ts'
import { isChainMaster } from './rules.ts'

/** The number of most recent updates that the table contains. */
const MAX_COLUMNS = 40
const MIN_COLUMNS = 3

const formatUpdate = ({ key, value }: ChainUpdate): string => `${key}=${String(value)}`

function getHistCell({ disk: { hist, ackedIndex } }: ChainNodeState, index: number): StateTableCell | null {
  // Hist has gaps if a server skipped updates, which happens only with a safety rule off.
  const update = hist.findLast((other) => other.index <= index)
  return update?.index === index ? { text: formatUpdate(update), status: index <= ackedIndex ? 'sure' : 'open' } : null
}

function formatSent({ sent }: ChainNodeState): string {
  if (sent.length > 2) return `r${sent[0]?.index}–r${sent.at(-1)?.index}`
  return sent.map(({ index }) => `r${index}`).join(', ') || 'empty'
}

function getHistTable({ servers }: StateTableInput<ChainNodeState>): StateTable {
  const chain = servers.find(({ context }) => isChainMaster(context))?.context.disk.membership.chain ?? []
  const getPosition = (id: string) => (chain.includes(id) ? chain.indexOf(id) : chain.length)
  const replicas = servers
    .filter(({ context }) => !isChainMaster(context))
    .toSorted((a, b) => getPosition(a.id) - getPosition(b.id))
  const last = Math.max(MIN_COLUMNS, ...replicas.map(({ context }) => context.disk.hist.at(-1)?.index ?? 0))
  const length = Math.min(last, MAX_COLUMNS)
  const indexes = Array.from({ length }, (_, i) => last - length + i + 1)
  return {
    title: 'Hist',
    columns: [...indexes.map((index) => ({ label: `r${index}`, isSeries: true as const })), { label: 'Sent' }],
    rows: replicas.map(({ id, context, up }) => ({
      label: id,
      cells: [...indexes.map((index) => getHistCell(context, index)), up === 'down' ? '–' : formatSent(context)],
    })),
    legend: { sure: 'acknowledged by the tail', open: 'no ack yet' },
    ...(chain.length > 0 && {
      footnote: `In the master’s chain, ${chain[0]} is the head and ${chain.at(-1)} is the tail.`,
    }),
  }
}

function getMessageFields(message: ChainMessage): readonly MessageCardField[] | undefined {
  const configuration: MessageCardField = ['configuration', String(message.epoch)]
  switch (message.type) {
    case 'append': {
      const { updates } = message
      const listed = updates.map((update): MessageCardField => [`r${update.index}`, formatUpdate(update)])
      return [...(updates.length > 4 ? [['updates', String(updates.length)] as const] : listed), configuration]
    }
    case 'stored':
      return [['up to', `r${message.index}`], configuration]
    case 'beat':
      return [configuration, ['up to date', String(message.isCurrent)]]
    case 'lineup':
      return [configuration, ['chain', message.chain.join(' → ')], ['lease', String(message.isLeased)]]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<ChainNodeState>) => [getHistTable(input)],
  messageFields: getMessageFields,
}
