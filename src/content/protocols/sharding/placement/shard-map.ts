import { binarySearchPartitionPoint } from '../../../../lib/lists.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import { directoryShardingScheme } from './slot-directory.ts'
import { rangeShardingScheme } from './range-partitioning.ts'
import { consistentHashingScheme } from './consistent-hashing.ts'
import { hashUint32 } from './scheme-types.ts'
import type { ShardKeyRange, ShardMapConfig, ShardingSchemeId, ShardingScheme } from './scheme-types.ts'

export interface ShardMap {
  readonly epoch: number
  readonly placement: ShardingSchemeId
  readonly shards: readonly NodeId[]
  /** The key ranges and their owners, sorted by upper bound. Empty for `modulo` placement. */
  readonly entries: readonly ShardKeyRange[]
  /** The seed for the shards' positions on the hash ring. It never changes, so that they never move. */
  readonly seed?: number
}

const schemes: Readonly<Record<ShardingSchemeId, ShardingScheme>> = {
  modulo: { getPoint: hashUint32, entries: () => [] },
  ring: consistentHashingScheme,
  ranges: rangeShardingScheme,
  directory: directoryShardingScheme,
}

const pickSeed = ({ seed }: Pick<ShardMapConfig, 'seed'>): Pick<ShardMapConfig, 'seed'> =>
  seed === undefined ? {} : { seed }

export const createShardMap = (shards: readonly NodeId[], config: ShardMapConfig): ShardMap => ({
  epoch: 1,
  placement: config.placement,
  shards,
  entries: schemes[config.placement].entries(shards, config, []),
  ...pickSeed(config),
})

/** Returns the next shard map for `shards`. Builds on the old map unless the placement scheme has changed. */
export function nextShardMap(map: ShardMap, shards: readonly NodeId[], config: ShardMapConfig): ShardMap {
  const { placement } = config
  const before = placement === map.placement ? map.entries : []
  const entries = schemes[placement].entries(shards, { ...config, ...pickSeed(map) }, before)
  return { epoch: map.epoch + 1, placement, shards, entries, ...pickSeed(map) }
}

export const getKeySpacePosition = ({ placement }: ShardMap, key: string): number => schemes[placement].getPoint(key)

export const getShardForKey = (map: ShardMap, key: string): NodeId | undefined =>
  getOwnerAt(map, getKeySpacePosition(map, key))

/** Returns the entry whose range contains `point`. A `modulo` map has no entries. */
export const getShardRangeAtPosition = ({ entries }: ShardMap, point: number): ShardKeyRange | undefined =>
  entries[binarySearchPartitionPoint(entries, ({ until }) => until < point)] ?? entries[0]

const getOwnerAt = (map: ShardMap, point: number): NodeId | undefined =>
  getShardRangeAtPosition(map, point)?.shard ?? map.shards[point % map.shards.length]

interface ShardMigrationRoute {
  readonly from: NodeId
  readonly to: NodeId
}

/** Returns the pairs of shards between which keys may move when shard map `before` is replaced by `after`. */
export function getShardMigrationPairs(before: ShardMap, after: ShardMap): readonly ShardMigrationRoute[] {
  const routes = new Map<string, ShardMigrationRoute>()
  const owners =
    before.placement === after.placement
      ? getRangeOwnerChanges(before, after)
      : before.shards.flatMap((from) => after.shards.map((to) => ({ from, to })))
  for (const { from, to } of owners) {
    if (from !== undefined && to !== undefined && from !== to) routes.set(`${from} ${to}`, { from, to })
  }
  return [...routes.values()]
}

/** A key range that ends at `until`, with its owner in the old shard map (`from`) and in the new one (`to`). */
interface RangeOwnerChange {
  readonly until: number
  readonly from: NodeId | undefined
  readonly to: NodeId | undefined
}

/**
 * Splits the key space into ranges, unsorted, and returns each range's owner in two shard maps of the same scheme. With
 * `modulo` placement, each hash remainder from 0 to `remainders` − 1 counts as a range.
 */
export function getRangeOwnerChanges(
  before: ShardMap,
  after: ShardMap,
  remainders = before.shards.length * after.shards.length,
): readonly RangeOwnerChange[] {
  const boundaries = [...before.entries, ...after.entries].map(({ until }) => until)
  const points = boundaries.length > 0 ? boundaries : Array.from({ length: remainders }, (_, point) => point)
  return points.map((until) => ({ until, from: getOwnerAt(before, until), to: getOwnerAt(after, until) }))
}
