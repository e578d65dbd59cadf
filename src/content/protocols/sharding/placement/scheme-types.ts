import type { NodeId } from '../../../../core/engine/protocol.ts'
import { hashId } from '../../../../core/engine/random.ts'

export const shardingSchemeIds = ['modulo', 'ring', 'ranges', 'directory'] as const
export type ShardingSchemeId = (typeof shardingSchemeIds)[number]

/** The part of the key space that `shard` owns: from the previous entry to `until`, inclusive. Ranges wrap around. */
export interface ShardKeyRange {
  readonly until: number
  readonly shard: NodeId
}

export interface ShardMapConfig {
  readonly placement: ShardingSchemeId
  /** The number of tokens (virtual nodes) per shard on the ring. */
  readonly tokens: number
  /** The initial number of keys. */
  readonly keys: number
  /** The seed for random tokens. If omitted, tokens are derived from the shard names alone. */
  readonly seed?: number
}

export interface ShardingScheme {
  getPoint(key: string): number
  /** Assigns key ranges to `shards`. `before` is the previous assignment, and is empty at the start. */
  entries(shards: readonly NodeId[], config: ShardMapConfig, before: readonly ShardKeyRange[]): readonly ShardKeyRange[]
}

export const hashUint32 = (text: string): number => hashId(text) >>> 0
