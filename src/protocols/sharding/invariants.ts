import { sum, type ClientRequestMessage, type Invariant, type InvariantViolation, type Metric, type NodeId } from '#kit'
import type { Disk, State } from './nodes.ts'
import { getRingFractions, type ShardMap } from './placement.ts'
import { countRows, type Row } from './spec.ts'

type KeyLocations = Readonly<Record<string, readonly NodeId[]>>
type KeySelector = (disk: Disk, isByzantine?: boolean) => readonly string[]

const getServedKeys: KeySelector = ({ rows }, isByzantine) => (isByzantine ? [] : Object.keys(rows))

/** Returns all keys on a shard's disk: those that it serves and those that it is still handing over. */
const getStoredKeys: KeySelector = ({ rows, outgoing }) => [
  ...new Set([rows, ...Object.values(outgoing)].flatMap((group) => Object.keys(group))),
]

/** Builds an invariant that tracks where each key is, and checks the keys that a step added or removed. */
const keyLocationInvariant = (
  id: string,
  title: string,
  getKeys: KeySelector,
  findViolation: (key: string, holders: readonly NodeId[], changedNode: NodeId) => InvariantViolation | undefined,
): Invariant<KeyLocations, State> => ({
  id,
  title,
  start(nodes) {
    const locations: Record<string, NodeId[]> = {}
    for (const node of nodes) for (const key of getKeys(node.context.disk)) (locations[key] ??= []).push(node.id)
    return locations
  },
  step(state, { type, node }, before, after) {
    const oldDisk = before.context.disk
    const newDisk = after.context.disk
    const isSameDisk = oldDisk.rows === newDisk.rows && oldDisk.outgoing === newDisk.outgoing
    if (isSameDisk && type !== 'byzantine') return { state }

    const newKeys = new Set(getKeys(newDisk, !!after.byzantine))
    const removed = getKeys(oldDisk, !!before.byzantine).filter((key) => !newKeys.has(key))
    const added = [...newKeys].filter((key) => !state[key]?.includes(node))
    const changed = [...removed, ...added]
    if (changed.length === 0) return { state }

    const getHolders = (key: string) => {
      const others = (state[key] ?? []).filter((other) => other !== node)
      return newKeys.has(key) ? [...others, node] : others
    }
    const moved = Object.fromEntries(changed.map((key) => [key, getHolders(key)]))
    const [violation] = changed.flatMap((key) => findViolation(key, moved[key] ?? [], node) ?? [])
    return { state: { ...state, ...moved }, ...(violation && { violation }) }
  },
  isResolved: ({ entries: [key = ''] = [] }, _before, after, state) =>
    findViolation(key, state[key] ?? [], after.id) === undefined,
})

const singleOwner = keyLocationInvariant(
  'one-home',
  'Single ownership: each key is served by at most one shard',
  getServedKeys,
  (key, holders) =>
    holders.length > 1
      ? {
          why: `${holders.join(' and ')} each held their own copy of ${key}.`,
          nodes: holders,
          entries: [key],
          halves: holders.map((node) => ({ node, text: `owned ${key}`, items: [key] })),
        }
      : undefined,
)

const noKeyLost = keyLocationInvariant(
  'no-key-lost',
  'Durability: every key is stored on a disk, even during migration',
  getStoredKeys,
  (key, holders, node) =>
    holders.length === 0
      ? {
          why: `Key ${key} was no longer stored on any disk.`,
          nodes: [],
          entries: [key],
          halves: [{ node, text: `lost key ${key}`, detail: 'the last copy on disk', items: [key] }],
        }
      : undefined,
)

const getBlockedRequests = (node: State) => (node.kind === 'shard' ? node.blockedRequests : undefined)

/**
 * Checks that migrated data never overwrites a newer write. Writes are ordered by the simulation step at which they
 * were accepted, because the row on the new shard is not necessarily the newer one.
 */
const noStaleOverwrite: Invariant<Readonly<Record<string, number>>, State> = {
  id: 'newest-stays',
  title: 'No stale overwrites: migrated data never replaces a newer write',
  start: () => ({}),
  step(state, { type, step, message, from = '' }, before, after) {
    const { rows } = after.context.disk
    if (type === 'request') {
      const isAccepted =
        rows !== before.context.disk.rows || getBlockedRequests(after.context) !== getBlockedRequests(before.context)
      return { state: isAccepted ? { ...state, [(message as ClientRequestMessage).id]: step } : state }
    }
    if (type !== 'move') return { state }
    const stepOf = (row: Row | undefined): number => state[row?.op ?? ''] ?? -1
    const replaced = Object.entries(before.context.disk.rows).find(([key, row]) => stepOf(row) > stepOf(rows[key]))
    if (!replaced) return { state }
    const [key, { value }] = replaced
    const why = `The write ${key} = ${String(value)} on ${after.id} was overwritten by older data migrated from ${from}.`
    const halves = [
      { node: after.id, text: `overwrote ${key} = ${String(value)}`, detail: 'with older data', items: [key] },
    ]
    return { state, violation: { why, nodes: [after.id], entries: [key], halves } }
  },
}

export const invariants = [singleOwner, noKeyLost, noStaleOverwrite]

interface MigrationStats {
  readonly epoch: number
  readonly shards: readonly NodeId[]
  readonly entries: number
  readonly counts: Readonly<Record<NodeId, number>>
  /** The total number of keys when the shard map last changed. */
  readonly total: number
  readonly moved: number
  readonly movedToExisting: number
}

const EMPTY_STATS: MigrationStats = {
  epoch: 0,
  shards: [],
  entries: 0,
  counts: {},
  total: 0,
  moved: 0,
  movedToExisting: 0,
}

const migrationMetric = (
  id: string,
  title: string,
  unit: string,
  value: (state: MigrationStats) => number | null,
): Metric<MigrationStats, State> => ({
  id,
  title,
  unit,
  start(nodes) {
    const counts = Object.fromEntries(nodes.map(({ id: node, context }) => [node, countRows(context.disk.rows)]))
    const [first] = nodes
    return first ? { ...EMPTY_STATS, ...summarizeMap(first.context.disk.map), counts } : EMPTY_STATS
  },
  step(state, event, before, after) {
    if (before.context.disk === after.context.disk) return state
    const { map, previous, rows } = after.context.disk
    const oldCount = state.counts[after.id] ?? 0
    const newCount = rows === before.context.disk.rows ? oldCount : countRows(rows)
    if (map.epoch <= state.epoch && newCount === oldCount) return state
    const received = event.type === 'move' ? Math.max(0, newCount - oldCount) : 0
    const next = map.epoch > state.epoch ? resetStats(state, map) : state
    return {
      ...next,
      counts: { ...state.counts, [after.id]: newCount },
      moved: next.moved + received,
      movedToExisting: next.movedToExisting + (previous?.shards.includes(after.id) ? received : 0),
    }
  },
  value,
})

const summarizeMap = ({ epoch, shards, entries }: ShardMap) => ({ epoch, shards, entries: entries.length })

const resetStats = ({ counts }: MigrationStats, map: ShardMap): MigrationStats => ({
  ...EMPTY_STATS,
  ...summarizeMap(map),
  counts,
  total: sum(Object.values(counts)),
})

/** Returns `count` as a percentage of `total` with one decimal, or `null` if `total` is 0. */
const toPercent = (count: number, total: number): number | null =>
  total === 0 ? null : Math.round((1000 * count) / total) / 10

interface Reachability {
  /** The keys that existed at the start. */
  readonly keys: readonly string[]
  readonly nodes: Readonly<Record<NodeId, { readonly disk: Disk; readonly isUp: boolean }>>
}

const unavailableKeys: Metric<Reachability, State> = {
  id: 'keysOutOfReach',
  unit: 'keys',
  start: (nodes) => ({
    keys: nodes.flatMap(({ context }) => getStoredKeys(context.disk)),
    nodes: Object.fromEntries(nodes.map(({ id, context }) => [id, { disk: context.disk, isUp: true }])),
  }),
  step(state, _event, _before, { id, up, context: { disk } }) {
    const isUp = up === 'up'
    const known = state.nodes[id]
    const isSame = known?.disk.rows === disk.rows && known.disk.outgoing === disk.outgoing
    if (isSame && known.isUp === isUp) return state
    return { ...state, nodes: { ...state.nodes, [id]: { disk, isUp } } }
  },
  value({ keys, nodes }) {
    const all = Object.values(nodes)
    const served = new Set(all.flatMap(({ disk, isUp }) => (isUp ? getServedKeys(disk) : [])))
    const known = new Set([...keys, ...all.flatMap(({ disk }) => getStoredKeys(disk))])
    return [...known].filter((key) => !served.has(key)).length
  },
}

/** Builds a load metric: a percentile of the shards' ring shares, divided by the mean share (Chord 2001, §6.2). */
const ringLoadMetric = (id: string, title: string, percentile: number): Metric<ShardMap | null, State> => ({
  id,
  title,
  unit: '×',
  start: ([first]) => first?.context.disk.map ?? null,
  step: (state, _event, _before, { context: { disk } }) => (disk.map.epoch > (state?.epoch ?? 0) ? disk.map : state),
  value(map) {
    const fractions = map?.placement === 'ring' ? getRingFractions(map.entries) : []
    const fraction = fractions[Math.ceil((percentile * fractions.length) / 100) - 1]
    return fraction === undefined ? null : Math.round(1000 * fraction * fractions.length) / 1000
  },
})

export const metrics = [
  migrationMetric('movedShare', 'Keys moved, %', '%', ({ moved, total }) => toPercent(moved, total)),
  migrationMetric('betweenOldShare', 'Keys moved between existing shards (%)', '%', ({ movedToExisting, total }) =>
    toPercent(movedToExisting, total),
  ),
  migrationMetric('mapEntries', 'Shard map entries', 'entries', ({ entries }) => entries),
  migrationMetric('maxOverMean', 'Load imbalance (keys on the fullest shard ÷ mean)', '×', ({ shards, counts }) => {
    const loads = shards.map((shard) => counts[shard] ?? 0)
    const total = sum(loads)
    return total === 0 ? null : Math.round((100 * Math.max(...loads) * loads.length) / total) / 100
  }),
  unavailableKeys,
  ringLoadMetric('ringPartP1', 'Ring share per shard relative to the mean, 1st percentile', 1),
  ringLoadMetric('ringPartP99', 'Ring share per shard relative to the mean, 99th percentile', 99),
]
