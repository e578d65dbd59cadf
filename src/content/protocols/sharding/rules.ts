import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { getShardMigrationPairs, nextShardMap, getShardForKey } from './placement/shard-map.ts'
import { groupRowsByShard, countShardRows, applyShardRowWrite, type ShardRows } from './rows.ts'
import { shardingSpec } from './definitions.ts'
import type {
  ShardHandlerResult as Result,
  ShardDisk,
  ShardEventOf as EventOf,
  ShardServerState as State,
  BlockedShardRequest,
} from './definitions.ts'

const { note, send, startTimer, stopTimer } = shardingSpec

/** Writes the initial state to disk, so that a restart does not rebuild it from settings that changed since. */
export const persistInitialDisk = ({ disk }: State): Result => ({ patch: { disk: { ...disk } } })

// The controller makes one map change at a time, and resends it until all affected shards have finished.

export const isShardController = ({ self, members }: State): boolean => members[0] === self

const getTargetShard = ({ op }: EventOf<'op'>): NodeId => op.key ?? ''

/** Returns true if a resharding command is valid: only a spare server can join, and the last shard cannot leave. */
export function canChangeShardMap({ members, disk: { map } }: State, event: EventOf<'op'>): boolean {
  const shard = getTargetShard(event)
  switch (event.op.op) {
    case 'join':
      return members.indexOf(shard) > 0 && !map.shards.includes(shard)
    case 'leave':
      return map.shards.includes(shard) && map.shards.length > 1
    default:
      return event.op.op === 'remap'
  }
}

export function changeShardMap({ disk }: State, event: EventOf<'op'>): Result {
  const { map } = disk
  const shard = getTargetShard(event)
  const { shards, name } = applyChange(event.op.op, map.shards, shard)
  const next = nextShardMap(map, shards, event.config)
  const unsettled = [...new Set([...map.shards, ...shards])]
  const changing = { ...disk, map: next, previous: map, unsettled }
  return {
    patch: { disk: changing },
    effects: [
      note(name, { shard, was: map.shards.length, shards: shards.length, placement: next.placement }),
      ...announceMap(changing),
      startTimer('resend', event.config.resendMs),
    ],
  }
}

function applyChange(op: string, shards: readonly NodeId[], shard: NodeId) {
  if (op === 'join') return { shards: [...shards, shard], name: 'joins' } as const
  if (op === 'leave') return { shards: shards.filter((id) => id !== shard), name: 'leaves' } as const
  return { shards, name: 'remaps' } as const
}

const announceMap = ({ map, previous, unsettled }: ShardDisk): readonly EngineEffect[] =>
  previous ? unsettled.map((shard) => send(shard, { type: 'map', map, previous })) : []

export const rejectShardMapChange = (_server: State, event: EventOf<'op'>): Result => ({
  effects: [note('refuses', { op: event.op.op, shard: getTargetShard(event) || 'the cluster' })],
})

export const isAwaitedMigrationReport = ({ disk }: State, { from, message }: EventOf<'settled'>): boolean =>
  message.epoch === disk.map.epoch && disk.unsettled.includes(from)

export const isLastMigrationReport = (server: State, event: EventOf<'settled'>): boolean =>
  isAwaitedMigrationReport(server, event) && server.disk.unsettled.length === 1

export const recordMigrationDone = ({ disk }: State, { from }: EventOf<'settled'>): Result => ({
  patch: { disk: { ...disk, unsettled: disk.unsettled.filter((shard) => shard !== from) } },
})

export function finishShardMapChange({ disk }: State): Result {
  const { epoch, shards } = disk.map
  return {
    patch: { disk: { ...disk, unsettled: [] } },
    effects: [stopTimer('resend'), note('settled', { epoch, shards: shards.length })],
  }
}

export const isShardMapChangePending = (server: State): boolean =>
  isShardController(server) && server.disk.unsettled.length > 0

export const resendShardMap = ({ disk }: State, { config }: EventOf<'resendTimeout' | 'start'>): Result => ({
  effects: [...announceMap(disk), startTimer('resend', config.resendMs)],
})

export function redirectToOwningShard({ disk }: State, { from, message }: EventOf<'request'>): Result {
  const owner = getShardForKey(disk.map, message.key ?? '')
  return { effects: [send(from, { type: 'redirect', id: message.id, ...(owner !== undefined && { leader: owner }) })] }
}

// On a map change, a shard sends away the rows that it no longer owns and waits for those that it now owns.

export const isNewerShardMap = ({ disk }: State, { message }: EventOf<'map'>): boolean =>
  message.map.epoch > disk.map.epoch

export function adoptShardMap({ self, disk }: State, { message, config }: EventOf<'map'>): Result {
  const { map, previous } = message
  const routes = getShardMigrationPairs(previous, map)
  const { [self]: rows = {}, ...others } = groupRowsByShard(disk.rows, (key) => getShardForKey(map, key))
  const receivers = routes.filter(({ from }) => from === self).map(({ to }) => to)
  const outgoing = { ...Object.fromEntries(receivers.map((to): [NodeId, ShardRows] => [to, {}])), ...others }
  const retained = config.rules['keep-until-moved'] ? outgoing : {}
  const awaited = routes.filter(({ to }) => to === self).map(({ from }) => from)
  const [epoch, had, kept] = [map.epoch, countShardRows(disk.rows), countShardRows(rows)]
  return {
    patch: { disk: { ...disk, map, previous, rows, outgoing: retained, awaited } },
    effects: [
      had === 0 ? note('awaitsPart', { epoch }) : note('adopts', { epoch, had, leaving: had - kept, kept }),
      ...sendRows({ map, outgoing }),
      startTimer('resend', config.resendMs),
    ],
  }
}

const MOVE_BYTES = 200
const ROW_BYTES = 100

const sendRows = ({ map, outgoing }: Pick<ShardDisk, 'map' | 'outgoing'>): readonly EngineEffect[] =>
  Object.entries(outgoing).map(([to, rows]) =>
    send(to, { type: 'move', epoch: map.epoch, rows }, MOVE_BYTES + ROW_BYTES * countShardRows(rows)),
  )

export const resendMigratingRows = ({ disk }: State, { config }: EventOf<'resendTimeout' | 'start'>) => ({
  effects: [...sendRows(disk), startTimer('resend', config.resendMs)],
})

export const isAwaitedRowTransfer = ({ disk }: State, { from, message }: EventOf<'move'>): boolean =>
  message.epoch === disk.map.epoch && disk.awaited.includes(from)

/** Stores the received rows, acknowledges them and serves the requests that waited for them. */
export function installMigratedRows(server: State, { from, message }: EventOf<'move'>): Result {
  const { self, disk } = server
  const awaited = disk.awaited.filter((shard) => shard !== from)
  const arrived = { ...disk, awaited, rows: { ...disk.rows, ...message.rows } }
  const isReady = (request: BlockedShardRequest) => hasArrived(self, arrived, request.message.key ?? '')
  let { rows } = arrived
  const responses: EngineEffect[] = []
  for (const request of server.blockedRequests.filter(isReady)) {
    const result = executeRequest(rows, request)
    rows = result.rows
    responses.push(result.effect)
  }
  const blockedRequests = server.blockedRequests.filter((request) => !isReady(request))
  return {
    patch: { disk: { ...disk, awaited, rows }, blockedRequests },
    effects: [
      note(isBetweenExistingShards(arrived, from, self) ? 'trades' : 'takes', {
        from,
        count: countShardRows(message.rows),
        has: countShardRows(rows),
      }),
      send(from, { type: 'moved', epoch: message.epoch }),
      ...responses,
    ],
  }
}

/** Returns true if keys move between two shards of which neither is joining or leaving. */
const isBetweenExistingShards = ({ map, previous }: ShardDisk, from: NodeId, to: NodeId): boolean =>
  map.shards.includes(from) && previous !== null && previous.shards.includes(to)

/** Returns true if a row transfer has the current shard map's epoch. Check `isAwaitedRowTransfer` first. */
export const isCurrentRowTransfer = ({ disk }: State, { message }: EventOf<'move'>): boolean =>
  message.epoch === disk.map.epoch

export const resendRowTransferAck = (_server: State, { from, message }: EventOf<'move'>): Result => ({
  effects: [send(from, { type: 'moved', epoch: message.epoch })],
})

export const isExpectedRowTransferAck = ({ disk }: State, { from, message }: EventOf<'moved'>): boolean =>
  message.epoch === disk.map.epoch && disk.outgoing[from] !== undefined

export function deleteMovedRows({ disk }: State, { from }: EventOf<'moved'>): Result {
  const { [from]: _, ...outgoing } = disk.outgoing
  return { patch: { disk: { ...disk, outgoing } } }
}

export const hasShardFinishedMigrating = ({ disk: { outgoing, awaited } }: State): boolean =>
  awaited.length === 0 && Object.keys(outgoing).length === 0

export const isShardMigrating = (server: State): boolean => !hasShardFinishedMigrating(server)

const sendMigrationDone = ({ members, disk }: State): readonly EngineEffect[] =>
  members.slice(0, 1).map((controller) => send(controller, { type: 'settled', epoch: disk.map.epoch }))

export const finishShardMigration = (server: State): Result => ({
  effects: [stopTimer('resend'), ...sendMigrationDone(server)],
})

export const isCurrentShardMap = ({ disk }: State, { message }: EventOf<'map'>): boolean =>
  message.map.epoch === disk.map.epoch

export const resendMigrationDone = (server: State): Result => ({
  effects: sendMigrationDone(server),
})

const MAX_BLOCKED_REQUESTS = 64

/** Returns whether this shard owned the key before the change, or has received it from the previous owner. */
function hasArrived(self: NodeId, { previous, awaited }: ShardDisk, key: string): boolean {
  const before = previous && getShardForKey(previous, key)
  return before === self || !awaited.includes(before ?? '')
}

export function serveShardRequest(server: State, event: EventOf<'request'>): Result {
  const { self, disk } = server
  const { from, message, config } = event
  const { key = '' } = message
  if (getShardForKey(disk.map, key) !== self && config.rules['owner-answers'])
    return redirectToOwningShard(server, event)
  if (!hasArrived(self, disk, key) && config.rules['data-first']) return blockRequest(server, event)
  const { rows, effect } = executeRequest(disk.rows, { from, message })
  return { ...(rows !== disk.rows && { patch: { disk: { ...disk, rows } } }), effects: [effect] }
}

/** Queues a request until its key arrives. Drops it if it is a duplicate or the queue is full. */
function blockRequest({ blockedRequests, disk }: State, { from, message }: EventOf<'request'>): Result {
  const isDuplicate = blockedRequests.some((request) => request.message.id === message.id)
  if (isDuplicate || blockedRequests.length >= MAX_BLOCKED_REQUESTS) return {}
  const { key = '' } = message
  const owner = (disk.previous && getShardForKey(disk.previous, key)) ?? ''
  return {
    patch: { blockedRequests: [...blockedRequests, { from, message }] },
    effects: [note('waitsForKey', { key, client: from, owner })],
  }
}

function executeRequest(rows: ShardRows, { from, message }: BlockedShardRequest) {
  const { id, op, key = '' } = message
  if (op === 'write') {
    return { rows: applyShardRowWrite(rows, message), effect: send(from, { type: 'response', id, outcome: 'ok' }) }
  }
  const value = rows[key]?.value ?? null
  return { rows, effect: send(from, { type: 'response', id, outcome: 'ok', value }) }
}
