import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { getShardForKey, getKeySpacePosition, getRangeOwnerChanges, type ShardMap } from './placement/shard-map.ts'
import { HASH_RING_SIZE } from './placement/consistent-hashing.ts'
import type { ShardDisk, ShardServerState } from './definitions.ts'

/**
 * The current and previous shard maps as two rings. Keys move where the rings have different shards. Positions are
 * fractions of a full turn from the top, from 0 to 1.
 */
export interface ShardRingDiagram {
  readonly map: ShardMap
  /** The shard map before the last change, or `null` if there is none or it used another placement scheme. */
  readonly previous: ShardMap | null
  readonly before: readonly ShardRingArc[]
  readonly after: readonly ShardRingArc[]
  readonly keys: readonly { readonly move: ShardKeyMoveKind; readonly isInFlight: boolean }[]
}

/** Why a key moves: `needed` if its old shard leaves or its new shard joins, `needless` if neither does. */
export type ShardKeyMoveKind = 'stays' | 'needed' | 'needless'

export interface ShardRingArc {
  readonly from: number
  readonly to: number
  readonly shard: NodeId
  readonly move: ShardKeyMoveKind
}

export function buildShardRingDiagram(servers: readonly NodeState[]): ShardRingDiagram | undefined {
  const shards = servers.map(({ id, context }) => ({ id, disk: (context as ShardServerState).disk }))
  const [newest] = shards.map(({ disk }) => disk).toSorted((a, b) => b.map.epoch - a.map.epoch)
  if (!newest) return undefined
  const { map } = newest
  const previous = newest.previous?.placement === map.placement ? newest.previous : null
  const before = previous ?? map
  const locations = locateKeys(shards)
  const ringSize = getRingSize(map, previous, locations.keys())
  const arcs = buildArcs(before, map, ringSize)
  return {
    map,
    previous,
    before: previous ? mergeArcs(arcs.map((arc) => ({ ...arc, shard: arc.previousShard, move: 'stays' }))) : [],
    after: mergeArcs(arcs),
    keys: [...locations].map(([key, location]) => {
      const to = getShardForKey(map, key) ?? ''
      return { move: classifyMovement(before, map, getShardForKey(before, key) ?? '', to), isInFlight: location !== to }
    }),
  }
}

/** Maps each key to the shard that serves it, or to `undefined` while it migrates. */
function locateKeys(shards: readonly { readonly id: NodeId; readonly disk: ShardDisk }[]) {
  const locations = new Map<string, NodeId | undefined>()
  for (const { disk } of shards) {
    for (const rows of Object.values(disk.outgoing)) for (const key of Object.keys(rows)) locations.set(key, undefined)
  }
  for (const { id, disk } of shards) for (const key of Object.keys(disk.rows)) locations.set(key, id)
  return locations
}

const classifyMovement = (before: ShardMap, map: ShardMap, from: NodeId, to: NodeId): ShardKeyMoveKind => {
  if (from === to) return 'stays'
  return before.shards.includes(to) && map.shards.includes(from) ? 'needless' : 'needed'
}

/** The number of segments in the ring drawn for modulo hashing. 12 divides evenly among 2, 3, 4 or 6 shards. */
const MODULO_POINTS = 12

function getRingSize(map: ShardMap, previous: ShardMap | null, keys: Iterable<string>): number {
  const { placement, shards, entries } = map
  if (placement === 'ring') return HASH_RING_SIZE
  if (placement === 'directory') return entries.length
  if (placement === 'ranges') return 1 + Math.max(0, ...[...keys].map((key) => getKeySpacePosition(map, key)))
  if (previous) return previous.shards.length * shards.length
  return MODULO_POINTS % shards.length === 0 ? MODULO_POINTS : shards.length
}

interface OwnedArc extends ShardRingArc {
  readonly previousShard: NodeId
}

function buildArcs(before: ShardMap, map: ShardMap, ringSize: number): readonly OwnedArc[] {
  const ranges = getRangeOwnerChanges(before, map, ringSize).toSorted((a, b) => a.until - b.until)
  const arcs: OwnedArc[] = []
  // The points after the last entry wrap around to the first.
  for (const { until, from: previousShard = '', to: shard = '' } of [...ranges, ...ranges.slice(0, 1)]) {
    const from = arcs.at(-1)?.to ?? 0
    const to = arcs.length === ranges.length ? 1 : Math.min(1, (until + 1) / ringSize)
    arcs.push({ from, to, previousShard, shard, move: classifyMovement(before, map, previousShard, shard) })
  }
  return arcs.filter(({ from, to }) => from < to)
}

function mergeArcs(arcs: readonly ShardRingArc[]): readonly ShardRingArc[] {
  const merged: ShardRingArc[] = []
  for (const { from, to, shard, move } of arcs) {
    const last = merged.at(-1)
    if (last?.shard === shard && last.move === move) merged[merged.length - 1] = { ...last, to }
    else merged.push({ from, to, shard, move })
  }
  return merged
}
