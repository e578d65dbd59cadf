import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { chunkedListSlice, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeState } from '../../../core/engine/protocol.ts'
import { formatFlatValue } from '../../../lib/format-text.ts'
import type {
  DeliveryClientState,
  DeliveryConfig,
  DeliveryMessage,
  DeliveryServerState,
  OutgoingStreamMessage,
} from './definitions.ts'

type Input = StateTableInput<DeliveryServerState, DeliveryConfig>
type Client = NodeState<DeliveryClientState>

const MAX_COLUMNS = 40
/** The number of a server's latest deliveries and charges that are searched. */
const MAX_EFFECTS = 400

const takeLast = <T>(list: ChunkedList<T>, count: number): readonly T[] =>
  chunkedListSlice(list, Math.max(0, list.length - count))

/** Shows each request at its client and at the server, which is the selected one or the first that has a charge. */
function getRequestTable({ servers, selected, config }: Input, clients: readonly Client[]): StateTable {
  const banks = servers.filter(({ context }) => Object.keys(context.disk.charged).length > 0)
  const server = banks.find(({ id }) => id === selected) ?? banks[0] ?? servers[0]
  const { disk, keys = [] } = server?.context ?? {}
  const charges = disk ? takeLast(disk.effects, MAX_EFFECTS).filter(({ kind }) => kind === 'charge') : []
  const pending = clients.flatMap(({ context }) =>
    context.disk.pending?.to === server?.id ? (context.disk.pending ?? []) : [],
  )
  const ids = [
    ...new Set([
      ...charges.map(({ id }) => id),
      ...keys.slice(-MAX_COLUMNS).map(({ key }) => key),
      ...pending.map(({ id }) => id),
    ]),
  ].slice(-MAX_COLUMNS)
  const getChargeCell = (id: string): StateTableCell | null => {
    const applied = charges.filter((charge) => charge.id === id)
    const amount = applied[0] && formatFlatValue(applied[0].value)
    return amount ? { text: applied.length > 1 ? `${applied.length} × ${amount}` : amount, status: 'plain' } : null
  }
  const getResponseCell = (id: string): StateTableCell | null => {
    const record = keys.findLast(({ key }) => key === id)
    return record ? { text: String(record.balance), status: disk?.keys.includes(record) ? 'sure' : 'open' } : null
  }
  const getRetriesCell = (id: string) => pending.find((request) => request.id === id)?.retriesLeft.toString() ?? null
  const balances = Object.entries(disk?.charged ?? {})
    .slice(-3)
    .map(([account, total]) => `${account}: ${config.openingBalance - total}`)
  return {
    title: config.rules['keys'] ? 'Requests by idempotency key' : 'Requests',
    columns: ids.map((label) => ({ label, isSeries: true })),
    rows: [
      { label: 'retries left', cells: ids.map(getRetriesCell) },
      { label: 'charged', cells: ids.map(getChargeCell) },
      { label: 'stored reply', cells: ids.map(getResponseCell) },
    ],
    legend: { sure: 'on disk', open: 'only in memory' },
    ...(balances.length > 0 && { footnote: `Balance of ${balances.join('; ')}.` }),
  }
}

function getReceiverCell(
  { disk }: DeliveryServerState,
  from: string,
  { id, n, value }: OutgoingStreamMessage,
): StateTableCell | null {
  const text = formatFlatValue(value)
  const count = takeLast(disk.effects, MAX_EFFECTS).filter((effect) => effect.id === id).length
  if (count > 0) return { text, detail: count > 1 ? `${count} times` : 'delivered', status: 'sure' }
  if (disk.streams[from]?.buffered.some((effect) => effect.id === id))
    return { text, detail: 'buffered', status: 'open' }
  return disk.streams[from]?.missing.includes(n) ? { text: '?', detail: 'missing', status: 'empty' } : null
}

/** Shows the latest stream of the selected client, or of the first that has sent a message. */
function getStreamTable({ servers, selected, config }: Input, clients: readonly Client[]): StateTable | undefined {
  const senders = clients.filter(({ context }) => context.disk.sent.length > 0)
  const sender = senders.find(({ id }) => id === selected) ?? senders[0]
  const recent = sender ? takeLast(sender.context.disk.sent, MAX_COLUMNS) : []
  const receiver = servers.find(({ id }) => id === recent.at(-1)?.to)
  if (!sender || !receiver) return undefined
  const messages = recent.filter(({ to }) => to === receiver.id)
  const getSenderCell = ({ id, value }: OutgoingStreamMessage): StateTableCell => {
    const isUnacked = sender.context.disk.unacked.some((message) => message.id === id)
    return {
      text: formatFlatValue(value),
      detail: isUnacked ? 'no ack' : 'sent',
      status: isUnacked ? 'open' : 'plain',
    }
  }
  return {
    title: config.rules['numbers'] ? 'Messages by sequence number' : 'Messages in the order of sending',
    columns: messages.map(({ n }) => ({ label: String(n), isSeries: true })),
    rows: [
      { label: sender.id, cells: messages.map(getSenderCell) },
      { label: receiver.id, cells: messages.map((message) => getReceiverCell(receiver.context, sender.id, message)) },
    ],
  }
}

function getTables(input: Input): readonly StateTable[] {
  const clients = input.nodes.flatMap(({ client, state }) => (client ? [state as Client] : []))
  const [requests, stream] = [getRequestTable(input, clients), getStreamTable(input, clients)]
  if (requests.columns.length > 0) return stream ? [requests, stream] : [requests]
  const rows = input.servers.map(({ id }) => ({ label: id, cells: ['nothing yet'] }))
  return [stream ?? { title: 'Servers', columns: [{ label: 'received' }], rows }]
}

function getMessageFields(message: DeliveryMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'data':
      return [
        ['n', String(message.n ?? 'none')],
        ['m', formatFlatValue(message.value)],
      ]
    case 'charge':
      return [
        ['account', message.account],
        ['amount', String(message.amount)],
        ['key', message.key ?? 'none'],
      ]
    case 'response':
      return [
        ['request', message.id],
        ['balance', formatFlatValue(message.value ?? null)],
      ]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = { tables: getTables, messageFields: getMessageFields }
