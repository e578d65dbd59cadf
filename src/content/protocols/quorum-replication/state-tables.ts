import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { NodeState } from '../../../core/engine/protocol.ts'
import { DEFAULT_QUORUM_KEY } from './definitions.ts'
import type { QuorumConfig, QuorumMessage, QuorumNodeState } from './definitions.ts'
import {
  findHighestVersionCopy,
  formatQuorumValue,
  formatVersionTag,
  isSameVersionTag,
  type VersionedValue,
} from './versioned-values.ts'

type Input = StateTableInput<QuorumNodeState, QuorumConfig>

const MAX_KEYS = 40
const MAX_COORDINATORS = 3

function getCopyCell(copy: VersionedValue | undefined, newest: VersionedValue | null): StateTableCell | null {
  if (!copy) return null
  const status = isSameVersionTag(copy.version, newest?.version) ? 'sure' : 'plain'
  return { text: formatQuorumValue(copy.value), detail: formatVersionTag(copy.version), status }
}

function getReplicaTable({ servers, nodes, config }: Input): StateTable {
  const stores = servers.map(({ context }) => context.disk?.copies ?? {})
  const stored = [...new Set(stores.flatMap((store) => Object.keys(store)))].toSorted().slice(-MAX_KEYS)
  const [task] = nodes.flatMap(({ state }) => Object.values((state.context as Partial<QuorumNodeState>).tasks ?? {}))
  const keys = stored.length > 0 ? stored : [task?.key ?? DEFAULT_QUORUM_KEY]
  const newest = keys.map((key) => findHighestVersionCopy(stores.map((store) => store[key] ?? null)))
  const n = servers[0]?.context.members.length ?? 0
  return {
    title: `Replicas: N = ${n}, R = ${Math.min(n, config.readQuorum)}, W = ${Math.min(n, config.writeQuorum)}`,
    columns: keys.map((label) => ({ label, isSeries: true })),
    rows: servers.map(({ id }, row) => ({
      label: id,
      cells: keys.map((key, i) => getCopyCell(stores[row]?.[key], newest[i] ?? null)),
    })),
    legend: { sure: 'highest (version, writer) of all replicas', plain: 'stale' },
  }
}

const formatResponders = (ids: readonly string[]): string =>
  ids.length > 3 ? `${ids.length} replicas` : ids.join(', ') || '–'

/** Lists the operations that are waiting for a quorum. Clients that coordinate keep their row while they are idle. */
function getOperationTable({ nodes, config }: Input): StateTable {
  const isByClient = config.coordination === 'client'
  const rows = nodes.flatMap(({ client, state }) => {
    if (client !== isByClient || state.role === 'newcomer') return []
    const { id, context } = state as NodeState<QuorumNodeState>
    const active = Object.values(context.tasks).filter(({ phase }) => phase === 'gather' || phase === 'store')
    if (active.length === 0) return isByClient ? [{ label: id, cells: ['–', '–', '–'] }] : []
    return active.slice(0, 1).map(({ op, key, replies, acks }) => ({
      label: id,
      cells: [`${op} ${key}`, formatResponders(replies.map(({ from }) => from)), formatResponders(acks)],
    }))
  })
  const columns = ['operation', 'get replies', 'put acks'].map((label) => ({ label }))
  const title = rows.length > MAX_COORDINATORS ? `Coordinators: ${MAX_COORDINATORS} of ${rows.length}` : 'Coordinators'
  return { title, columns, rows: rows.slice(0, MAX_COORDINATORS) }
}

function getMessageFields(message: QuorumMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'get':
      return [['key', message.key]]
    case 'got':
    case 'put': {
      const { key, stored } = message
      return [
        ['key', key],
        ['value', formatQuorumValue(stored?.value)],
        ['version', stored ? formatVersionTag(stored.version) : 'none'],
      ]
    }
    case 'kept':
      return [
        ['key', message.key],
        ['version', formatVersionTag(message.version)],
      ]
    case 'response':
      return [
        ['outcome', message.outcome],
        ...(message.value === undefined ? [] : [['value', formatQuorumValue(message.value)] as const]),
        ...(message.version ? [['version', formatVersionTag(message.version)] as const] : []),
      ]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getReplicaTable(input), getOperationTable(input)].filter(({ rows }) => rows.length > 0),
  messageFields: getMessageFields,
}
