import { createCollectionRowVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ProtocolVisual, CollectionItemStatus } from '../../../core/engine/protocol-visuals.ts'
import type { ProtocolOverlayInput } from '../../../core/engine/world-snapshot-types.ts'
import { buildShardRingDiagram, type ShardRingArc, type ShardKeyMoveKind } from './ring-diagram.ts'
import type { ShardMap } from './placement/shard-map.ts'

/** Shows the shard map as a ring, before and after the last change, and counts the keys that move. */
export function overlay({ servers, nameOf }: ProtocolOverlayInput): readonly ProtocolVisual[] {
  const diagram = buildShardRingDiagram(servers)
  if (!diagram) return []
  const { map, previous, before, after, keys } = diagram
  const ring = (key: string, name: string, arcs: readonly ShardRingArc[], showsMoves = false): ProtocolVisual => ({
    is: 'place',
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
  const countKeys = (move: ShardKeyMoveKind) => keys.filter((key) => key.move === move).length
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
    createCollectionRowVisual('parts', 'Keys', counts),
  ]
}

const itemStates: Readonly<Record<ShardKeyMoveKind, CollectionItemStatus>> = {
  stays: 'sure',
  needed: 'open',
  needless: 'plain',
}

const formatCount = (count: number): string => String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',')

function describeNeededMoves(map: ShardMap, previous: ShardMap, nameOf: ProtocolOverlayInput['nameOf']): string {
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
