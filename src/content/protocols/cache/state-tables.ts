import { microsToMs, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
  StateTableRow,
} from '../../../core/engine/state-table-types.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatCacheValue } from './definitions.ts'
import type {
  CacheConfig,
  CacheMessage,
  CacheNodeState,
  PendingCacheRequest,
  CacheLeaseDurationMs,
} from './definitions.ts'
import { formatCacheDuration, formatCacheEntry } from './view.ts'

type Input = StateTableInput<CacheNodeState, CacheConfig>

const MAX_KEYS = 3
const MAX_LISTED = 3

/** Returns the keys that have a column: the first few in alphabetical order. */
function getKeys({ servers }: Input): readonly string[] {
  const items = servers.flatMap(({ context }) => [...context.disk.data, ...context.copies, ...context.holders])
  return items.length > 0 ? [...new Set(items.map(({ key }) => key))].toSorted().slice(0, MAX_KEYS) : ['x']
}

const formatList = (texts: readonly string[], noun: string): string | null =>
  texts.length > MAX_LISTED ? `${texts.length} ${noun}` : texts.join(', ') || null

/** Formats a deadline as a reading of the node's own clock. */
const formatDeadline = (deadline: Micros): string => `until ${formatCacheDuration(microsToMs(deadline))}`

function getValueCell({ disk, copies, tokens }: CacheNodeState, key: string): StateTableCell | null {
  const stored = disk.data.find((item) => item.key === key)
  if (stored) return { text: formatCacheValue(stored.value), status: 'sure' }
  const copy = copies.find((item) => item.key === key)
  if (copy) {
    const { value, expiresAt } = copy
    return {
      text: formatCacheValue(value),
      status: 'plain',
      ...(expiresAt !== null && { detail: formatDeadline(expiresAt) }),
    }
  }
  const issued = tokens.find((item) => item.key === key)
  return issued ? { text: `token ${issued.token}`, status: 'open' } : null
}

const describeRequest = ({ phase, key, token }: PendingCacheRequest): string =>
  `${phase === 'wait' ? 'wait for' : phase.toUpperCase()} ${key}${token === null ? '' : ` (token ${token})`}`

function getPending({ waiting, queries, requests, disk }: CacheNodeState): string | null {
  if (waiting.length > 0) return formatList(waiting.map(formatCacheEntry), 'writes')
  if (queries.length > 0) return queries.length === 1 ? '1 query' : `${queries.length} queries`
  return formatList([...requests, ...disk.unfinished].map(describeRequest), 'requests')
}

/** A crashed node keeps only its disk. */
const getSurvivingState = ({ up, context }: Input['servers'][number]): CacheNodeState =>
  up === 'down'
    ? { ...context, holders: context.disk.callbacks, waiting: [], queries: [], copies: [], tokens: [], requests: [] }
    : context

const getValueTable = ({ servers }: Input, keys: readonly string[]): StateTable => ({
  title: 'Stored and cached values',
  columns: [...keys, 'pending'].map((label) => ({ label })),
  rows: servers.map(({ id, context }) => ({
    label: id,
    cells: [...keys.map((key) => getValueCell(context, key)), getPending(context)],
  })),
  legend: { sure: 'stored', plain: 'cached', open: 'being filled' },
})

function getHolderTable({ servers: [server, ...caches], config }: Input, keys: readonly string[]): StateTable {
  const getCells = (id: NodeId): StateTableRow['cells'] =>
    keys.map((key) => {
      const holder = server?.context.holders.find((other) => other.cache === id && other.key === key)
      if (!holder) return null
      const text = holder.expiresAt === null ? 'callback' : formatDeadline(holder.expiresAt)
      return { text, status: holder.invalidatedAt === null ? 'plain' : 'open' }
    })
  return {
    title: 'The server’s list of holders',
    columns: keys.map((label) => ({ label })),
    rows: caches.map(({ id }) => ({ label: id, cells: getCells(id) })),
    legend: { open: 'waiting for an ACK' },
    ...(config.mode === 'leases' && { footnote: 'Each node uses its own clock. The server adds the drift margin.' }),
  }
}

function getTables(all: Input): readonly StateTable[] {
  const input = { ...all, servers: all.servers.map((server) => ({ ...server, context: getSurvivingState(server) })) }
  const keys = getKeys(input)
  const hasHolders = input.config.mode === 'callbacks' || input.config.mode === 'leases'
  return [getValueTable(input, keys), ...(hasHolders ? [getHolderTable(input, keys)] : [])]
}

const formatTerm = (termMs: CacheLeaseDurationMs): string =>
  termMs === null ? 'until invalidated' : formatCacheDuration(termMs)

function getMessageFields(message: CacheMessage | ClientServerMessage): readonly MessageCardField[] | undefined {
  if (message.type === 'request' || message.type === 'response' || message.type === 'redirect') return undefined
  return Object.entries({
    key: message.key,
    ...('value' in message && { value: formatCacheValue(message.value) }),
    ...('termMs' in message && message.termMs !== 0 && { term: formatTerm(message.termMs) }),
    ...('token' in message && message.token !== null && { 'fill token': String(message.token) }),
  })
}

function getMessageCost({ config: { mode }, servers }: Input): MessageComplexity {
  const per = 'per write'
  if (mode === 'look-aside') {
    const footnote =
      'A hit costs 2 messages (GET, HIT), and a miss 5 (GET, MISS, READ, VALUE, SET). Client messages are extra.'
    return { per, byType: { write: '1', written: '1', delete: '1', ack: '1' }, total: '4', footnote }
  }
  const reads = 'A hit costs no message, and a miss 2 (READ, VALUE). Client messages are extra.'
  if (mode === 'ttl') return { per, byType: { write: '1', written: '1' }, total: '2', footnote: reads }
  return {
    per,
    byType: { write: '1', invalidate: 'h', ack: 'h', written: '1' },
    total: '2 + 2h',
    footnote: `h is the number of other caches that hold the key, at most ${Math.max(0, servers.length - 2)} for a write through a cache. ${reads}`,
  }
}

export const stateTables: StateTableDefinition = {
  tables: getTables,
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
