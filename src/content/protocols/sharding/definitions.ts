import { inputLimits } from '../../../core/engine/input-limits.ts'
import type { BootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { RequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { firstMap, ownerOf } from './placement/map.ts'
import type { ShardMap } from './placement/map.ts'
import { placements } from './placement/scheme.ts'
import { byOwner, rowsAtStart } from './rows.ts'
import type { Rows } from './rows.ts'

// ---------------------------------------------------------------- what servers say

/** The keeper of the map tells a shard of a change. With the map before it: one that just joins never had it. */
interface MapChange {
  readonly type: 'map'
  readonly map: ShardMap
  readonly previous: ShardMap
}

/** All that a shard had of what now belongs to another. */
interface Move {
  readonly type: 'move'
  readonly epoch: number
  readonly rows: Rows
}

/** What came is on disk: it need not be kept any longer where it came from. */
interface Moved {
  readonly type: 'moved'
  readonly epoch: number
}

/** A shard has given all that it had to give, and has got all that it was to get. */
interface Settled {
  readonly type: 'settled'
  readonly epoch: number
}

export type ShardingMessage = MapChange | Move | Moved | Settled

// ---------------------------------------------------------------- what a server knows

/** The first of the servers keeps the map, the others are shards: those in the map hold keys, the others wait to join. */

export interface Disk {
  readonly map: ShardMap
  /** The map before this one; null for the first. */
  readonly previous: ShardMap | null
  /** A shard’s: what it holds, what it keeps for others until they have it, and from whom it has yet to get its part. */
  readonly rows: Rows
  readonly outgoing: Readonly<Record<NodeId, Rows>>
  readonly awaited: readonly NodeId[]
  /** The keeper’s: the shards that have not carried out the last change. */
  readonly unsettled: readonly NodeId[]
}

/** A request for a key that has not arrived. */
export interface Waiting {
  readonly from: NodeId
  readonly message: RequestMessage
}

export interface Server {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  readonly waiting: readonly Waiting[]
}

export function boot({ self, members, disk: left, run, config }: BootInfo<Config>): Server {
  const disk = (left as Disk | undefined) ?? diskAtStart(self, firstMaps(run, members)(config), config)
  return { self, members, disk, waiting: [] }
}

/** All servers begin with the same map, which is laid out once. */
const firstMaps = memoizeWeak(({ seed }: BootInfo['run'], members: readonly NodeId[]) =>
  memoizeWeak((config: Config) =>
    firstMap(members.slice(1, 1 + config.shards), { ...config, ...(config.drawsTokens && { seed }) }),
  ),
)

function diskAtStart(self: NodeId, map: ShardMap, config: Config): Disk {
  const rows = byOwner(rowsAtStart(config.keys), (key) => ownerOf(map, key))[self] ?? {}
  return { map, previous: null, rows, outgoing: {}, awaited: [], unsettled: [] }
}

// ---------------------------------------------------------------- what can be set, and what is told

const lab = 'Morris, Kaashoek & Zeldovich, MIT 6.5840, Lab 5: Sharded Key/Value Service'

export const sharding = protocolSpec({
  types: {} as { state: Server; messages: ShardingMessage },
  timers: ['resend'],
  settings: {
    placement: {
      kind: 'choice',
      default: 'ring',
      choices: placements,
      label: 'Keys are placed by',
      costs: 'Modulo needs no map and moves most keys when the number of shards changes; the others need a map.',
    },
    tokens: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 1000,
      step: 1,
      label: 'Tokens of each shard on the ring',
      costs: 'Fewer: the shards have uneven parts. More: a larger map that everybody keeps.',
    },
    drawsTokens: {
      kind: 'flag',
      default: false,
      label: 'Tokens are drawn at random when the run begins',
      costs: 'On: each seed has a ring of its own. Off: tokens follow from the names of the shards.',
    },
    shards: {
      kind: 'number',
      default: 3,
      min: 1,
      max: inputLimits.headlessNodes - 1,
      step: 1,
      label: 'Shards at the start',
      costs: 'The servers left over hold nothing until they join.',
    },
    keys: {
      kind: 'number',
      default: 12,
      min: 0,
      max: 2000,
      step: 1,
      label: 'Keys at the start (k1, k2, …), nothing written to them',
    },
    resendMs: {
      kind: 'number',
      default: 200,
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'What was not confirmed is sent again every',
      costs: 'Shorter: keys that were only on their way are sent twice. Longer: lost keys arrive later.',
    },
  },
  safety: {
    'owner-answers': {
      title: 'A shard answers only for keys that the map gives it',
      why: 'A client that asks the old owner reads nothing, and nobody else finds what it writes there.',
      source: `${lab} (ErrWrongGroup)`,
    },
    'data-first': {
      title: 'A new owner answers only once the key has arrived',
      why: 'Until then it would say that nothing was ever written; and what it takes is overwritten by what arrives.',
      source: `${lab} (install the shard, then serve it)`,
    },
    'keep-until-moved': {
      title: 'Keys stay on the old disk until the new one has them',
      why: 'If a message is lost, all the keys in it are lost too.',
      source: `${lab} (delete the shard last)`,
    },
  },
  sentences: {
    // The keeper of the map
    joins: '{shard} joins, so {node} makes a map for {shards} shards ({placement}) and tells them all.',
    leaves:
      '{shard} is to leave, so {node} makes a map for the {shards} shards that stay ({placement}) and tells all {was}.',
    remaps: 'The operator asks for it, so {node} lays out the {shards} shards anew ({placement}).',
    refuses:
      '{node} does not carry out {op} of {shard}: a change is under way, or the map would not change, or no shard would be left.',
    settled: 'All have what is theirs, so {node} closes the change: map {epoch} is carried out on {shards} shards.',

    // A shard
    adopts:
      'Map {epoch} has come: of {had} keys {node} keeps {kept}, and the other {leaving} now belong to other shards.',
    awaitsPart: 'Map {epoch} has come to {node}, which has no keys yet: its part is to come from the others.',
    takes: '{count} of the keys of {from} are now those of {node}, which has {has}.',
    trades: '{count} keys move from {from} to {node}, which has {has} now, though both were shards before.',
    waitsForKey: '{key} is to come to {node} from {owner} and is not here yet, so {client} waits.',

    // A client
    clientFollows: 'The key is not on {server}, so {node} asks {leader}.',
    clientTurnedAway: '{server} cannot say where the key is, so the {op} of {node} was not done: it failed.',
  },
})

export type Config = ConfigOf<typeof sharding>
type Event = EventOf<typeof sharding>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Server>
