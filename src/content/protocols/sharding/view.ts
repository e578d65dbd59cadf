import type { ReplicaEntry, MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getShardForKey, type ShardMap } from './placement/shard-map.ts'
import { countShardRows, type ShardKeyRecord } from './rows.ts'
import { isShardController } from './rules.ts'
import type { ShardDisk, ShardServerState, ShardingMessage } from './definitions.ts'

export function viewShardNode({ leaf, context: server }: NodeState<ShardServerState>): NodeRoleDisplay {
  const { map, rows, unsettled } = server.disk
  const controller = { kind: 'leader', epoch: map.epoch, label: `MAP ${map.epoch}: ${formatShardCount(map)}` } as const
  switch (leaf.path) {
    case 'keeper.idle':
      return controller
    case 'keeper.changing':
      return { ...controller, badge: `${unsettled.length} pending` }
    case 'shard.moving':
      return { kind: 'candidate', label: 'migrating', detail: formatKeyCount(countShardRows(rows)) }
    case 'shard.settled':
      return map.shards.includes(server.self)
        ? { kind: 'follower', label: formatKeyCount(countShardRows(rows)) }
        : { kind: 'other', label: 'no shard' }
    default:
      return { kind: 'other', label: leaf.path }
  }
}

const formatKeyCount = (count: number): string => `${count} ${count === 1 ? 'key' : 'keys'}`
const formatShardCount = ({ shards: { length } }: ShardMap): string => `${length} ${length === 1 ? 'shard' : 'shards'}`

const MAX_SHOWN_KEYS = 12
const INITIAL_KEY_PATTERN = /^k\d+$/

/** Shows a sample of the server's keys, and how many of its keys came from each shard in the last change. */
export const getShardVisuals = ({ context: server }: NodeState<ShardServerState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual('keys', 'Keys', keyItems(server.disk)),
  createCollectionRowVisual('origins', 'Keys by previous owner', isShardController(server) ? [] : originItems(server)),
]

function keyItems({ rows, outgoing }: ShardDisk): readonly CollectionVisualItem[] {
  const groups = [rows, ...Object.values(outgoing)]
  const numbered = Array.from({ length: MAX_SHOWN_KEYS }, (_, i) => [i + 1, `k${i + 1}`] as const)
  const custom = [
    ...new Set(groups.flatMap((group) => Object.keys(group).filter((key) => !INITIAL_KEY_PATTERN.test(key)))),
  ]
  const all = [...numbered, ...custom.slice(0, MAX_SHOWN_KEYS).map((key) => [key, key] as const)]
  return all.flatMap(([at, key]): readonly CollectionVisualItem[] => {
    const row = groups.find((group) => group[key])?.[key]
    return row ? [keyItem(at, key, row, rows[key] !== undefined)] : []
  })
}

const keyItem = (
  at: number | string,
  key: string,
  { value, op }: ShardKeyRecord,
  isServed: boolean,
): CollectionVisualItem => ({
  at,
  text: key,
  state: isServed ? 'plain' : 'open',
  description: `${key}${value === null ? '' : ` = ${String(value)}`}: ${
    isServed ? 'owned by this shard.' : 'stored here until the new owner confirms receipt.'
  }`,
  ...(op !== undefined && { op }),
})

function originItems({ self, disk: { previous, rows } }: ShardServerState): readonly CollectionVisualItem[] {
  const counts: Record<string, number> = {}
  for (const key of Object.keys(rows)) {
    const from = (previous && getShardForKey(previous, key)) ?? self
    counts[from] = (counts[from] ?? 0) + 1
  }
  return Object.entries(counts).map(([at, count]) => {
    const origin = at === self ? `stayed on ${self}` : `moved from ${at} to ${self}`
    return { at, text: String(count), description: `${formatKeyCount(count)} ${origin}.` }
  })
}

/** Lists the written rows: `committed` if served here, `stored` if only kept for their new owner. */
export function getShardReplicaEntries({ context }: NodeState<ShardServerState>): readonly ReplicaEntry[] {
  const { rows, outgoing } = context.disk
  const leaving = Object.values(outgoing).flatMap((group) => Object.entries(group).filter(([key]) => !rows[key]))
  return [...Object.entries(rows), ...leaving].flatMap(([key, { value, op }]): ReplicaEntry[] =>
    op === undefined ? [] : [{ key, value, op, state: rows[key] ? 'committed' : 'stored' }],
  )
}

export function labelShardMessage(message: ShardingMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'map':
      return { text: `map ${message.map.epoch}`, routine: false }
    case 'move':
      return {
        text: formatKeyCount(countShardRows(message.rows)),
        routine: false,
        carries: Object.values(message.rows).flatMap(({ op }) => op ?? []),
      }
    case 'moved':
      return { text: 'ack', routine: true }
    case 'settled':
      return { text: 'done', routine: true }
    default:
      return undefined
  }
}
