import { hashId, partitionPoint, type NodeId } from '#kit'

export const schemeIds = ['modulo', 'ring', 'ranges', 'directory'] as const
export type SchemeId = (typeof schemeIds)[number]

/** The part of the key space that `shard` owns: from the previous entry to `until`, inclusive. Ranges wrap around. */
interface KeyRange {
  readonly until: number
  readonly shard: NodeId
}

interface ShardMapConfig {
  readonly placement: SchemeId
  /** The number of tokens (virtual nodes) per shard on the ring. */
  readonly tokens: number
  /** The initial number of keys. */
  readonly keys: number
  /** The seed for random tokens. If omitted, tokens are derived from the shard names alone. */
  readonly seed?: number
}

interface Scheme {
  getPoint(key: string): number
  /** Assigns key ranges to `shards`. `before` is the previous assignment, and is empty at the start. */
  entries(shards: readonly NodeId[], config: ShardMapConfig, before: readonly KeyRange[]): readonly KeyRange[]
}

const hashUint32 = (text: string): number => hashId(text) >>> 0

// Consistent hashing

/**
 * Consistent hashing: a key belongs to the first token at or after its hash on a ring of 2³² points (Karger et al.,
 * STOC 1997). Each shard has many tokens (virtual nodes) to balance the load (DeCandia et al., SOSP 2007, §4.2).
 */
const consistentHashing: Scheme = {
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
export function getRingFractions(entries: readonly KeyRange[]): readonly number[] {
  const fractions = new Map<NodeId, number>()
  let from = (entries.at(-1)?.until ?? 0) - HASH_RING_SIZE
  for (const { until, shard } of entries) {
    fractions.set(shard, (fractions.get(shard) ?? 0) + (until - from) / HASH_RING_SIZE)
    from = until
  }
  return [...fractions.values()].sort((a, b) => a - b)
}

// Range partitioning

/**
 * Range partitioning, as in Bigtable (Chang et al., OSDI 2006, §5). A new shard takes half of the widest range, and the
 * range of a departing shard goes to its neighbor.
 */
const rangePartitioning: Scheme = {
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

const extendLastRange = (entries: readonly KeyRange[]): readonly KeyRange[] =>
  entries.map((entry, i) => (i === entries.length - 1 ? { ...entry, until: Number.MAX_SAFE_INTEGER } : entry))

const splitEvenly = (shards: readonly NodeId[], keys: number): readonly KeyRange[] =>
  extendLastRange(shards.map((shard, i) => ({ shard, until: Math.round((keys * (i + 1)) / shards.length) })))

/** Splits the widest key range in two and gives the lower half to `shard`. */
function splitWidestRange(entries: readonly KeyRange[], shard: NodeId, keys: number): readonly KeyRange[] {
  const bounds = entries.map(({ until }, i) => {
    const from = entries[i - 1]?.until ?? 0
    const to = Math.max(from, Math.min(until, keys))
    return { width: to - from, middle: Math.floor((from + to) / 2) }
  })
  const widest = bounds.reduce((best, { width }, i) => (width > (bounds[best]?.width ?? 0) ? i : best), 0)
  return entries.toSpliced(widest, 0, { shard, until: bounds[widest]?.middle ?? 0 })
}

// A directory of hash slots

/** The number of hash slots in the directory (Redis Cluster has 16,384). Rebalancing moves as few as possible. */
const SLOT_COUNT = 64

const slotDirectory: Scheme = {
  getPoint: (key) => hashUint32(key) % SLOT_COUNT,
  entries(shards, _, before) {
    const owners = Array.from({ length: SLOT_COUNT }, (_slot, slot) => before[slot]?.shard ?? '')
    const slots = fillNewShards(assignOrphanedSlots(owners, shards), shards)
    return slots.map((shard, until) => ({ until, shard }))
  },
}

const countSlots = (owners: readonly NodeId[], shard: NodeId): number =>
  owners.filter((owner) => owner === shard).length

/** Assigns each slot without an owner to the shard with the fewest slots. */
function assignOrphanedSlots(owners: readonly NodeId[], shards: readonly NodeId[]): readonly NodeId[] {
  const assigned = [...owners]
  for (const [slot, owner] of owners.entries()) {
    if (!shards.includes(owner)) assigned[slot] = findByLoad(assigned, shards, -1)
  }
  return assigned
}

function fillNewShards(owners: readonly NodeId[], shards: readonly NodeId[]): readonly NodeId[] {
  const assigned = [...owners]
  const fairShare = Math.floor(SLOT_COUNT / Math.max(1, shards.length))
  for (const shard of shards.filter((id) => !owners.includes(id))) {
    while (countSlots(assigned, shard) < fairShare) assigned[assigned.indexOf(findByLoad(assigned, shards, 1))] = shard
  }
  return assigned
}

/** Returns the first shard with the most slots (`sign` is 1) or the fewest (`sign` is -1). */
const findByLoad = (owners: readonly NodeId[], shards: readonly NodeId[], sign: 1 | -1): NodeId =>
  shards.reduce(
    (best, shard) => (sign * (countSlots(owners, shard) - countSlots(owners, best)) > 0 ? shard : best),
    shards[0] ?? '',
  )

// Shard maps

export interface ShardMap {
  readonly epoch: number
  readonly placement: SchemeId
  readonly shards: readonly NodeId[]
  /** The key ranges and their owners, sorted by upper bound. Empty for `modulo` placement. */
  readonly entries: readonly KeyRange[]
  /** The seed for the shards' positions on the hash ring. It never changes, so that they never move. */
  readonly seed?: number
}

const schemes: Readonly<Record<SchemeId, Scheme>> = {
  modulo: { getPoint: hashUint32, entries: () => [] },
  ring: consistentHashing,
  ranges: rangePartitioning,
  directory: slotDirectory,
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
export const getRangeAt = ({ entries }: ShardMap, point: number): KeyRange | undefined =>
  entries[partitionPoint(entries, ({ until }) => until < point)] ?? entries[0]

const getOwnerAt = (map: ShardMap, point: number): NodeId | undefined =>
  getRangeAt(map, point)?.shard ?? map.shards[point % map.shards.length]

interface MigrationRoute {
  readonly from: NodeId
  readonly to: NodeId
}

/** Returns the pairs of shards between which keys may move when shard map `before` is replaced by `after`. */
export function getMigrationRoutes(before: ShardMap, after: ShardMap): readonly MigrationRoute[] {
  const routes = new Map<string, MigrationRoute>()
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
