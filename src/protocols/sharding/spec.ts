import {
  countWithNoun,
  defineSpec,
  message,
  untrustedInputLimits,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type NoteNameOf,
  type Value,
} from '#kit'
import { schemeIds, type ShardMap } from './placement.ts'

/** A shard's record for one key. It migrates as a unit. */
export interface Row {
  readonly value: Value
  readonly op?: string
  /** The number of each client session's last write to this key. Lets a new owner detect duplicates too. */
  readonly seen: Readonly<Record<string, number>>
}

export type Rows = Readonly<Record<string, Row>>

export const countRows = (rows: Rows): number => Object.keys(rows).length

const source = 'Morris, Kaashoek & Zeldovich, MIT 6.5840, Lab 5: Sharded Key/Value Service'

export const spec = defineSpec({
  messages: {
    /** Announces a new shard map, along with the previous one for joining shards. */
    map: message<{ map: ShardMap; previous: ShardMap }>('shard map', ({ map }) => `map ${map.epoch}`),
    move: message<{ epoch: number; rows: Rows }>('key transfer', ({ rows }) => ({
      text: countWithNoun(countRows(rows), 'key'),
      routine: false,
      carries: Object.values(rows).flatMap(({ op }) => op ?? []),
    })),
    /** Acknowledges that the moved rows are on disk, so the old owner may delete them. */
    moved: message<{ epoch: number }>('transfer ack', () => ({ text: 'ack', routine: true })),
    /** Reports that a shard has sent and received all the rows that move under a new shard map. */
    settled: message<{ epoch: number }>('migration done', () => ({ text: 'done', routine: true })),
  },
  timers: ['resend'],
  settings: {
    placement: {
      kind: 'choice',
      default: 'ring',
      choices: schemeIds,
      choiceLabels: { modulo: 'modulo hashing', ring: 'consistent hashing', ranges: 'range-based' },
      label: 'Sharding scheme',
      help: 'Modulo hashing needs no shard map, but it moves most keys when the number of shards changes. The other schemes need a map.',
    },
    tokens: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 1000,
      step: 1,
      label: 'Tokens (virtual nodes) per shard',
      help: 'With fewer tokens, the shards get uneven shares of the hash ring. With more tokens, every node must store a larger token-to-shard table.',
    },
    drawsTokens: {
      kind: 'flag',
      default: false,
      isReadAtStart: true,
      label: 'Random token positions',
      help: 'If this is on, each random seed gives a different ring. If it is off, the tokens are derived from the shard names.',
    },
    shards: {
      kind: 'number',
      default: 3,
      min: 1,
      max: untrustedInputLimits.headlessNodes - 1,
      step: 1,
      isReadAtStart: true,
      label: 'Initial number of shards',
      help: 'The remaining servers store no keys until they join.',
    },
    keys: {
      kind: 'number',
      default: 12,
      min: 0,
      max: 2000,
      step: 1,
      isReadAtStart: true,
      label: 'Initial number of keys (k1, k2, …, all empty)',
    },
    resendMs: {
      kind: 'number',
      default: 200,
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'Retransmission interval',
      help: 'With a shorter interval, data that is still in transit may be sent twice. With a longer interval, lost data takes longer to be resent.',
    },
  },
  safety: {
    'owner-answers': {
      title: 'A shard serves only the keys that it owns',
      why: 'A client that contacts a key’s old owner finds the key empty, and its writes are invisible to clients that use the new owner.',
      source: `${source} (ErrWrongGroup)`,
    },
    'data-first': {
      title: 'A new owner serves a key only after receiving its data',
      why: 'The new owner would report that the key has no value, and the migrated data would later overwrite any writes that it had accepted.',
      source: `${source} (install the shard, then serve it)`,
    },
    'keep-until-moved': {
      title: 'The old owner keeps a key until the new owner acknowledges it',
      why: 'If a migration message is lost, all the keys that it carries are lost too.',
      source: `${source} (delete the shard last)`,
    },
  },
  sentences: {
    joins: '{shard} joins, so {node} creates a map for {shards} shards ({placement}) and sends it to all of them.',
    leaves:
      '{shard} is leaving, so {node} creates a map for the remaining {shards} shards ({placement}) and sends it to all {was} current shards.',
    remaps: 'At the operator’s request, {node} rebuilds the map for {shards} shards ({placement}).',
    refuses:
      '{node} rejects the {op} request for {shard}. Either a migration is in progress, the map would not change, or no shard would be left.',
    settled:
      'Every shard has received its keys, so {node} completes the migration to shard map version {epoch} ({shards} shards).',

    adopts:
      '{node} receives shard map version {epoch}. It keeps {kept} of its keys ({had} in total) and must hand over {leaving}.',
    awaitsPart:
      '{node} receives shard map version {epoch}. It has no keys yet and waits for the other shards to send its share.',
    takes: '{node} receives {count} of {from}’s keys and now has {has}.',
    trades: '{node} receives {count} of {from}’s keys and now has {has}. These keys moved between two existing shards.',
    waitsForKey: '{node} has not received {key} from {owner} yet, so {client}’s request must wait.',

    clientFollows: '{server} does not own the key, so {node} retries with {leader}.',
    clientTurnedAway: '{server} does not know which shard owns the key, so {node}’s {op} fails.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
