import {
  chunkedListAt,
  chunkedListPush,
  chunkedListSlice,
  countWithNoun,
  emptyChunkedList,
  getOtherMembers,
  highestReachedByMajority,
  microsToMs,
  ProtocolNode,
  type Micros,
  type NodeId,
  type NodeState,
  type StateOf,
} from '#kit'
import {
  applyWrite,
  getCommonPrefixBound,
  getEpochAt,
  highestRowId,
  mergeEntries,
  rebuildDatabase,
  type Database,
  type Entry,
  type Log,
} from './replicated-log.ts'
import type { On, spec } from './spec.ts'

interface Disk {
  /** The highest epoch that this server has seen. `votedFor` is its vote in that epoch. */
  readonly epoch: number
  readonly votedFor: NodeId | null
  /** Whether this server is the primary of `epoch`. With manual failover it resumes that role after a restart. */
  readonly isPrimary: boolean
  readonly log: Log
  /** Writes that were truncated because they conflicted with a later primary's log. Shown, but never served. */
  readonly rollback: readonly Entry[]
  /** The backups that must acknowledge each write in `sync` mode, as set by an operator. `null` means all. */
  readonly syncStandbys: readonly NodeId[] | null
  readonly snapshot: Snapshot | null
}

/** A copy of all values at `takenAt`, on the server's own clock. */
export interface Snapshot {
  readonly takenAt: Micros
  readonly values: Database['values']
}

const NEW_DISK: Disk = {
  epoch: 0,
  votedFor: null,
  isPrimary: false,
  log: emptyChunkedList(),
  rollback: [],
  syncStandbys: null,
  snapshot: null,
}

/** The primary’s record of one backup. */
export interface Progress {
  /** The number of entries shipped to this backup. The rest of the log is its send queue. */
  readonly sentLength: number
  readonly ackedLength: number
  readonly lastAckAt: Micros
}

type EpochMessageType = 'ship' | 'heartbeat' | 'shipAck' | 'arbiterAck' | 'requestVote' | 'vote'

export interface UnackedWrite {
  readonly id: string
  readonly client: NodeId
  /** The log length up to and including this write. */
  readonly length: number
  readonly receivedAt: Micros
  /** The id of the new row, for an insert. */
  readonly key?: string
}

const EMPTY_DATABASE: Database = { values: {}, sessions: {} }
export const DEFAULT_KEY = 'x'
const MAX_BATCH_ENTRIES = 100
const HEADER_BYTES = 200
const BYTES_PER_ENTRY = 50

export type State = StateOf<Server>

export const isPrimary = ({ leaf }: NodeState): boolean => leaf.path.startsWith('primary')

/** Returns false for a client, an arbiter, and a failover manager's own node. */
export const hasLog = (node: NodeState): node is NodeState<State> => 'backups' in (node.context as object)

/** Returns how many log entries the primary knows to be on a majority of the servers. */
export function getMajorityLength({ disk, backups }: Pick<State, 'disk' | 'backups'>): number {
  const acked = Object.values(backups).map((backup) => backup.ackedLength)
  const reached = highestReachedByMajority([disk.log.length, ...acked])

  // An entry from an older epoch is committed only through a later entry of the current epoch (Raft §5.4.2).
  return getEpochAt(disk.log, reached) === disk.epoch ? reached : 0
}

/**
 * Asynchronous log shipping. The subclasses in `ack` make the primary wait for its backups, and those in `failover`
 * decide which server is the primary.
 */
export class Server extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly manager = this.boot.config.manager
  /** The primary and its backups. */
  readonly members = this.boot.members
  disk = (this.boot.disk as Disk | undefined) ?? NEW_DISK
  /** The server itself, if and only if it is the primary. */
  knownPrimary: NodeId | null = null
  /** The time of the last message from a primary, on this server's clock. */
  lastHeardAt: Micros = 0
  /** The number of log entries known to be on enough servers for the `ack` setting (a majority for `async`). */
  commitIndex = 0

  // A primary's volatile state, discarded when it steps down
  database = EMPTY_DATABASE
  backups: Readonly<Record<NodeId, Progress>> = {}
  /** Writes that have not been acknowledged to their clients, in log order. */
  unacked: readonly UnackedWrite[] = []
  /** Whether new log entries wait for the next batch instead of being sent to the backups at once. */
  isBatching = false
  pendingRestore: { readonly id: string; readonly client: NodeId; readonly key: string } | null = null

  // Primary: client requests

  isWrite({ message: { op } }: On<'request'>) {
    return op === 'write' || op === 'insert'
  }

  onWrite(event: On<'request'>) {
    const { from: client, message } = event
    const { id, session, serial, value = null } = message
    const last = this.database.sessions[session]
    if (last && serial < last.serial) return
    if (last && serial === last.serial) return this.onRetriedWrite(event, last.length)

    const isInsert = message.op === 'insert'
    const key = isInsert ? this.chooseRowId(client) : (message.key ?? DEFAULT_KEY)
    const write = { id, session, serial, key, value }
    const log = chunkedListPush(this.disk.log, { epoch: this.disk.epoch, write })
    this.disk = { ...this.disk, log }
    this.database = applyWrite(this.database, write, log.length)
    this.unacked = [...this.unacked, { id, client, length: log.length, receivedAt: this.now, ...(isInsert && { key }) }]
    this.line('waitingWrite')
    this.commit()
    if (this.shipsImmediately()) this.shipToAll()
    else if (!this.isBatching) this.scheduleBatch()

    const isWaiting = this.unacked.at(-1)?.id === id
    const values = { client, key, value: String(value ?? 'nothing') }
    this.note(isWaiting ? 'waitsForCopies' : 'repliesAlone', values, 'routine')
  }

  /** Returns the highest local row id plus one (MySQL's AUTO_INCREMENT). May reuse the id of an unreplicated row. */
  private chooseRowId(client: NodeId) {
    const highest = highestRowId(this.database)
    const id = highest === 0 ? this.config.firstId : highest + 1
    if (highest === 0) this.note('firstRow', { client, id })
    else this.note('nextRow', { client, highest, id })
    return String(id)
  }

  /** Does not append the write again, and acknowledges it once the original can be acknowledged. */
  private onRetriedWrite({ from: client, message: { id, op } }: On<'request'>, length: number) {
    const key = op === 'insert' ? chunkedListAt(this.disk.log, length - 1)?.write?.key : undefined
    const write = { id, client, length, receivedAt: this.now, ...(key !== undefined && { key }) }
    if (this.canAcknowledge(write, this.getReplicatedLength())) this.acknowledge(write)
    else if (!this.unacked.some((other) => other.id === id)) this.unacked = [...this.unacked, write]
    this.note('recognised', { client })
  }

  isRead({ message: { op } }: On<'request'>) {
    return op === 'read'
  }

  /** A read also sees uncommitted writes (MongoDB's read concern "local"). */
  onRead({ from, message: { id, key = DEFAULT_KEY } }: On<'request'>) {
    this.send(from, { type: 'response', id, outcome: 'ok', value: this.database.values[key] ?? null })
  }

  rejectRequest({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'response', id, outcome: 'failed' })
  }

  // Primary: log shipping. Entries that have not been shipped yet are lost if the primary fails.

  protected shipsImmediately() {
    return this.config.shipEveryMs === 0
  }

  protected scheduleBatch() {
    this.isBatching = true
    this.startTimer('ship', this.config.shipEveryMs)
  }

  shipBatch() {
    this.shipToAll()
    if (this.shipsImmediately()) this.isBatching = false
    else this.scheduleBatch()
  }

  /** Ships unsent entries to every backup. If every backup is sent a message, the heartbeat timer restarts. */
  protected shipToAll() {
    const backups = Object.values(this.backups)
    const reachesAll = backups.length > 0 && backups.every(({ sentLength }) => sentLength < this.disk.log.length)
    if (reachesAll) this.startTimer('heartbeat', this.config.heartbeatMs)
    for (const id of Object.keys(this.backups)) this.shipTo(id)
  }

  protected shipTo(id: NodeId) {
    const backup = this.backups[id]
    if (!backup || backup.sentLength >= this.disk.log.length) return
    const { sentLength } = backup
    const entries = chunkedListSlice(this.disk.log, sentLength, sentLength + MAX_BATCH_ENTRIES)
    const bytes = HEADER_BYTES + BYTES_PER_ENTRY * entries.length
    this.send(id, { type: 'ship', ...this.getHeader(sentLength), entries }, { bytes })
    this.backups = { ...this.backups, [id]: { ...backup, sentLength: sentLength + entries.length } }
  }

  /** A heartbeat also checks that the backup has all entries shipped so far. */
  sendHeartbeats() {
    for (const [id, { sentLength }] of Object.entries(this.backups))
      this.send(id, { type: 'heartbeat', ...this.getHeader(sentLength) })
    this.startTimer('heartbeat', this.config.heartbeatMs)
  }

  protected getHeader(length: number) {
    return { epoch: this.disk.epoch, length, lastEpoch: getEpochAt(this.disk.log, length), safe: this.commitIndex }
  }

  onAck(event: On<'shipAck'>) {
    const { from, message } = event
    const known = this.backups[from]
    if (!known || message.epoch !== this.disk.epoch) return
    // A primary that has lost its disk may reuse an epoch, and then get an ack for the log that it lost.
    if (message.answer === 'has' && message.length > this.disk.log.length) return

    const progress = message.answer === 'has' ? this.advanceProgress(known, event) : this.rewindProgress(known, event)
    this.backups = { ...this.backups, [from]: { ...progress, lastAckAt: this.now } }
    this.commit()
    if (this.shipsImmediately()) this.shipTo(from)
    if (message.answer !== 'has') this.note('goesBack', { from, next: progress.sentLength + 1 }, 'routine')
    this.afterAck(from)
  }

  /** Runs after the primary has recorded a backup's response. */
  protected afterAck(_backup: NodeId) {}

  private advanceProgress({ sentLength, ackedLength }: Progress, { from, message: { length } }: On<'shipAck'>) {
    if (length <= ackedLength) return { sentLength, ackedLength }
    this.line('acked', () => `acked[${from}] goes from ${ackedLength} to ${length}`)
    const [oldest] = this.unacked
    if (oldest && ackedLength < oldest.length && oldest.length <= length) this.line('waitingWrite')
    return { sentLength: Math.max(sentLength, length), ackedLength: length }
  }

  /** After a mismatch, goes back to where the logs may still agree. */
  private rewindProgress({ ackedLength }: Progress, { message: { length, lastEpoch } }: On<'shipAck'>) {
    const sentLength = getCommonPrefixBound(this.disk.log, length, lastEpoch)
    return { sentLength, ackedLength: Math.min(ackedLength, sentLength) }
  }

  // Primary: acknowledging writes

  /** Advances the commit index, and acknowledges the writes that are ready. */
  protected commit() {
    const replicated = this.getReplicatedLength()
    this.commitIndex = Math.max(this.commitIndex, replicated)
    const waiting: UnackedWrite[] = []
    for (const write of this.unacked) {
      if (this.canAcknowledge(write, replicated)) this.acknowledge(write)
      else waiting.push(write)
    }
    if (waiting.length < this.unacked.length) this.unacked = waiting
  }

  /** Returns how many log entries count as committed. */
  protected getReplicatedLength() {
    return getMajorityLength(this)
  }

  protected canAcknowledge(_write: UnackedWrite, _replicatedLength: number) {
    return true
  }

  protected acknowledge({ id, client, key }: UnackedWrite) {
    this.send(client, { type: 'response', id, outcome: 'ok', ...(key !== undefined && { key }) })
  }

  // Backup

  becomeBackup() {
    this.database = EMPTY_DATABASE
    this.backups = {}
    this.unacked = []
    this.isBatching = false
    this.pendingRestore = null
  }

  hasStaleEpoch({ message }: On<'ship' | 'heartbeat'>) {
    return message.epoch < this.disk.epoch && this.rule('fencing')
  }

  /** The response tells the old primary the current epoch. */
  rejectStalePrimary({ from, message }: On<'ship' | 'heartbeat'>) {
    const { epoch } = this.disk
    this.send(from, { type: 'shipAck', epoch, answer: 'refused', length: 0, lastEpoch: 0 })
    this.note('fenced', { from, old: message.epoch, epoch })
  }

  /** Appends the primary's entries if the consistency check passes, and replies with the matching log length. */
  appendEntries({ from, message }: On<'ship' | 'heartbeat'>) {
    const { epoch, length, lastEpoch } = message
    const isNewPrimary = this.knownPrimary !== from || this.disk.epoch !== epoch
    this.advanceEpoch(epoch)
    this.knownPrimary = from
    this.lastHeardAt = this.now

    if (length <= this.disk.log.length && getEpochAt(this.disk.log, length) === lastEpoch) {
      const entries = message.type === 'ship' ? message.entries : []
      const matchLength = length + entries.length
      this.store(length, entries)
      this.commitIndex = Math.max(this.commitIndex, Math.min(message.safe, matchLength))
      this.line('ackSent', () => `ack(${matchLength})`)
      this.sendAck(from, epoch, 'has', matchLength)
    } else {
      this.line('mismatch')
      this.sendAck(from, epoch, 'differs', getCommonPrefixBound(this.disk.log, length, lastEpoch))
    }
    this.commitIndex = Math.min(this.commitIndex, this.disk.log.length)

    this.resetFailureTimer()
    if (isNewPrimary) this.note('follows', { leader: from, epoch }, 'routine')
    const undone = this.disk.rollback.length - this.before.disk.rollback.length
    if (undone > 0)
      this.note('rolledBack', { leader: from, epoch, writes: countWithNoun(undone, 'write') }, 'surprising')
  }

  /** Puts `entries` after the first `length` entries of the log. Conflicting writes move to the rollback file. */
  protected store(length: number, entries: readonly Entry[]) {
    const { disk } = this
    const { log, removed } = mergeEntries(disk.log, length, entries)
    if (log === disk.log) return
    const undone = removed.filter(({ write }) => write !== null)
    this.disk = { ...disk, log, rollback: undone.length === 0 ? disk.rollback : [...disk.rollback, ...undone] }
    this.line('stored', () => `the log now ends at index ${log.length}`)
  }

  protected sendAck(to: NodeId, epoch: number, answer: 'has' | 'differs', length: number) {
    this.send(to, { type: 'shipAck', epoch, answer, length, lastEpoch: getEpochAt(this.disk.log, length) })
  }

  redirectToPrimary({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'redirect', id, ...(this.knownPrimary !== null && { leader: this.knownPrimary }) })
  }

  /** Restarts the timeout after which a backup suspects the primary. With a failover manager, a backup needs none. */
  protected resetFailureTimer() {}

  protected getMsSince(time: Micros) {
    return Math.round(microsToMs(this.now - time))
  }

  // Taking over and stepping down

  protected becomePrimary() {
    const others = getOtherMembers(this)
    // Assume that the backups have this server's log. A backup that does not will report a mismatch.
    const progress = { sentLength: this.disk.log.length, ackedLength: 0, lastAckAt: this.now }
    this.backups = Object.fromEntries(others.map((id) => [id, progress]))
    this.database = rebuildDatabase(this.disk.log)
    this.knownPrimary = this.self
    this.startTimer('heartbeat', this.config.heartbeatMs)
    if (!this.shipsImmediately()) this.scheduleBatch()
  }

  /** Appends and ships the no-op entry that opens the epoch. */
  protected beginEpoch(epoch: number) {
    const log = chunkedListPush(this.disk.log, { epoch, write: null })
    this.disk = { ...this.disk, epoch, votedFor: this.self, isPrimary: true, log }
    this.shipToAll()
  }

  /** The epoch of a pre-vote request does not count. */
  hasHigherEpoch({ message }: On<EpochMessageType>) {
    return message.epoch > this.disk.epoch && !(message.type === 'requestVote' && message.dryRun)
  }

  /** Moves to `epoch` if it is higher. The primary of that epoch is not known yet. */
  protected advanceEpoch(epoch: number) {
    if (epoch <= this.disk.epoch) return
    this.disk = { ...this.disk, epoch, votedFor: null, isPrimary: false }
    this.knownPrimary = null
  }

  adoptEpoch({ message }: On<'shipAck' | 'arbiterAck' | 'vote'>) {
    this.advanceEpoch(message.epoch)
    this.resetFailureTimer()
  }

  /** Starts the failure detector, because the sender may never become primary. */
  yieldToHigherEpoch({ from, message }: On<EpochMessageType>) {
    this.note('gaveWay', { by: from, epoch: message.epoch, old: this.disk.epoch })
    this.resetFailureTimer()
  }

  stopPrimaryTimers() {
    this.lastHeardAt = this.now
    for (const timer of ['heartbeat', 'ship', 'unpack'] as const) this.stopTimer(timer)
  }

  // Start and restart

  /** Returns true at cluster setup, but not for a server that restarts with an empty disk. */
  protected isFirstBoot() {
    return this.now === 0 && this.disk.epoch === 0
  }

  /** The first member is the primary of epoch 1, by configuration. */
  isInitialPrimary() {
    return this.isFirstBoot() && this.members[0] === this.self
  }

  startAsInitialPrimary() {
    this.disk = { ...this.disk, epoch: 1, votedFor: this.self, isPrimary: true }
    this.becomePrimary()
  }

  /** The server is unaware of any later promotion. Like every new primary, it writes to its disk first. */
  resumeAsPrimary() {
    this.disk = { ...this.disk }
    this.becomePrimary()
    this.note('resumed', { epoch: this.disk.epoch })
  }

  startAsBackup() {
    if (this.isFirstBoot()) {
      this.knownPrimary = this.members[0] ?? null
      this.disk = { ...this.disk, epoch: 1, votedFor: this.knownPrimary }
    }
    this.lastHeardAt = this.now
    this.resetFailureTimer()
  }

  // Snapshots: copies that later writes do not affect

  scheduleSnapshot() {
    if (this.config.snapshotEveryMs > 0) this.startTimer('snapshot', this.config.snapshotEveryMs)
  }

  takeSnapshot() {
    const { values } = this.knownPrimary === this.self ? this.database : rebuildDatabase(this.disk.log)
    this.disk = { ...this.disk, snapshot: { takenAt: this.now, values } }
    this.scheduleSnapshot()
  }

  isRestoreRequest({ message: { op } }: On<'request'>) {
    return op === 'recover'
  }

  /** Starts restoring a key from the snapshot. The server rejects other requests for `unpackMs`. */
  startRestore(event: On<'request'>) {
    const { id, key = '' } = event.message
    const { snapshot } = this.disk
    if (snapshot?.values[key] === undefined) {
      this.rejectRequest(event)
      return this.note('noSnapshot', { key })
    }
    this.pendingRestore = { id, client: event.from, key }
    this.startTimer('unpack', this.config.unpackMs)
    this.note('unpacks', { key, agoMs: this.getMsSince(snapshot.takenAt) })
  }

  isRestoringSnapshot() {
    return this.pendingRestore !== null
  }

  /** A retry of the restore request is ignored, because it is answered later. */
  rejectWhileRestoring(event: On<'request'>) {
    if (event.message.id !== this.pendingRestore?.id) this.rejectRequest(event)
  }

  finishRestore() {
    if (!this.pendingRestore) return
    const { id, client, key } = this.pendingRestore
    this.pendingRestore = null
    this.send(client, { type: 'response', id, outcome: 'ok', value: this.disk.snapshot?.values[key] ?? null })
  }
}
