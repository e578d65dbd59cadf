import {
  chunkedListPush,
  chunkedListSlice,
  countWithNoun,
  emptyChunkedList,
  omit,
  setup,
  toChunkedList,
  type Micros,
  type NodeId,
  type StateOf,
} from '#kit'
import { MinReplicasServer } from '../../ack/min-replicas.ts'
import { rebuildDatabase } from '../../replicated-log.ts'
import { spec, type On } from '../../spec.ts'
import { getManagedServers, getMonitors } from '../manager-nodes.ts'
import type { ReplicationPosition } from './spec.ts'

/** The replication ID of a replica that has restarted. It matches no history. */
const NO_HISTORY = '?'
const FIRST_HISTORY = 'initial'
/** Redis's `repl-timeout`. */
const LINK_TIMEOUT_PERIODS = 60

export type ServerState = StateOf<MonitoredServer>

/**
 * A data server, after replication.c of Redis 7.0. It obeys any monitor, and copies the server that it was told to follow.
 * It never compares terms: `disk.epoch` only labels a primary and its writes for the figure and the checks.
 */
class MonitoredServer extends MinReplicasServer {
  override readonly members = getManagedServers(this.boot)
  readonly monitors = getMonitors(this.boot)
  /** `primary` stands for the configuration file, which survives a crash even without persistence. */
  declare disk: MinReplicasServer['disk'] & { readonly primary?: NodeId }
  readonly isPersistent = this.boot.config.appendOnly === 'on'

  /** Names the history of the data. Each promotion or restart of a primary begins a new one. */
  replicationId = NO_HISTORY
  /** Primary only: where its history branched off. A replica that is not past this point needs no full copy. */
  promotedAt: ReplicationPosition | null = null
  /** Primary only: the replicas that wait for a full copy. */
  awaitingResync: readonly NodeId[] = []
  /** Primary only: the time of its last full copy. */
  copiedAt: Micros | null = null
  /** Replica only: whether it has synchronized with its current primary. */
  isSynchronized = false

  protected override durableState() {
    return this.isPersistent ? this.disk : undefined
  }

  // Roles

  private getConfiguredPrimary() {
    return this.disk.primary ?? this.members[0] ?? this.self
  }

  private saveRole(primary: NodeId, epoch: number) {
    this.knownPrimary = primary
    this.disk = { ...this.disk, primary, epoch, isPrimary: primary === this.self }
    if (!this.isPersistent) this.emit({ type: 'persist', params: { disk: { ...this.disk, log: emptyChunkedList() } } })
  }

  isConfiguredAsPrimary() {
    return this.getConfiguredPrimary() === this.self
  }

  /** A new cluster starts with its replicas connected. */
  loadRole() {
    this.isSynchronized = this.isFirstBoot()
    if (this.isSynchronized) this.replicationId = FIRST_HISTORY

    this.saveRole(this.getConfiguredPrimary(), Math.max(1, this.disk.epoch))
    this.startTimer('replicationCheck', 0, this.config.monitorPeriodMs)
  }

  startServing() {
    if (this.replicationId === FIRST_HISTORY) {
      for (const replica of this.members.slice(1)) this.recordOffset(replica, 0)
      return this.countGoodReplicas()
    }

    this.beginHistory()
    if (this.disk.log.length === 0) this.note('restartedEmpty', {}, 'surprising')
  }

  private beginHistory() {
    this.replicationId = `${this.self}@${this.now}`
    this.database = rebuildDatabase(this.disk.log)
    this.countGoodReplicas()
  }

  isPromotion({ message }: On<'replicaOf'>) {
    return message.primary === this.self
  }

  acceptPromotion({ from, message }: On<'replicaOf'>) {
    const { replicationId, disk } = this
    this.saveRole(this.self, message.epoch)
    if (disk.isPrimary) return

    this.promotedAt = replicationId === NO_HISTORY ? null : { replicationId, offset: disk.log.length }
    this.beginHistory()
    this.note('monitorPromoted', { monitor: from })
  }

  acceptDemotion({ from, message: { primary } }: On<'replicaOf'>) {
    this.becomeBackup()
    this.awaitingResync = []
    this.lastHeardAt = this.now
    this.stopTimer('resync')
    this.note('monitorDemoted', { monitor: from, primary })
  }

  followNamedPrimary({ message: { primary } }: On<'replicaOf'>) {
    if (primary === this.knownPrimary) return

    this.saveRole(primary, this.disk.epoch)
    this.isSynchronized = false
    this.reportOffset()
  }

  /** A replica that has not synchronized since its restart reports no offset, and no time without a connection. */
  sendInfo({ from }: On<'monitorPing' | 'replicaOf'>) {
    const { isPrimary, log } = this.disk
    const hasReplicated = !isPrimary && this.replicationId !== NO_HISTORY
    const timeoutMs = this.isSynchronized ? LINK_TIMEOUT_PERIODS * this.config.monitorPeriodMs : 0
    const disconnectedMs = hasReplicated ? Math.max(0, this.getMsSince(this.lastHeardAt) - timeoutMs) : 0

    this.send(from, {
      type: 'monitorInfo',
      primary: this.getConfiguredPrimary(),
      offset: hasReplicated ? log.length : 0,
      isConnected: isPrimary || (this.isSynchronized && disconnectedMs === 0),
      disconnectedMs,
    })
  }

  /** Every monitor subscribes to the hello channel of every server. */
  forwardHello({ from, message }: On<'monitorHello'>) {
    for (const monitor of this.monitors) if (monitor !== from) this.send(monitor, message)
  }

  checkReplication() {
    if (this.disk.isPrimary) this.countGoodReplicas()
    else this.reportOffset()
    this.startTimer('replicationCheck', this.config.monitorPeriodMs)
  }

  // Primary

  protected override shipsImmediately() {
    return true
  }

  protected override shipToAll() {
    const position = { replicationId: this.replicationId, offset: this.disk.log.length - 1 }
    for (const replica of Object.keys(this.backups)) this.streamFrom(position, replica)
  }

  private streamFrom({ replicationId: continues, offset }: ReplicationPosition, replica: NodeId) {
    const entries = chunkedListSlice(this.disk.log, offset)
    this.send(replica, { type: 'replicaStream', replicationId: this.replicationId, continues, offset, entries })
  }

  private recordOffset(replica: NodeId, ackedLength: number) {
    this.backups = {
      ...this.backups,
      [replica]: { sentLength: this.disk.log.length, ackedLength, lastAckAt: this.now },
    }
  }

  isInOwnHistory({ message: { replicationId, offset } }: On<'replicaOffset'>) {
    if (replicationId === this.replicationId) return true
    return replicationId === this.promotedAt?.replicationId && offset <= this.promotedAt.offset
  }

  continueStream({ from, message }: On<'replicaOffset'>) {
    const isGood = from in this.backups && !this.isRejectingWrites
    this.recordOffset(from, message.offset)
    if (!isGood) this.countGoodReplicas()

    if (this.awaitingResync.includes(from)) this.awaitingResync = this.awaitingResync.filter((id) => id !== from)
    this.streamFrom(message, from)
  }

  scheduleResync({ from }: On<'replicaOffset'>) {
    const mayHaveCrossedCopy = this.copiedAt !== null && this.getMsSince(this.copiedAt) < this.config.monitorPeriodMs
    if (mayHaveCrossedCopy || this.awaitingResync.includes(from)) return
    if (this.awaitingResync.length === 0) this.startTimer('resync', this.config.resyncDelayMs)

    this.awaitingResync = [...this.awaitingResync, from]
    this.backups = omit(this.backups, from)
    this.countGoodReplicas()
    this.note('resyncNeeded', { replica: from })
  }

  sendFullCopies() {
    const entries = chunkedListSlice(this.disk.log)
    for (const replica of this.awaitingResync)
      this.send(replica, { type: 'fullResync', replicationId: this.replicationId, offset: 0, entries })

    this.awaitingResync = []
    this.copiedAt = this.now
  }

  // Replica

  /** Stands for both `PSYNC` and `REPLCONF ACK`. The response repairs a loss, as TCP would. */
  private reportOffset() {
    const { replicationId, disk } = this
    this.send(this.getConfiguredPrimary(), { type: 'replicaOffset', replicationId, offset: disk.log.length })
  }

  continuesOwnHistory({ from, message }: On<'replicaStream'>) {
    return from === this.knownPrimary && [message.continues, message.replicationId].includes(this.replicationId)
  }

  applyStream({ message: { replicationId, offset, entries } }: On<'replicaStream'>) {
    const { log } = this.disk
    const fits = replicationId === this.replicationId ? offset <= log.length : offset === log.length
    if (!fits) return this.reportOffset()

    for (const entry of entries.slice(log.length - offset))
      this.disk = { ...this.disk, log: chunkedListPush(this.disk.log, entry) }
    this.joinHistory(replicationId)
  }

  isNewCopy({ from, message }: On<'fullResync'>) {
    return from === this.knownPrimary && message.replicationId !== this.replicationId
  }

  loadFullCopy({ from: primary, message: { replicationId, entries } }: On<'fullResync'>) {
    const kept = new Set(entries.map(({ write }) => write?.id))
    const discarded = chunkedListSlice(this.disk.log).filter(({ write }) => !kept.has(write?.id)).length

    this.disk = { ...this.disk, log: toChunkedList(entries) }
    this.joinHistory(replicationId)
    this.reportOffset()

    if (discarded === 0) this.note('resynced', { primary })
    else this.note('resyncDiscarded', { primary, writes: countWithNoun(discarded, 'write') }, 'surprising')
  }

  private joinHistory(replicationId: string) {
    this.replicationId = replicationId
    this.isSynchronized = true
    this.lastHeardAt = this.now
  }

  /** Like Redis's READONLY error, the response does not name the primary. */
  rejectAsReplica({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'redirect', id })
  }
}

export const serverMachine = setup(spec, MonitoredServer).createMachine({
  id: 'monitoredServer',
  initial: 'booting',
  on: {
    monitorPing: { actions: 'sendInfo' },
    monitorHello: { actions: 'forwardHello' },
    replicationCheckTimeout: { actions: 'checkReplication' },
  },
  states: {
    booting: {
      on: {
        start: [
          { guard: 'isConfiguredAsPrimary', target: 'primary', actions: ['loadRole', 'startServing'] },
          { target: 'replica', actions: 'loadRole' },
        ],
      },
    },
    replica: {
      on: {
        replicaStream: { guard: 'continuesOwnHistory', actions: 'applyStream' },
        fullResync: { guard: 'isNewCopy', actions: 'loadFullCopy' },
        replicaOf: [
          { guard: 'isPromotion', target: 'primary', actions: ['acceptPromotion', 'sendInfo'] },
          { actions: 'followNamedPrimary' },
        ],
        request: { actions: 'rejectAsReplica' },
      },
    },
    primary: {
      on: {
        replicaOffset: [{ guard: 'isInOwnHistory', actions: 'continueStream' }, { actions: 'scheduleResync' }],
        resyncTimeout: { actions: 'sendFullCopies' },
        replicaOf: [
          { guard: 'isPromotion', actions: ['acceptPromotion', 'sendInfo'] },
          { target: 'replica', actions: ['acceptDemotion', 'followNamedPrimary'] },
        ],
        request: [
          { guard: 'hasTooFewGoodReplicas', actions: 'rejectWithNoReplicas' },
          { guard: 'isWrite', actions: 'onWrite' },
          { guard: 'isRead', actions: 'onRead' },
          { actions: 'rejectRequest' },
        ],
      },
    },
  },
})
