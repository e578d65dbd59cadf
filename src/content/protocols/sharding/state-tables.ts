import type { NodeId } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { groupBy } from '../../../lib/lists.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { ShardDisk, ShardingMessage, ShardServerState } from './definitions.ts'
import { formatRingAngle } from './placement/consistent-hashing.ts'
import type { ShardMap } from './placement/shard-map.ts'
import { countShardRows, type ShardRows } from './rows.ts'

const MAX_LISTED_TOKENS = 2
const MAX_LISTED_KEYS = 5
const PLACEMENT_COLUMNS = { ring: 'tokens', modulo: 'remainder', ranges: 'range', directory: 'slots' } as const

const getEntriesByShard = memoizeWeak(({ entries }: ShardMap) => groupBy(entries, ({ shard }) => shard))

/** Describes the part of the key space that a map assigns to a shard. */
function formatPlacement(map: ShardMap, shard: NodeId): string {
  if (!map.shards.includes(shard)) return '–'
  const own = getEntriesByShard(map).get(shard) ?? []
  switch (map.placement) {
    case 'modulo':
      return `${map.shards.indexOf(shard)} mod ${map.shards.length}`
    case 'ring':
      return own.length > MAX_LISTED_TOKENS
        ? `${own.length} tokens`
        : own.map(({ until }) => formatRingAngle(until)).join(' ')
    case 'ranges':
      return own.map(({ until }) => (until === Number.MAX_SAFE_INTEGER ? 'the rest' : `up to k${until}`)).join(', ')
    case 'directory':
      return `${own.length} slots`
  }
}

const formatKeys = memoizeWeak((rows: ShardRows): string => {
  const keys = Object.keys(rows)
  return keys.length > MAX_LISTED_KEYS ? `${keys.length} keys` : keys.join(' ') || '–'
})

function getKeysCell({ rows, outgoing, awaited }: ShardDisk): StateTableCell {
  const leaving = Object.values(outgoing).reduce((sum, group) => sum + countShardRows(group), 0)
  const transfers = [...(leaving > 0 ? [`sending ${leaving}`] : []), ...(awaited.length > 0 ? ['receiving'] : [])]
  return { text: formatKeys(rows), ...(transfers.length > 0 && { detail: transfers.join(', '), status: 'open' }) }
}

function getShardTable({ servers }: StateTableInput<ShardServerState>): StateTable {
  const placement = servers[0]?.context.disk.map.placement ?? 'ring'
  return {
    title: 'Shards',
    columns: ['map', PLACEMENT_COLUMNS[placement], 'keys'].map((label) => ({ label })),
    rows: servers.map(({ id, context: { disk } }) => ({
      label: id,
      cells: [String(disk.map.epoch), formatPlacement(disk.map, id), getKeysCell(disk)],
    })),
    legend: { open: 'migrating' },
    footnote:
      placement === 'ring'
        ? 'A token is a position on the ring. It owns the arc that ends there.'
        : 'Each row follows that server’s own version of the map.',
  }
}

function getMessageFields(message: ShardingMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'map':
      return [
        ['map', String(message.map.epoch)],
        ['shards', message.map.shards.join(', ')],
      ]
    case 'move':
      return [
        ['map', String(message.epoch)],
        ['keys', formatKeys(message.rows)],
      ]
    case 'moved':
    case 'settled':
      return [['map', String(message.epoch)]]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<ShardServerState>) => [getShardTable(input)],
  messageFields: getMessageFields,
}
