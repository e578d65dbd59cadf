import type { Visual, ItemState } from '../../../core/engine/visuals.ts'
import type { OverlayInput } from '../../../core/engine/world.ts'
import { circleOf } from './circle.ts'
import type { Arc, Move } from './circle.ts'
import type { ShardMap } from './placement/map.ts'

/** Who has which part of the keys, before the last change and now, and what has to move for it. */
export function overlay({ servers, nameOf }: OverlayInput): readonly Visual[] {
  const circle = circleOf(servers)
  if (!circle) return []
  const { map, previous, before, now, keys } = circle
  const ring = (key: string, name: string, arcs: readonly Arc[], isCompared: boolean): Visual => ({
    is: 'place',
    key,
    as: 'ring',
    name,
    items: arcs.map(({ from, to, shard, move }) => ({
      text: nameOf(shard),
      span: [from, to],
      state: isCompared ? states[move] : 'plain',
    })),
  })
  const rings = previous
    ? [ring('now', `outside: ${rule(map)}`, now, true), ring('before', `inside: ${rule(previous)}`, before, false)]
    : [ring('now', rule(map), now, false)]
  if (!previous) {
    const says = `keys on ${map.shards.length} shards`
    return [{ is: 'figure', key: 'keys', text: count(keys.length), description: says }, ...rings]
  }
  const countOf = (move: Move) => keys.filter((key) => key.move === move).length
  const onTheirWay = keys.filter(({ isOnItsWay }) => isOnItsWay).length
  const parts: readonly (readonly [number, string, ItemState])[] = [
    [countOf('stays'), 'stay', states.stays],
    [countOf('needed'), whereTo(map, previous, nameOf), states.needed],
    [countOf('idle'), 'hop between old shards', states.idle],
    [onTheirWay, 'still on their way', 'plain'],
  ]
  return [
    {
      is: 'figure',
      key: 'keys',
      text: count(countOf('needed') + countOf('idle')),
      description: `of ${count(keys.length)} keys ${onTheirWay > 0 ? 'have to move' : 'have moved'}`,
    },
    ...rings,
    {
      is: 'place',
      key: 'parts',
      as: 'row',
      name: 'Keys',
      items: parts
        .filter(([number]) => number > 0)
        .map(([number, what, state]) => ({ text: `${number} ${what}`, state })),
    },
  ]
}

const states: Readonly<Record<Move, ItemState>> = { stays: 'sure', needed: 'open', idle: 'plain' }

/** 1,000. */
const count = (number: number): string => String(number).replaceAll(/\B(?=(\d{3})+$)/g, ',')

function whereTo(map: ShardMap, previous: ShardMap, nameOf: OverlayInput['nameOf']): string {
  const named = (ids: readonly string[]) => ids.map(nameOf).join(', ')
  const joined = map.shards.filter((shard) => !previous.shards.includes(shard))
  const left = previous.shards.filter((shard) => !map.shards.includes(shard))
  if (joined.length > 0) return `go to ${named(joined)}`
  return left.length > 0 ? `leave ${named(left)}` : 'go to a new shard'
}

function rule({ placement, shards, entries }: ShardMap): string {
  if (placement === 'modulo') return `hash mod ${shards.length}`
  const one = { ring: 'token', ranges: 'range', directory: 'slot' }[placement]
  return `${entries.length} ${one}${entries.length === 1 ? '' : 's'}`
}
