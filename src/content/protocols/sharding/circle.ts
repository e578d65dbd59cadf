import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { ownerOf, pointIn, stretchesOf } from './placement/map.ts'
import type { ShardMap } from './placement/map.ts'
import { HASHES } from './placement/ring.ts'
import type { Disk, Server } from './definitions.ts'

/**
 * The map and the one before it, both bent to a circle: where the same place has another shard, its keys have to move. Places are in
 * turns from the top, 0 to 1.
 */
export interface Circle {
  readonly map: ShardMap
  /** Null: there was no other, or it was laid out in another way. */
  readonly previous: ShardMap | null
  readonly before: readonly Arc[]
  readonly now: readonly Arc[]
  readonly keys: readonly PlacedKey[]
}

/** `needed`: to a shard that has joined, or from one that has left; `idle`: between two that were there and still are. */
export type Move = 'stays' | 'needed' | 'idle'

export interface Arc {
  readonly from: number
  readonly to: number
  readonly shard: NodeId
  readonly move: Move
}

interface PlacedKey {
  readonly move: Move
  /** Whose it is now does not have it yet. */
  readonly isOnItsWay: boolean
}

export function circleOf(servers: readonly NodeState[]): Circle | undefined {
  const shards = servers.map(({ id, context }) => ({ id, disk: (context as Server).disk }))
  const [newest] = shards.map(({ disk }) => disk).toSorted((a, b) => b.map.epoch - a.map.epoch)
  if (!newest) return undefined
  const { map } = newest
  const previous = newest.previous?.placement === map.placement ? newest.previous : null
  const before = previous ?? map
  const homes = homesOf(shards)
  const round = roundOf(map, previous, homes.keys())
  const pieces = piecesOf(before, map, round)
  return {
    map,
    previous,
    before: previous ? joined(pieces.map((piece) => ({ ...piece, shard: piece.was, move: 'stays' }))) : [],
    now: joined(pieces),
    keys: [...homes].map(([key, home]) => {
      const to = ownerOf(map, key) ?? ''
      return {
        move: moveOf(before, map, ownerOf(before, key) ?? '', to),
        isOnItsWay: home !== to,
      }
    }),
  }
}

/** Of each key, the shard that answers for it; none while it is between two. */
function homesOf(
  shards: readonly { readonly id: NodeId; readonly disk: Disk }[],
): ReadonlyMap<string, NodeId | undefined> {
  const homes = new Map<string, NodeId | undefined>()
  for (const { disk } of shards) {
    for (const part of Object.values(disk.outgoing)) for (const key of Object.keys(part)) homes.set(key, undefined)
  }
  for (const { id, disk } of shards) for (const key of Object.keys(disk.rows)) homes.set(key, id)
  return homes
}

const moveOf = (before: ShardMap, map: ShardMap, from: NodeId, to: NodeId): Move => {
  if (from === to) return 'stays'
  return before.shards.includes(to) && map.shards.includes(from) ? 'idle' : 'needed'
}

// ---------------------------------------------------------------- places

/** Remainders by twelve tell those by 2, 3, 4 and 6: so nothing turns when three become four. */
const DIAL = 12

/** How many points make a turn. */
function roundOf(map: ShardMap, previous: ShardMap | null, keys: Iterable<string>): number {
  const { placement, shards, entries } = map
  if (placement === 'ring') return HASHES
  if (placement === 'directory') return entries.length
  if (placement === 'ranges') return 1 + Math.max(0, ...[...keys].map((key) => pointIn(map, key)))
  if (previous) return previous.shards.length * shards.length
  return DIAL % shards.length === 0 ? DIAL : shards.length
}

interface Piece extends Arc {
  /** Whose it was. */
  readonly was: NodeId
}

function piecesOf(before: ShardMap, map: ShardMap, round: number): readonly Piece[] {
  const stretches = stretchesOf(before, map, round).toSorted((a, b) => a.until - b.until)
  const pieces: Piece[] = []
  // Past the last entry it goes on at the first.
  for (const { until, from: was = '', to: shard = '' } of [...stretches, ...stretches.slice(0, 1)]) {
    const from = pieces.at(-1)?.to ?? 0
    const to = pieces.length === stretches.length ? 1 : Math.min(1, (until + 1) / round)
    pieces.push({ from, to, was, shard, move: moveOf(before, map, was, shard) })
  }
  return pieces.filter(({ from, to }) => from < to)
}

/** Neighbours of one shard as one. */
function joined(arcs: readonly Arc[]): readonly Arc[] {
  const whole: Arc[] = []
  for (const { from, to, shard, move } of arcs) {
    const last = whole.at(-1)
    if (last?.shard === shard && last.move === move) whole[whole.length - 1] = { ...last, to }
    else whole.push({ from, to, shard, move })
  }
  return whole
}
