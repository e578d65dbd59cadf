import type { NodeId } from '../../../../core/engine/protocol.ts'
import type { ShardKeyRange, ShardingScheme } from './scheme-types.ts'

/**
 * Range partitioning, as in Bigtable (Chang et al., OSDI 2006, §5). A new shard takes half of the widest range, and the
 * range of a departing shard goes to its neighbor.
 */
export const rangeShardingScheme: ShardingScheme = {
  // The number at the end of a key (17 for `k17`), or 0 if there is none.
  getPoint: (key) => Number(/\d{1,9}$/.exec(key)?.[0] ?? 0),
  entries(shards, { keys }, before) {
    if (before.length === 0) return splitEvenly(shards, keys)
    const staying = before.filter(({ shard }) => shards.includes(shard))
    const known = staying.map(({ shard }) => shard)
    const joining = shards.filter((shard) => !known.includes(shard))
    return joining.reduce((entries, shard) => splitWidestRange(entries, shard, keys), extendLastRange(staying))
  },
}

const extendLastRange = (entries: readonly ShardKeyRange[]): readonly ShardKeyRange[] =>
  entries.map((entry, i) => (i === entries.length - 1 ? { ...entry, until: Number.MAX_SAFE_INTEGER } : entry))

const splitEvenly = (shards: readonly NodeId[], keys: number): readonly ShardKeyRange[] =>
  extendLastRange(shards.map((shard, i) => ({ shard, until: Math.round((keys * (i + 1)) / shards.length) })))

/** Splits the widest key range in two and gives the lower half to `shard`. */
function splitWidestRange(entries: readonly ShardKeyRange[], shard: NodeId, keys: number): readonly ShardKeyRange[] {
  const bounds = entries.map(({ until }, i) => {
    const from = entries[i - 1]?.until ?? 0
    const to = Math.max(from, Math.min(until, keys))
    return { width: to - from, middle: Math.floor((from + to) / 2) }
  })
  const widest = bounds.reduce((best, { width }, i) => (width > (bounds[best]?.width ?? 0) ? i : best), 0)
  return entries.toSpliced(widest, 0, { shard, until: bounds[widest]?.middle ?? 0 })
}
