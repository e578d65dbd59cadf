import { partitionPoint } from '../../../../lib/lists.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import { directory } from './directory.ts'
import { ranges } from './ranges.ts'
import { ring } from './ring.ts'
import { hashOf } from './scheme.ts'
import type { Entry, Layout, Placement, Scheme } from './scheme.ts'

/** Which shard each key belongs to. Whoever has the map of one epoch finds the same shard for every key. */
export interface ShardMap {
  readonly epoch: number
  readonly placement: Placement
  readonly shards: readonly NodeId[]
  /** By rising point; none where arithmetic suffices. */
  readonly entries: readonly Entry[]
  /** As the first map was laid out: a shard keeps its tokens. */
  readonly seed?: number
}

const modulo: Scheme = { pointOf: hashOf, entries: () => [] }
const schemes: Readonly<Record<Placement, Scheme>> = { modulo, ring, ranges, directory }

const seedOf = ({ seed }: Pick<Layout, 'seed'>): Pick<Layout, 'seed'> => (seed === undefined ? {} : { seed })

export const firstMap = (shards: readonly NodeId[], layout: Layout): ShardMap => ({
  epoch: 1,
  placement: layout.placement,
  shards,
  entries: schemes[layout.placement].entries(shards, layout, []),
  ...seedOf(layout),
})

/** The map after this one: for other shards, or by another placement, which has to begin from nothing. */
export function nextMap(map: ShardMap, shards: readonly NodeId[], layout: Layout): ShardMap {
  const { placement } = layout
  const before = placement === map.placement ? map.entries : []
  const entries = schemes[placement].entries(shards, { ...layout, ...seedOf(map) }, before)
  return { epoch: map.epoch + 1, placement, shards, entries, ...seedOf(map) }
}

/** Where in the map to look for a key. */
export const pointIn = ({ placement }: ShardMap, key: string): number => schemes[placement].pointOf(key)

/** Undefined where there are no shards. */
export const ownerOf = (map: ShardMap, key: string): NodeId | undefined => ownerAt(map, pointIn(map, key))

function ownerAt({ shards, entries }: ShardMap, point: number): NodeId | undefined {
  if (entries.length === 0) return shards[point % shards.length]
  return (entries[partitionPoint(entries, ({ until }) => until < point)] ?? entries[0])?.shard
}

export interface Flow {
  readonly from: NodeId
  readonly to: NodeId
}

/** From which shard to which the change of the map can carry keys, each pair once. */
export function flowsBetween(before: ShardMap, after: ShardMap): readonly Flow[] {
  const flows = new Map<string, Flow>()
  const owners =
    before.placement === after.placement
      ? stretchesOf(before, after)
      : before.shards.flatMap((from) => after.shards.map((to) => ({ from, to })))
  for (const { from, to } of owners) {
    if (from !== undefined && to !== undefined && from !== to) flows.set(`${from} ${to}`, { from, to })
  }
  return [...flows.values()]
}

/** Points that were one shard’s and are one shard’s: those after the last stretch before it, up to its own end. */
export interface Stretch {
  readonly until: number
  readonly from: NodeId | undefined
  readonly to: NodeId | undefined
}

/**
 * Of two maps of one placement, in any order. Between two neighbouring points that either map names, neither changes its mind;
 * remainders come round after both numbers.
 */
export function stretchesOf(
  before: ShardMap,
  after: ShardMap,
  remainders = before.shards.length * after.shards.length,
): readonly Stretch[] {
  const named = [...before.entries, ...after.entries].map(({ until }) => until)
  const points = named.length > 0 ? named : Array.from({ length: remainders }, (_, point) => point)
  return points.map((until) => ({ until, from: ownerAt(before, until), to: ownerAt(after, until) }))
}
