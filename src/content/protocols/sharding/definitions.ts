import { inputLimits } from '../../../core/engine/input-limits.ts'
import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { ClientRequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import { createShardMap, getShardForKey } from './placement/shard-map.ts'
import type { ShardMap } from './placement/shard-map.ts'
import { shardingSchemeIds } from './placement/scheme-types.ts'
import { groupRowsByShard, createInitialShardRows } from './rows.ts'
import type { ShardRows } from './rows.ts'

/** The controller's announcement of a new map. Includes the previous map, which a joining shard has never seen. */
interface MapChange {
  readonly type: 'map'
  readonly map: ShardMap
  readonly previous: ShardMap
}

interface MoveKeys {
  readonly type: 'move'
  readonly epoch: number
  readonly rows: ShardRows
}

/** Acknowledges that the moved rows are on disk, so the old owner may delete them. */
interface MoveKeysAck {
  readonly type: 'moved'
  readonly epoch: number
}

/** Reports that a shard has sent and received all the rows of a map change. */
interface MigrationDone {
  readonly type: 'settled'
  readonly epoch: number
}

export type ShardingMessage = MapChange | MoveKeys | MoveKeysAck | MigrationDone

/** The first server is the shard controller, which owns the map. The others are shards, or spares that can join. */

export interface ShardDisk {
  readonly map: ShardMap
  /** The previous map, or `null` in the first epoch. */
  readonly previous: ShardMap | null
  /** The rows that this shard serves. */
  readonly rows: ShardRows
  /** The rows sent to each new owner, kept until it acknowledges them. */
  readonly outgoing: Readonly<Record<NodeId, ShardRows>>
  /** The shards whose rows have not arrived yet. */
  readonly awaited: readonly NodeId[]
  /** Controller only: the shards that have not finished the current migration. */
  readonly unsettled: readonly NodeId[]
}

/** A request for a key that has not migrated here yet. */
export interface RequestAwaitingMigration {
  readonly from: NodeId
  readonly message: ClientRequestMessage
}

export interface ShardServerState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: ShardDisk
  readonly blockedRequests: readonly RequestAwaitingMigration[]
}

export function initShardServer({ self, members, disk: stored, run, config }: NodeBootInfo<Config>): ShardServerState {
  const disk = (stored as ShardDisk | undefined) ?? createInitialDisk(self, getInitialMap(run, members)(config), config)
  return { self, members, disk, blockedRequests: [] }
}

/** Memoized, so that the initial map is built once for all servers. */
const getInitialMap = memoizeWeak(({ seed }: NodeBootInfo['run'], members: readonly NodeId[]) =>
  memoizeWeak((config: Config) =>
    createShardMap(members.slice(1, 1 + config.shards), { ...config, ...(config.drawsTokens && { seed }) }),
  ),
)

function createInitialDisk(self: NodeId, map: ShardMap, config: Config): ShardDisk {
  const rows = groupRowsByShard(createInitialShardRows(config.keys), (key) => getShardForKey(map, key))[self] ?? {}
  return { map, previous: null, rows, outgoing: {}, awaited: [], unsettled: [] }
}

const lab = 'Morris, Kaashoek & Zeldovich, MIT 6.5840, Lab 5: Sharded Key/Value Service'

export const shardingSpec = defineProtocolSpec({
  types: {} as { state: ShardServerState; messages: ShardingMessage },
  timers: ['resend'],
  settings: {
    placement: {
      kind: 'choice',
      default: 'ring',
      choices: shardingSchemeIds,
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
    joins: '{shard} joins, so {node} makes a map for {shards} shards ({placement}) and tells them all.',
    leaves:
      '{shard} is to leave, so {node} makes a map for the {shards} shards that stay ({placement}) and tells all {was}.',
    remaps: 'The operator asks for it, so {node} lays out the {shards} shards anew ({placement}).',
    refuses:
      '{node} does not carry out {op} of {shard}: a change is under way, or the map would not change, or no shard would be left.',
    settled: 'All have what is theirs, so {node} closes the change: map {epoch} is carried out on {shards} shards.',

    adopts:
      'Map {epoch} has come: of {had} keys {node} keeps {kept}, and the other {leaving} now belong to other shards.',
    awaitsPart: 'Map {epoch} has come to {node}, which has no keys yet: its part is to come from the others.',
    takes: '{count} of the keys of {from} are now those of {node}, which has {has}.',
    trades: '{count} keys move from {from} to {node}, which has {has} now, though both were shards before.',
    waitsForKey: '{key} is to come to {node} from {owner} and is not here yet, so {client} waits.',

    clientFollows: 'The key is not on {server}, so {node} asks {leader}.',
    clientTurnedAway: '{server} cannot say where the key is, so the {op} of {node} was not done: it failed.',
  },
})

export type Config = ProtocolConfigOf<typeof shardingSpec>
type Event = ProtocolEventOf<typeof shardingSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<ShardServerState>
