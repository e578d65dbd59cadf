import type { NodeId } from '../../../../core/engine/protocol.ts'
import { hashUint32, type ShardKeyRange, type ShardingScheme } from './scheme-types.ts'

/**
 * Consistent hashing: a key belongs to the first token at or after its hash on a ring of 2³² points (Karger et al.,
 * STOC 1997). Each shard has many tokens (virtual nodes) to balance the load (DeCandia et al., SOSP 2007, §4.2).
 */
export const consistentHashingScheme: ShardingScheme = {
  getPoint: hashUint32,
  entries: (shards, { tokens, seed }) =>
    shards
      .flatMap((shard) =>
        Array.from({ length: tokens }, (_, i) => ({
          until: hashUint32(`${shard}#${i}${seed === undefined ? '' : `#${seed}`}`),
          shard,
        })),
      )
      .toSorted((a, b) => a.until - b.until || (a.shard < b.shard ? -1 : 1)),
}

export const HASH_RING_SIZE = 4_294_967_296

/** Formats a position on the ring as an angle, clockwise from the top: `213°`. */
export const formatRingAngle = (point: number): string => `${Math.floor((360 * point) / HASH_RING_SIZE)}°`

/** Returns the fraction of the ring that each shard owns, in ascending order. */
export function getShardRingFractions(entries: readonly ShardKeyRange[]): readonly number[] {
  const fractions = new Map<NodeId, number>()
  let from = (entries.at(-1)?.until ?? 0) - HASH_RING_SIZE
  for (const { until, shard } of entries) {
    fractions.set(shard, (fractions.get(shard) ?? 0) + (until - from) / HASH_RING_SIZE)
    from = until
  }
  return [...fractions.values()].sort((a, b) => a - b)
}
