import {
  memoizeWeak,
  ProtocolNode,
  setup,
  type ClientRequestMessage,
  type ClientResponseMessage,
  type NodeBootInfo,
  type NodeId,
  type StateOf,
} from '#kit'
import { createShardMap, getMigrationRoutes, getShardForKey, nextShardMap, type ShardMap } from './placement.ts'
import { countRows, spec, type Config, type On, type Row, type Rows } from './spec.ts'

export type ControllerState = StateOf<Controller>
export type State = ControllerState | StateOf<Shard>

export interface Disk {
  readonly map: ShardMap
  /** The shard map before the last change, or `null` if it has never changed. */
  readonly previous: ShardMap | null
  readonly rows: Rows
  /** The rows sent to each new owner, kept until it acknowledges them. */
  readonly outgoing: Readonly<Record<NodeId, Rows>>
  /** The shards that have yet to send their rows to this shard in the current migration. */
  readonly awaited: readonly NodeId[]
  /** Controller only: the shards that have not finished the current migration. */
  readonly unsettled: readonly NodeId[]
}

const NEVER_WRITTEN: Row = { value: null, seen: {} }

function groupRowsByShard(rows: Rows, map: ShardMap): Readonly<Record<NodeId, Rows>> {
  const groups: Record<NodeId, Record<string, Row>> = {}
  for (const [key, row] of Object.entries(rows)) {
    const owner = getShardForKey(map, key)
    if (owner !== undefined) (groups[owner] ??= {})[key] = row
  }
  return groups
}

/** Returns the first shard map of a run. Memoized, so that it is built once for all servers. */
const getInitialMap = memoizeWeak(({ seed }: NodeBootInfo['run'], members: readonly NodeId[]) =>
  memoizeWeak((config: Config) =>
    createShardMap(members.slice(1, 1 + config.shards), { ...config, ...(config.drawsTokens && { seed }) }),
  ),
)

/** Returns a disk with the server's share of the keys `k1`, `k2`, …, all with the value `null`. */
function createDisk({ self, members, run, config }: NodeBootInfo<Config>): Disk {
  const map = getInitialMap(run, members)(config)
  const allRows = Object.fromEntries(Array.from({ length: config.keys }, (_, i) => [`k${i + 1}`, NEVER_WRITTEN]))
  const rows = groupRowsByShard(allRows, map)[self] ?? {}
  return { map, previous: null, rows, outgoing: {}, awaited: [], unsettled: [] }
}

/** The first server is the controller. The others are shards, or spares that can join. */
class Server extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  disk = (this.boot.disk as Disk | undefined) ?? createDisk(this.boot)

  /** Writes the initial state to disk, so that a restart does not rebuild it from settings that changed since. */
  persistDisk() {
    this.disk = { ...this.disk }
  }

  redirectToOwner({ from, message: { id, key = '' } }: On<'request'>) {
    const owner = getShardForKey(this.disk.map, key)
    this.send(from, { type: 'redirect', id, ...(owner !== undefined && { leader: owner }) })
  }
}

/** Makes one map change at a time, and resends it until all affected shards have finished. */
class Controller extends Server {
  readonly kind = 'controller'

  /** Only a spare server can join. */
  isValidJoin({ op: { op, key: shard = '' } }: On<'op'>) {
    return op === 'join' && this.members.indexOf(shard) > 0 && !this.disk.map.shards.includes(shard)
  }

  addShard({ op: { key: shard = '' } }: On<'op'>) {
    this.changeMap('joins', shard, [...this.disk.map.shards, shard])
  }

  /** The last shard cannot leave. */
  isValidLeave({ op: { op, key: shard = '' } }: On<'op'>) {
    const { shards } = this.disk.map
    return op === 'leave' && shards.includes(shard) && shards.length > 1
  }

  removeShard({ op: { key: shard = '' } }: On<'op'>) {
    const remaining = this.disk.map.shards.filter((id) => id !== shard)
    this.changeMap('leaves', shard, remaining)
  }

  /** A controller without other servers has no shards to map. */
  isValidRebuild({ op }: On<'op'>) {
    return op.op === 'remap' && this.disk.map.shards.length > 0
  }

  rebuildMap({ op: { key = '' } }: On<'op'>) {
    this.changeMap('remaps', key, this.disk.map.shards)
  }

  private changeMap(note: 'joins' | 'leaves' | 'remaps', shard: NodeId, shards: readonly NodeId[]) {
    const previous = this.disk.map
    const map = nextShardMap(previous, shards, this.config)
    this.disk = { ...this.disk, map, previous, unsettled: [...new Set([...previous.shards, ...shards])] }
    this.note(note, { shard, was: previous.shards.length, shards: shards.length, placement: map.placement })
    this.announceMap()
  }

  announceMap() {
    const { map, previous, unsettled } = this.disk
    if (previous) for (const shard of unsettled) this.send(shard, { type: 'map', map, previous })
    this.startTimer('resend', this.config.resendMs)
  }

  isChangePending() {
    return this.disk.unsettled.length > 0
  }

  rejectChange({ op: { op, key = '' } }: On<'op'>) {
    this.note('refuses', { op, shard: key || 'the cluster' })
  }

  isAwaitedReport({ from, message: { epoch } }: On<'settled'>) {
    return epoch === this.disk.map.epoch && this.disk.unsettled.includes(from)
  }

  recordDone({ from }: On<'settled'>) {
    this.disk = { ...this.disk, unsettled: this.disk.unsettled.filter((shard) => shard !== from) }
  }

  isLastReport(event: On<'settled'>) {
    return this.isAwaitedReport(event) && this.disk.unsettled.length === 1
  }

  finishChange() {
    const { epoch, shards } = this.disk.map
    this.stopTimer('resend')
    this.note('settled', { epoch, shards: shards.length })
  }
}

export const controllerMachine = setup(spec, Controller).createMachine({
  id: 'controller',
  initial: 'booting',
  on: { request: { actions: 'redirectToOwner' } },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'isChangePending', target: 'changing', actions: 'announceMap' },
          { target: 'idle', actions: 'persistDisk' },
        ],
      },
    },
    idle: {
      on: {
        op: [
          { guard: 'isValidJoin', target: 'changing', actions: 'addShard' },
          { guard: 'isValidLeave', target: 'changing', actions: 'removeShard' },
          { guard: 'isValidRebuild', target: 'changing', actions: 'rebuildMap' },
          { actions: 'rejectChange' },
        ],
      },
    },
    changing: {
      on: {
        op: { actions: 'rejectChange' },
        settled: [
          { guard: 'isLastReport', target: 'idle', actions: ['recordDone', 'finishChange'] },
          { guard: 'isAwaitedReport', actions: 'recordDone' },
        ],
        resendTimeout: { actions: 'announceMap' },
      },
    },
  },
})

const MAX_BLOCKED_REQUESTS = 64
const MOVE_BYTES = 200
const ROW_BYTES = 100

class Shard extends Server {
  readonly kind = 'shard'
  /** The requests for keys that have not migrated here yet. */
  blockedRequests: readonly { readonly from: NodeId; readonly message: ClientRequestMessage }[] = []

  // Requests

  isNotOwner({ message: { key = '' } }: On<'request'>) {
    const { map } = this.disk
    const owner = getShardForKey(map, key)
    const describe = () => `the owner in map ${map.epoch} is ${owner}; this is ${this.self}`
    return this.rule('owner-answers') && this.check('owner-answers', owner !== this.self, describe)
  }

  mustWaitForKey({ message }: On<'request'>) {
    return this.rule('data-first') && !this.hasArrived(message)
  }

  /** Returns true if this shard owned the key before the change, or has received it from the previous owner. */
  private hasArrived(request: ClientRequestMessage) {
    const owner = this.getPreviousOwner(request)
    return owner === this.self || !this.disk.awaited.includes(owner)
  }

  private getPreviousOwner({ key = '' }: ClientRequestMessage) {
    const { previous } = this.disk
    return (previous && getShardForKey(previous, key)) ?? ''
  }

  /** Queues a request until its key arrives. Drops it if it is a duplicate or the queue is full. */
  blockRequest({ from, message }: On<'request'>) {
    const isDuplicate = this.blockedRequests.some((request) => request.message.id === message.id)
    if (isDuplicate || this.blockedRequests.length >= MAX_BLOCKED_REQUESTS) return
    this.blockedRequests = [...this.blockedRequests, { from, message }]
    this.note('waitsForKey', { key: message.key ?? '', client: from, owner: this.getPreviousOwner(message) })
  }

  serveRequest({ from, message }: On<'request'>) {
    this.send(from, this.execute(message))
  }

  /** Applies a request, unless it is a duplicate write, and returns its response. */
  private execute({ id, op, session, serial, key = '', value = null }: ClientRequestMessage): ClientResponseMessage {
    const { rows } = this.disk
    const { seen, value: stored } = rows[key] ?? NEVER_WRITTEN
    if (op !== 'write') return { type: 'response', id, outcome: 'ok', value: stored }
    if (serial > (seen[session] ?? -1)) {
      const row = { value, op: id, seen: { ...seen, [session]: serial } }
      this.disk = { ...this.disk, rows: { ...rows, [key]: row } }
    }
    return { type: 'response', id, outcome: 'ok' }
  }

  // Migration. A shard sends away the rows that it no longer owns, and waits for those that it now owns.

  isNewerMap({ message: { map } }: On<'map'>) {
    return map.epoch > this.disk.map.epoch
  }

  adoptMap({ message: { map, previous } }: On<'map'>) {
    const { self, disk } = this
    const routes = getMigrationRoutes(previous, map)
    const receivers = routes.filter(({ from }) => from === self).map(({ to }) => to)
    const awaited = routes.filter(({ to }) => to === self).map(({ from }) => from)
    const { [self]: rows = {}, ...leaving } = groupRowsByShard(disk.rows, map)
    const outgoing = { ...Object.fromEntries(receivers.map((to): [NodeId, Rows] => [to, {}])), ...leaving }
    this.disk = { ...disk, map, previous, rows, outgoing: this.rule('keep-until-moved') ? outgoing : {}, awaited }
    if (awaited.length > 0) this.line('awaited', () => awaited.join(', '))

    const had = countRows(disk.rows)
    const kept = countRows(rows)
    if (had === 0) this.note('awaitsPart', { epoch: map.epoch })
    else this.note('adopts', { epoch: map.epoch, had, leaving: had - kept, kept })
    this.sendRows(outgoing)
  }

  private sendRows(outgoing: Disk['outgoing']) {
    const { epoch } = this.disk.map
    for (const [to, rows] of Object.entries(outgoing))
      this.send(to, { type: 'move', epoch, rows }, { bytes: MOVE_BYTES + ROW_BYTES * countRows(rows) })
    this.startTimer('resend', this.config.resendMs)
  }

  resendRows() {
    this.sendRows(this.disk.outgoing)
  }

  isCurrentTransfer({ message: { epoch } }: On<'move'>) {
    return epoch === this.disk.map.epoch
  }

  isAwaitedTransfer(event: On<'move'>) {
    return this.isCurrentTransfer(event) && this.disk.awaited.includes(event.from)
  }

  /** Stores the received rows, acknowledges them, and serves the requests that waited for them. */
  installRows(event: On<'move'>) {
    const { from, message } = event
    const { map, previous, rows, awaited } = this.disk
    this.disk = { ...this.disk, awaited: awaited.filter((shard) => shard !== from), rows: { ...rows, ...message.rows } }
    const ready = this.blockedRequests.filter((request) => this.hasArrived(request.message))
    this.blockedRequests = this.blockedRequests.filter((request) => !ready.includes(request))
    const responses = ready.map((request) => ({ client: request.from, response: this.execute(request.message) }))

    const isBetweenExistingShards = map.shards.includes(from) && previous?.shards.includes(this.self)
    const counts = { from, count: countRows(message.rows), has: countRows(this.disk.rows) }
    this.note(isBetweenExistingShards ? 'trades' : 'takes', counts)
    this.acknowledgeRows(event)
    for (const { client, response } of responses) this.send(client, response)
  }

  acknowledgeRows({ from, message: { epoch } }: On<'move'>) {
    this.send(from, { type: 'moved', epoch })
  }

  isAwaitedAck({ from, message: { epoch } }: On<'moved'>) {
    return epoch === this.disk.map.epoch && this.disk.outgoing[from] !== undefined
  }

  deleteMovedRows({ from }: On<'moved'>) {
    const { [from]: _, ...outgoing } = this.disk.outgoing
    this.disk = { ...this.disk, outgoing }
  }

  areAllTransfersDone() {
    return this.disk.awaited.length === 0 && Object.keys(this.disk.outgoing).length === 0
  }

  finishMigration() {
    this.stopTimer('resend')
    this.reportDone()
  }

  isCurrentMap({ message: { map } }: On<'map'>) {
    return map.epoch === this.disk.map.epoch
  }

  reportDone() {
    this.send(this.members[0] ?? this.self, { type: 'settled', epoch: this.disk.map.epoch })
  }
}

const onDuplicateTransfer = { guard: 'isCurrentTransfer', actions: 'acknowledgeRows' } as const

export const shardMachine = setup(spec, Shard).createMachine({
  id: 'shard',
  initial: 'booting',
  on: {
    request: [
      { guard: 'isNotOwner', actions: 'redirectToOwner' },
      { guard: 'mustWaitForKey', actions: 'blockRequest' },
      { actions: 'serveRequest' },
    ],
  },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'areAllTransfersDone', target: 'settled', actions: 'persistDisk' },
          { target: 'moving', actions: 'resendRows' },
        ],
      },
    },
    settled: {
      on: {
        map: [
          { guard: 'isNewerMap', target: 'moving', actions: 'adoptMap' },
          { guard: 'isCurrentMap', actions: 'reportDone' },
        ],
        move: onDuplicateTransfer,
      },
    },
    moving: {
      on: {
        move: [{ guard: 'isAwaitedTransfer', actions: 'installRows' }, onDuplicateTransfer],
        moved: { guard: 'isAwaitedAck', actions: 'deleteMovedRows' },
        resendTimeout: { actions: 'resendRows' },
      },
      always: { guard: 'areAllTransfersDone', target: 'settled', actions: 'finishMigration' },
    },
  },
})
