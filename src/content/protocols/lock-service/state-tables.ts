import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
  StateTableRow,
} from '../../../core/engine/state-table-types.ts'
import {
  getStorageServerId,
  type LockClientState,
  type LockServiceMessage,
  type LockServerState,
} from './definitions.ts'
import { formatFencedFileContents, getLockClientPhase } from './view.ts'

const MAX_NAMED_WAITERS = 3

function getLockServerRow({ id, context: { disk } }: NodeState<LockServerState>, key: string): StateTableRow {
  const { holder, waiters = [] } = disk.locks[key] ?? {}
  const queue =
    waiters.length > MAX_NAMED_WAITERS ? `${waiters.length} clients` : waiters.map(({ client }) => client).join(', ')
  return {
    label: id,
    cells: [
      { text: String(disk.token), detail: 'last issued' },
      { text: holder ? `held by ${holder.client}` : 'free', ...(queue !== '' && { detail: `queue: ${queue}` }) },
    ],
  }
}

function getClientRow(client: NodeState<LockClientState>, key: string): StateTableRow {
  const { id, up, context } = client
  if (up === 'down') return { label: id, cells: [null, null] }
  if (context.task && context.task.key !== key) return { label: id, cells: [null, `using ${context.task.key}`] }
  const token = context.task?.token
  return { label: id, cells: [token ? { text: String(token), status: 'plain' } : null, getLockClientPhase(client)] }
}

function getStorageRow({ id, context: { disk } }: NodeState<LockServerState>, key: string): StateTableRow {
  const { maxToken = 0, entries = [] } = disk.files[key] ?? {}
  return {
    label: id,
    cells: [
      { text: String(maxToken), detail: 'maxToken' },
      { text: formatFencedFileContents(entries), detail: 'contents' },
    ],
  }
}

/** Shows what each node knows about one lock: the selected client's, or else the first one. */
function getTokenTable({ servers, nodes, selected }: StateTableInput<LockServerState>): StateTable {
  const clients = nodes.flatMap(({ client, state }) => (client ? (state as NodeState<LockClientState>) : []))
  const [lockServer] = servers
  const key =
    clients.find(({ id }) => id === selected)?.context.task?.key ??
    Object.keys(lockServer?.context.disk.locks ?? {})[0] ??
    clients.find(({ context }) => context.task)?.context.task?.key ??
    'file'
  const storageId = getStorageServerId(lockServer?.context.members ?? [], key)
  return {
    title: `Lock on “${key}”`,
    columns: [{ label: 'token' }, { label: 'state' }],
    rows: [
      ...(lockServer ? [getLockServerRow(lockServer, key)] : []),
      ...clients.map((client) => getClientRow(client, key)),
      ...servers.filter(({ id }) => id === storageId).map((storage) => getStorageRow(storage, key)),
    ],
    footnote: 'maxToken is the highest token that the storage has seen.',
  }
}

function getMessageFields(message: LockServiceMessage): readonly MessageCardField[] {
  const hasToken = message.type === 'fetch' ? message.shown : message.type !== 'contents'
  const fields = {
    key: message.key,
    ...('token' in message && hasToken && { token: message.token }),
    ...('entries' in message && { contents: formatFencedFileContents(message.entries) }),
    ...('place' in message && { 'queue position': message.place }),
    ...('seen' in message && { maxToken: message.seen }),
  }
  return Object.entries(fields).map(([name, value]) => [name, String(value)])
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<LockServerState>) => [getTokenTable(input)],
  messageFields: getMessageFields,
}
