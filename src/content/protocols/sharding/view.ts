import type { ReplicaEntry, CopyState, MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { ownerOf } from './placement/map.ts'
import type { ShardMap } from './placement/map.ts'
import { countOf } from './rows.ts'
import type { Row } from './rows.ts'
import { isKeeper } from './rules.ts'
import type { Disk, Server, ShardingMessage } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ leaf, context: server }: NodeState<Server>): View {
  const { map, rows, unsettled } = server.disk
  const keeper = { kind: 'leader', epoch: map.epoch, label: `MAP ${map.epoch}: ${shards(map)}` } as const
  switch (leaf.path) {
    case 'keeper.idle':
      return keeper
    case 'keeper.changing':
      return { ...keeper, badge: `${unsettled.length} to go` }
    case 'shard.moving':
      return { kind: 'candidate', label: keysText(countOf(rows)), badge: 'moving' }
    case 'shard.settled':
      return map.shards.includes(server.self)
        ? { kind: 'follower', label: keysText(countOf(rows)) }
        : { kind: 'other', label: 'no shard' }
    default:
      return { kind: 'other', label: leaf.path }
  }
}

const keysText = (count: number): string => `${count} ${count === 1 ? 'key' : 'keys'}`
const shards = ({ shards: { length } }: ShardMap): string => `${length} ${length === 1 ? 'shard' : 'shards'}`

/** As many as can be followed by eye. */
const SHOWN = 12
/** As the keys are called that are there at the start. */
const NUMBERED = /^k\d+$/

/** The first keys, and those that clients have named; and where all were before the last change, by the map before it. */
export const marks = ({ context: server }: NodeState<Server>): readonly Visual[] => [
  createRow('keys', 'Keys', firstKeys(server.disk)),
  createRow('origins', 'Keys, by where they were', isKeeper(server) ? [] : originsOf(server)),
]

function firstKeys({ rows, outgoing }: Disk): readonly Item[] {
  const parts = [rows, ...Object.values(outgoing)]
  const numbered = Array.from({ length: SHOWN }, (_, i) => [i + 1, `k${i + 1}`] as const)
  const named = [...new Set(parts.flatMap((part) => Object.keys(part).filter((key) => !NUMBERED.test(key))))]
  const all = [...numbered, ...named.slice(0, SHOWN).map((key) => [key, key] as const)]
  return all.flatMap(([at, key]): readonly Item[] => {
    const row = parts.find((part) => part[key])?.[key]
    return row ? [thing(at, key, row, rows[key] !== undefined)] : []
  })
}

const thing = (at: number | string, key: string, { value, op }: Row, isHome: boolean): Item => ({
  at,
  text: key,
  state: isHome ? 'plain' : 'open',
  description: `${key}${value === null ? '' : ` = ${String(value)}`}: ${
    isHome ? 'at home here.' : 'kept until its new shard has it.'
  }`,
  ...(op !== undefined && { op }),
})

function originsOf({ self, disk: { previous, rows } }: Server): readonly Item[] {
  const counts: Record<string, number> = {}
  for (const key of Object.keys(rows)) {
    const from = (previous && ownerOf(previous, key)) ?? self
    counts[from] = (counts[from] ?? 0) + 1
  }
  return Object.entries(counts).map(([at, count]) => ({
    at,
    text: String(count),
    description:
      at === self ? `${keysText(count)} stayed on ${self}.` : `${keysText(count)} came to ${self} from ${at}.`,
  }))
}

/** What was written: at home, or kept for another shard until that has it. */
export const replica = ({ context }: NodeState<Server>): readonly ReplicaEntry[] => {
  const { rows, outgoing } = context.disk
  const leaving = Object.values(outgoing).flatMap((part) => Object.entries(part))
  return [
    ...Object.entries(rows).flatMap((entry) => copyOf(entry, 'committed')),
    ...leaving.filter(([key]) => !rows[key]).flatMap((entry) => copyOf(entry, 'stored')),
  ]
}

const copyOf = ([key, { value, op }]: readonly [string, Row], fate: CopyState): readonly ReplicaEntry[] =>
  op === undefined ? [] : [{ key, value, op, state: fate }]

// ---------------------------------------------------------------- messages

export function label(sent: ShardingMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'map':
      return { text: `map ${sent.map.epoch}`, routine: false }
    case 'move':
      return {
        text: keysText(countOf(sent.rows)),
        routine: false,
        carries: Object.values(sent.rows).flatMap(({ op }) => op ?? []),
      }
    case 'moved':
      return { text: 'got them', routine: true }
    case 'settled':
      return { text: 'done', routine: true }
    default:
      return undefined
  }
}
