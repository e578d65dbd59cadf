import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { getSwimEntry, type SwimMembershipUpdate, type SwimMessage, type SwimNodeState } from './definitions.ts'

const MAX_COLUMNS = 6
const CELL_STATUS = { alive: 'plain', suspect: 'doubt', dead: 'out' } as const

/** Returns the members to show as columns. In a large group, prefers those whose entries changed most recently. */
function getColumnMembers(servers: readonly NodeState<SwimNodeState>[]): readonly NodeId[] {
  const changedAt = new Map(servers.map(({ id }) => [id, -1]))
  for (const { context } of servers) {
    for (const [about, { since }] of Object.entries(context.changedEntries)) {
      changedAt.set(about, Math.max(changedAt.get(about) ?? 0, since))
    }
  }
  const shown = new Set(
    [...changedAt]
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, MAX_COLUMNS)
      .map(([id]) => id),
  )
  return [...changedAt.keys()].filter((id) => shown.has(id))
}

function getEntryCell({ id, up, context }: NodeState<SwimNodeState>, about: NodeId): StateTableCell | null {
  if (up === 'down') return null
  if (about === id) return { text: 'self', detail: `inc ${context.incarnation}` }
  const entry = getSwimEntry(context, about)
  if (!entry) return null
  const description = `${id} lists ${about} as ${entry.is}, with incarnation number ${entry.life}.`
  return { text: entry.is, detail: `inc ${entry.life}`, status: CELL_STATUS[entry.is], description }
}

function getMembershipTable({ servers }: StateTableInput<SwimNodeState>): StateTable {
  const members = getColumnMembers(servers)
  const isSparse = servers.some(({ context }) => context.neighbors)
  return {
    title:
      members.length < servers.length
        ? `Membership lists (${members.length} of ${servers.length} entries)`
        : 'Membership lists',
    columns: members.map((label) => ({ label })),
    rows: servers.map((server) => ({ label: server.id, cells: members.map((about) => getEntryCell(server, about)) })),
    footnote: isSparse
      ? 'Each row is one member’s list. Only neighbors are probed, so an unreachable member can stay “alive”.'
      : 'Each row is one member’s list. “inc” is the incarnation number.',
  }
}

function formatUpdates(updates: readonly SwimMembershipUpdate[]): string {
  if (updates.length > 5) return `${updates.length} entries`
  return updates.map(({ about, is, life }) => `${is}(${about}, inc ${life})`).join(', ') || 'none'
}

function getMessageFields(message: SwimMessage): readonly MessageCardField[] | undefined {
  if (!('news' in message)) return undefined
  const fields: MessageCardField[] = []
  if (message.type === 'pingReq') fields.push(['target', message.target])
  if (message.type === 'ack') fields.push(['target', message.of])
  if (message.type !== 'pingReq' && message.asker !== null) fields.push(['requested by', message.asker])
  fields.push(['piggybacked', formatUpdates(message.news)])
  if (message.type === 'ack' && message.changes) fields.push(['changed entries', formatUpdates(message.changes)])
  if (message.type === 'ack' && message.list) fields.push(['membership list', formatUpdates(message.list)])
  return fields
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<SwimNodeState>) => [getMembershipTable(input)],
  messageFields: getMessageFields,
}
