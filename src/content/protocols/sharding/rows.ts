import type { NodeId, Value } from '../../../core/engine/protocol.ts'
import type { ClientRequestMessage } from '../../../core/protocol-kit/client-messages.ts'

/** A shard's record for one key. It migrates as a unit. */
export interface ShardKeyRecord {
  readonly value: Value
  readonly op?: string
  /** The number of each client session's last write to this key. Lets a new owner detect duplicates too. */
  readonly seen: Readonly<Record<string, number>>
}

export type ShardRows = Readonly<Record<string, ShardKeyRecord>>

const NEVER_WRITTEN: ShardKeyRecord = { value: null, seen: {} }

/** Returns the rows `k1`, `k2`, …, all with the value `null`. */
export const createInitialShardRows = (count: number): ShardRows =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`k${i + 1}`, NEVER_WRITTEN]))

export const countShardRows = (rows: ShardRows): number => Object.keys(rows).length

export function groupRowsByShard(
  rows: ShardRows,
  getOwner: (key: string) => NodeId | undefined,
): Readonly<Record<NodeId, ShardRows>> {
  const groups: Record<NodeId, Record<string, ShardKeyRecord>> = {}
  for (const [key, row] of Object.entries(rows)) {
    const owner = getOwner(key)
    if (owner !== undefined) (groups[owner] ??= {})[key] = row
  }
  return groups
}

/** Applies a write request. Returns `rows` unchanged if the request is a duplicate. */
export function applyShardRowWrite(
  rows: ShardRows,
  { id, session, serial, key = '', value = null }: ClientRequestMessage,
): ShardRows {
  const { seen } = rows[key] ?? NEVER_WRITTEN
  if (serial <= (seen[session] ?? -1)) return rows
  return { ...rows, [key]: { value, op: id, seen: { ...seen, [session]: serial } } }
}
