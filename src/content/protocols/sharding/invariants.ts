import type { Invariant, Metric, NodeId, Violation } from '../../../core/engine/protocol.ts'
import type { RequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ShardMap } from './placement/map.ts'
import { partsOfRing } from './placement/ring.ts'
import { countOf, type Row } from './rows.ts'
import type { Disk, Server } from './definitions.ts'

/** Of each key, the servers that have it. */
type Places = Readonly<Record<string, readonly NodeId[]>>
type KeysOf = (disk: Disk) => readonly string[]

/** What a shard answers for. */
const served: KeysOf = ({ rows }) => Object.keys(rows)

/** And what it keeps for others until they have it. */
const held: KeysOf = ({ rows, outgoing }) => [
  ...new Set([rows, ...Object.values(outgoing)].flatMap((part) => Object.keys(part))),
]

/** Follows where the keys are, and judges those that came to or left the server that was touched. */
const followed = (
  id: string,
  title: string,
  keysOf: KeysOf,
  violationOf: (key: string, places: readonly NodeId[]) => Violation | undefined,
): Invariant<Places, Server> => ({
  id,
  title,
  start(nodes) {
    const places: Record<string, NodeId[]> = {}
    for (const { id: node, context } of nodes) for (const key of keysOf(context.disk)) (places[key] ??= []).push(node)
    return places
  },
  step(h, _event, { context: { disk: was } }, { id: node, context: { disk: is } }) {
    if (was.rows === is.rows && was.outgoing === is.outgoing) return { state: h }
    const has = new Set(keysOf(is))
    const had = keysOf(was)
    const changed = [...had.filter((key) => !has.has(key)), ...[...has].filter((key) => !isAt(h, key, node))]
    if (changed.length === 0) return { state: h }
    const moved = Object.fromEntries(
      changed.map((key) => {
        const others = (h[key] ?? []).filter((other) => other !== node)
        return [key, has.has(key) ? [...others, node] : others] as const
      }),
    )
    const [violation] = changed.flatMap((key) => violationOf(key, moved[key] ?? []) ?? [])
    return { state: { ...h, ...moved }, ...(violation && { violation }) }
  },
  isResolved: ({ entries: [key = ''] = [] }, _before, _after, h) => violationOf(key, h[key] ?? []) === undefined,
})

const isAt = (places: Places, key: string, node: NodeId): boolean => places[key]?.includes(node) ?? false

const oneHome = followed('one-home', 'Each key is at home on one shard', served, (key, places) =>
  places.length > 1
    ? { why: `${places.join(' and ')} each had a ${key} of their own.`, nodes: places, entries: [key] }
    : undefined,
)

const noKeyLost = followed('no-key-lost', 'Each key is on a disk, even while it moves', held, (key, places) =>
  places.length === 0 ? { why: `Key ${key} was on no disk any more.`, nodes: [], entries: [key] } : undefined,
)

/**
 * Remembers the step at which a shard accepted each write. The row on the new shard is not always the newer one: the shard may have
 * accepted it without owning the key, or restored it after losing its disk.
 */
const newestStays: Invariant<Readonly<Record<string, number>>, Server> = {
  id: 'newest-stays',
  title: 'What arrives replaces nothing newer',
  start: () => ({}),
  step(h, { type, step, message, from = '' }, before, after) {
    const { rows } = after.context.disk
    if (type === 'request') {
      const isAccepted = rows !== before.context.disk.rows || after.context.waiting !== before.context.waiting
      return { state: isAccepted ? { ...h, [(message as RequestMessage).id]: step } : h }
    }
    if (type !== 'move') return { state: h }
    const stepOf = (row: Row | undefined): number => h[row?.op ?? ''] ?? -1
    const replaced = Object.entries(before.context.disk.rows).find(([key, row]) => stepOf(row) > stepOf(rows[key]))
    if (!replaced) return { state: h }
    const [key, { value }] = replaced
    const why = `${key} = ${String(value)} was written on ${after.id}, and what ${from} had of ${key} has replaced it.`
    return { state: h, violation: { why, nodes: [after.id], entries: [key] } }
  },
}

export const invariants = [oneHome, noKeyLost, newestStays]

// ---------------------------------------------------------------- measures

interface Keys {
  readonly epoch: number
  readonly shards: readonly NodeId[]
  readonly entries: number
  readonly counts: Readonly<Record<NodeId, number>>
  /** Of the last change of the map: how many keys there were, how many have moved, and how many of these to a shard that was one before. */
  readonly total: number
  readonly moved: number
  readonly betweenOld: number
}

const NONE: Keys = { epoch: 0, shards: [], entries: 0, counts: {}, total: 0, moved: 0, betweenOld: 0 }

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)

/** Where the keys are, and how many have changed places. */
const measured = (
  id: string,
  title: string,
  unit: string,
  value: (h: Keys) => number | null,
): Metric<Keys, Server> => ({
  id,
  title,
  unit,
  start(nodes) {
    const counts = Object.fromEntries(nodes.map(({ id: node, context }) => [node, countOf(context.disk.rows)]))
    const [first] = nodes
    return first ? { ...NONE, ...partsOf(first.context.disk.map), counts } : NONE
  },
  step(h, event, before, after) {
    if (before.context.disk === after.context.disk) return h
    const { map, previous, rows } = after.context.disk
    const had = h.counts[after.id] ?? 0
    const has = rows === before.context.disk.rows ? had : countOf(rows)
    if (map.epoch <= h.epoch && has === had) return h
    const came = event.type === 'move' ? Math.max(0, has - had) : 0
    const next = map.epoch > h.epoch ? begun(h, map) : h
    return {
      ...next,
      counts: { ...h.counts, [after.id]: has },
      moved: next.moved + came,
      betweenOld: next.betweenOld + (previous?.shards.includes(after.id) ? came : 0),
    }
  },
  value,
})

const partsOf = ({ epoch, shards, entries }: ShardMap) => ({ epoch, shards, entries: entries.length })

const begun = ({ counts }: Keys, map: ShardMap): Keys => ({
  ...NONE,
  ...partsOf(map),
  counts,
  total: sum(Object.values(counts)),
})

/** Null before the map has changed. */
const shareOf = (part: number, total: number): number | null =>
  total === 0 ? null : Math.round((1000 * part) / total) / 10

interface Reach {
  /** Those that there were at the start. */
  readonly keys: readonly string[]
  readonly nodes: Readonly<Record<NodeId, { readonly disk: Disk; readonly isUp: boolean }>>
}

/** Keys that no running shard answers for. */
const outOfReach: Metric<Reach, Server> = {
  id: 'keysOutOfReach',
  unit: 'keys',
  start: (nodes) => ({
    keys: nodes.flatMap(({ context }) => held(context.disk)),
    nodes: Object.fromEntries(nodes.map(({ id, context }) => [id, { disk: context.disk, isUp: true }])),
  }),
  step(h, _event, _before, { id, up, context: { disk } }) {
    const isUp = up === 'up'
    const known = h.nodes[id]
    const isSame = known?.disk.rows === disk.rows && known.disk.outgoing === disk.outgoing
    if (isSame && known.isUp === isUp) return h
    return { ...h, nodes: { ...h.nodes, [id]: { disk, isUp } } }
  },
  value({ keys, nodes }) {
    const all = Object.values(nodes)
    const reached = new Set(all.flatMap(({ disk, isUp }) => (isUp ? served(disk) : [])))
    const known = new Set([...keys, ...all.flatMap(({ disk }) => held(disk))])
    return [...known].filter((key) => !reached.has(key)).length
  },
}

/** Chord 2001, §6.2: the load of a shard where keys are many. Of the newest map, if that is a ring; by nearest rank. */
const partOfRing = (id: string, title: string, percentile: number): Metric<ShardMap | null, Server> => ({
  id,
  title,
  unit: '×',
  start: ([first]) => first?.context.disk.map ?? null,
  step: (h, _event, _before, { context: { disk } }) => (disk.map.epoch > (h?.epoch ?? 0) ? disk.map : h),
  value(map) {
    const parts = map?.placement === 'ring' ? partsOfRing(map.entries) : []
    const part = parts[Math.ceil((percentile * parts.length) / 100) - 1]
    return part === undefined ? null : Math.round(1000 * part * parts.length) / 1000
  },
})

export const measures = [
  measured('movedShare', 'Keys moved, %', '%', ({ moved, total }) => shareOf(moved, total)),
  measured('betweenOldShare', 'Keys moved between old shards, %', '%', ({ betweenOld, total }) =>
    shareOf(betweenOld, total),
  ),
  measured('mapEntries', 'Entries in the map of shards', 'entries', ({ entries }) => entries),
  measured('maxOverMean', 'Keys on the fullest shard, by the mean', '×', ({ shards, counts }) => {
    const parts = shards.map((shard) => counts[shard] ?? 0)
    const total = sum(parts)
    return total === 0 ? null : Math.round((100 * Math.max(...parts) * parts.length) / total) / 100
  }),
  outOfReach,
  partOfRing('ringPartP1', 'A shard’s part of the ring, by the mean: 1st percentile', 1),
  partOfRing('ringPartP99', 'A shard’s part of the ring, by the mean: 99th percentile', 99),
]
