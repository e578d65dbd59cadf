import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { createRowVisual } from '../../../core/engine/protocol/visuals.ts'
import type { ProtocolVisual, CollectionItemStatus } from '../../../core/engine/protocol/visuals.ts'
import type { FigureInput } from '../../../core/engine/world.ts'
import type { Disk, State } from './nodes.ts'
import {
  getKeySpacePosition,
  getRangeOwnerChanges,
  getShardForKey,
  HASH_RING_SIZE,
  type ShardMap,
} from './placement.ts'

/** Shows the shard map as a ring, before and after the last change, and counts the keys that move. */
export function overlay({ servers, nameOf }: FigureInput): readonly ProtocolVisual[] {
  const diagram = buildRingDiagram(servers)
  if (!diagram) return []
  const { map, previous, before, after, keys } = diagram
  const ring = (key: string, name: string, arcs: readonly Arc[], showsMoves = false): ProtocolVisual => ({
    is: 'collection',
    key,
    as: 'ring',
    name,
    items: arcs.map(({ from, to, shard, move }) => ({
      text: nameOf(shard),
      span: [from, to],
      state: showsMoves ? itemStates[move] : 'plain',
    })),
  })
  if (!previous) {
    const text = formatCount(keys.length)
    const description = `keys on ${map.shards.length} shards`
    return [{ is: 'figure', key: 'keys', text, description }, ring('now', describePlacement(map), after)]
  }
  const countKeys = (move: MoveKind) => keys.filter((key) => key.move === move).length
  const inFlight = keys.filter(({ isInFlight }) => isInFlight).length
  const categories: readonly (readonly [number, string, CollectionItemStatus])[] = [
    [countKeys('stays'), 'stay(s)', itemStates.stays],
    [countKeys('needed'), describeNeededMoves(map, previous, nameOf), itemStates.needed],
    [countKeys('needless'), 'move(s) between old shards', itemStates.needless],
    [inFlight, 'still in flight', 'plain'],
  ]
  const counts = categories
    .filter(([count]) => count > 0)
    .map(([count, text, state]) => ({ text: `${count} ${text.replace('(s)', count === 1 ? 's' : '')}`, state }))
  const moved = countKeys('needed') + countKeys('needless')
  return [
    {
      is: 'figure',
      key: 'keys',
      text: formatCount(moved),
      description: `of ${formatCount(keys.length)} keys ${moved === 1 ? 'has' : 'have'} ${inFlight > 0 ? 'to move' : 'moved'}`,
    },
    ring('now', `outer: ${describePlacement(map)}`, after, true),
    ring('before', `inner: ${describePlacement(previous)}`, before),
    createRowVisual('parts', 'Keys', counts),
  ]
}

const itemStates: Readonly<Record<MoveKind, CollectionItemStatus>> = {
  stays: 'confirmed',
  needed: 'open',
  needless: 'plain',
}

const formatCount = (count: number): string => String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',')

function describeNeededMoves(map: ShardMap, previous: ShardMap, nameOf: FigureInput['nameOf']): string {
  const formatNames = (ids: readonly string[]) => ids.map(nameOf).join(', ')
  const joined = map.shards.filter((shard) => !previous.shards.includes(shard))
  const left = previous.shards.filter((shard) => !map.shards.includes(shard))
  if (joined.length > 0) return `move(s) to ${formatNames(joined)}`
  return left.length > 0 ? `leave(s) ${formatNames(left)}` : 'move(s) to a new shard'
}

function describePlacement({ placement, shards, entries }: ShardMap): string {
  if (placement === 'modulo') return `hash mod ${shards.length}`
  const noun = { ring: 'token', ranges: 'range', directory: 'slot' }[placement]
  return `${entries.length} ${noun}${entries.length === 1 ? '' : 's'}`
}

/**
 * The current and previous shard maps as two rings. Keys move where the rings have different shards. Positions are
 * fractions of a full turn from the top, from 0 to 1.
 */
export interface RingDiagram {
  readonly map: ShardMap
  /** The shard map before the last change, or `null` if there is none or it used another placement scheme. */
  readonly previous: ShardMap | null
  readonly before: readonly Arc[]
  readonly after: readonly Arc[]
  readonly keys: readonly { readonly move: MoveKind; readonly isInFlight: boolean }[]
}

/** Why a key moves: `needed` if its old shard leaves or its new shard joins, `needless` if neither does. */
export type MoveKind = 'stays' | 'needed' | 'needless'

export interface Arc {
  readonly from: number
  readonly to: number
  readonly shard: NodeId
  readonly move: MoveKind
}

export function buildRingDiagram(servers: readonly NodeState[]): RingDiagram | undefined {
  const shards = servers.map(({ id, context }) => ({ id, disk: (context as State).disk }))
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
function locateKeys(shards: readonly { readonly id: NodeId; readonly disk: Disk }[]) {
  const locations = new Map<string, NodeId | undefined>()
  for (const { disk } of shards) {
    for (const rows of Object.values(disk.outgoing)) for (const key of Object.keys(rows)) locations.set(key, undefined)
  }
  for (const { id, disk } of shards) for (const key of Object.keys(disk.rows)) locations.set(key, id)
  return locations
}

const classifyMovement = (before: ShardMap, map: ShardMap, from: NodeId, to: NodeId): MoveKind => {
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

interface OwnedArc extends Arc {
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

function mergeArcs(arcs: readonly Arc[]): readonly Arc[] {
  const merged: Arc[] = []
  for (const { from, to, shard, move } of arcs) {
    const last = merged.at(-1)
    if (last?.shard === shard && last.move === move) merged[merged.length - 1] = { ...last, to }
    else merged.push({ from, to, shard, move })
  }
  return merged
}
