import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { ShardEventOf, ShardServerState } from './definitions.ts'
import { formatRingAngle } from './placement/consistent-hashing.ts'
import { getKeySpacePosition, getShardForKey, getShardRangeAtPosition } from './placement/shard-map.ts'
import { countShardRows, type ShardRows } from './rows.ts'

/** The ring follows Karger et al. 1997, and the migration follows Lab 5 of MIT 6.5840. */
const text = `
# Requests
on a request for a key                       @ on:request send:redirect | on:request send:response | note:waitsForKey
  owner := the shard with the first token clockwise from hash(key)   @ eval:owner only:placement=ring
  owner := shards[hash(key) mod N]           @ eval:owner only:placement=modulo
  owner := the shard whose range has key     @ eval:owner only:placement=ranges
  owner := directory[hash(key) mod 64]       @ eval:owner only:placement=directory
  as controller, redirect to the owner       @ do:redirectToOwningShard
  if not the owner, redirect to it           @ do:serveShardRequest eval:isNotOwner rule:owner-answers
  if the key has not arrived yet, wait       @ do:serveShardRequest !send:redirect !send:response eval:awaitedKey rule:data-first
  read or write the key, respond             @ send:response

# Adding or removing a shard
controller: on join, leave or rebuild        @ on:op in:keeper.idle | on:op in:keeper.changing
  reject it if invalid or while migrating    @ note:refuses eval:refusal
  add or remove the shard’s tokens           @ note:joins | note:leaves eval:newMap only:placement=ring
  compute a map for the new shards           @ note:joins | note:leaves eval:newMap only:!placement=ring
  or rebuild the map for the same shards     @ note:remaps
  send the map to old and new shards         @ send:map
shard: on a newer map                        @ do:adoptShardMap eval:newerMap
  send away the keys it no longer owns       @ send:move eval:leavingKeys
    keep a copy until the ack                @ rule:keep-until-moved
  expect keys from their old owners          @ eval:awaited
shard: on keys from an old owner             @ do:installMigratedRows
  store them, send an ack                    @ eval:receivedKeys
  serve the requests that waited             @ send:response
shard: on an ack, delete the copy            @ do:deleteMovedRows
shard: when all transfers are over           @ do:finishShardMigration
  send done to the controller
controller: on done                          @ do:recordMigrationDone | do:finishShardMapChange
  if all shards are done, end the change     @ eval:allDone

## Retransmission and restarts
controller: resend the map until done        @ do:resendShardMap eval:unsettled
shard: periodically, while migrating         @ do:resendMigratingRows routine
  resend the keys that have no ack yet       @ send:move eval:unacknowledged
shard: on duplicate keys, repeat the ack     @ do:resendRowTransferAck
shard: on a duplicate map, repeat done       @ do:resendMigrationDone
on start, load the map and keys from disk    @ on:start routine
`

type Step<Type extends 'op' | 'map' | 'move' | 'request' | 'settled' = 'op'> = PseudocodeHandledEvent<
  ShardServerState,
  ShardEventOf<Type>
>

function formatKeys(rows: ShardRows): string {
  const count = countShardRows(rows)
  return count === 0 || count > 4 ? `${count} keys` : Object.keys(rows).join(', ')
}

const evaluators = {
  owner({
    before: {
      disk: { map },
    },
    event,
  }: Step<'request'>) {
    const { key = '' } = event.message
    const [point, owner] = [getKeySpacePosition(map, key), getShardForKey(map, key)]
    if (owner === undefined) return 'the map has no shards'
    const { until = 0 } = getShardRangeAtPosition(map, point) ?? {}
    // The map keeps its scheme until it is rebuilt, even if the setting has changed.
    if (map.placement !== event.config.placement) return `map ${map.epoch} still uses the old scheme: ${owner}`
    return {
      ring: `hash(${key}) = ${formatRingAngle(point)}; next token: ${owner} at ${formatRingAngle(until)}`,
      modulo: `hash(${key}) mod ${map.shards.length} = ${point % map.shards.length}: ${owner}`,
      ranges: `${key} is in the range of ${owner}`,
      directory: `slot ${point}: ${owner}`,
    }[map.placement]
  },
  isNotOwner: ({ node, before: { disk }, event, has }: Step<'request'>): PseudocodeLineEvaluation => [
    has('send:redirect'),
    `the owner in map ${disk.map.epoch} is ${getShardForKey(disk.map, event.message.key ?? '')}; this is ${node}`,
  ],
  awaitedKey: ({ before: { disk }, event: { message } }: Step<'request'>) =>
    `${message.key ?? 'the key'} must come from ${getShardForKey(disk.previous ?? disk.map, message.key ?? '')}`,
  refusal: ({ before: { disk }, has }: Step) =>
    has('in:keeper.changing')
      ? `the migration to map ${disk.map.epoch} is not over`
      : `the shards are ${disk.map.shards.join(', ')}`,
  newMap: ({ before, after: { disk } }: Step) =>
    `map ${disk.map.epoch}: from ${before.disk.map.shards.length} to ${disk.map.shards.length} shards`,
  newerMap: ({ before, after }: Step<'map'>) => `map ${after.disk.map.epoch} replaces map ${before.disk.map.epoch}`,
  leavingKeys: ({ effects }: Step<'map'>) =>
    effects
      .flatMap((effect) => {
        if (effect.type !== 'send' || effect.params.message.type !== 'move') return []
        return `${formatKeys((effect.params.message as ShardEventOf<'move'>['message']).rows)} to ${effect.params.to}`
      })
      .join('; '),
  awaited: ({ after }: Step<'map'>) => after.disk.awaited.join(', ') || false,
  receivedKeys: ({ event }: Step<'move'>) => `${formatKeys(event.message.rows)} from ${event.from}`,
  allDone: ({
    after: {
      disk: { unsettled },
    },
  }: Step<'settled'>): PseudocodeLineEvaluation =>
    unsettled.length === 0 ? [true, 'no shard is pending'] : [false, `pending: ${unsettled.join(', ')}`],
  unsettled: ({ after }: Step) => `pending: ${after.disk.unsettled.join(', ')}`,
  unacknowledged: ({ after }: Step) => `to ${Object.keys(after.disk.outgoing).join(', ')}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; keys are not replicated, so a crashed shard’s keys are unavailable',
  }),
  text,
  evaluators,
}
