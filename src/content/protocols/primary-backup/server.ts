import {
  chunkedListAt,
  chunkedListPush,
  chunkedListSlice,
  countWithNoun,
  emptyChunkedList,
  getOtherMembers,
  highestReachedByMajority,
  majorityOf,
  microsToMs,
  msToMicros,
  ProtocolNode,
  setup,
  type Micros,
  type NodeId,
  type StateOf,
} from '#kit'
import { applyWrite, getCommonPrefixBound, getEpochAt, getLogEndPosition, highestRowId } from './replicated-log.ts'
import { isLogUpToDate, isSameLogEnd, mergeEntries, rebuildDatabase } from './replicated-log.ts'
import type { Database, Entry, Log, LogEndPosition } from './replicated-log.ts'
import { spec, type Config, type Message, type On } from './spec.ts'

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
interface Progress {
  /** The number of entries shipped to this backup. The rest of the log is its send queue. */
  readonly sentLength: number
  readonly ackedLength: number
  readonly lastAckAt: Micros
}

interface UnackedWrite {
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

/** Returns how many log entries are on enough servers for the `ack` setting (a majority for `async`). */
export function getReplicatedLogLength({ members, disk, backups }: State, ack: Config['ack']): number {
  const own = disk.log.length
  const acked = Object.values(backups).map((backup) => backup.ackedLength)
  if (ack === 'semi-sync') return Math.max(0, ...acked)
  if (ack === 'sync')
    return Math.min(own, ...(disk.syncStandbys ?? members).map((id) => backups[id]?.ackedLength ?? own))
  // An entry from an older epoch is committed only through a later entry of the current epoch (Raft §5.4.2).
  const reached = highestReachedByMajority([own, ...acked])
  return getEpochAt(disk.log, reached) === disk.epoch ? reached : 0
}

const formatLogEnd = ({ length, lastEpoch }: LogEndPosition): string =>
  length === 0 ? 'empty log' : `last term ${lastEpoch}, index ${length}`

export type State = StateOf<Server>

class Server extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  disk = (this.boot.disk as Disk | undefined) ?? NEW_DISK
  /** The server itself, if and only if it is the primary. */
  knownPrimary: NodeId | null = null
  /** The time of the last message from a primary, on this server's clock. */
  lastHeardAt: Micros = 0
  /** The number of log entries known to be on enough servers for the `ack` setting (a majority for `async`). */
  commitIndex = 0
  /** Candidate only: the servers that granted their vote. */
  votes: readonly NodeId[] = []

  // A primary's volatile state, discarded when it steps down
  database = EMPTY_DATABASE
  backups: Readonly<Record<NodeId, Progress>> = {}
  /** Writes that have not been acknowledged to their clients, in log order. */
  unacked: readonly UnackedWrite[] = []
  /** Whether new log entries wait for the next batch instead of being sent to the backups at once. */
  isBatching = false
  /** Whether semi-synchronous replication timed out and fell back to asynchronous. */
  isAsyncFallback = false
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
    if (this.canAcknowledge(write, getReplicatedLogLength(this, this.config.ack))) this.acknowledge(write)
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

  /** Only `async` mode can batch writes. */
  private shipsImmediately() {
    return this.config.ack !== 'async' || this.config.shipEveryMs === 0
  }

  private scheduleBatch() {
    this.isBatching = true
    this.startTimer('ship', this.config.shipEveryMs)
  }

  shipBatch() {
    this.shipToAll()
    if (this.shipsImmediately()) this.isBatching = false
    else this.scheduleBatch()
  }

  /** Ships unsent entries to every backup. If every backup is sent a message, the heartbeat timer restarts. */
  private shipToAll() {
    const backups = Object.values(this.backups)
    const reachesAll = backups.length > 0 && backups.every(({ sentLength }) => sentLength < this.disk.log.length)
    if (reachesAll) this.startTimer('heartbeat', this.config.heartbeatMs)
    for (const id of Object.keys(this.backups)) this.shipTo(id)
  }

  private shipTo(id: NodeId) {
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

  private getHeader(length: number) {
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
    if (this.isAsyncFallback && progress.ackedLength === this.disk.log.length) {
      this.isAsyncFallback = false
      this.note('waitsAgain', { from })
    }
    this.postponeStepDown()
  }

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
  private commit() {
    const replicated = getReplicatedLogLength(this, this.config.ack)
    this.commitIndex = Math.max(this.commitIndex, replicated)
    const waiting: UnackedWrite[] = []
    for (const write of this.unacked) {
      if (this.canAcknowledge(write, replicated)) this.acknowledge(write)
      else waiting.push(write)
    }
    if (waiting.length < this.unacked.length) this.unacked = waiting
    this.updateSemiSyncTimer()
  }

  private canAcknowledge({ length }: UnackedWrite, replicated: number) {
    const { ack } = this.config
    if (ack === 'async') return true
    if (ack !== 'semi-sync' || !this.isAsyncFallback) return this.check('isReplicated', length <= replicated)
    this.line('isReplicated', () => 'not waiting, because an earlier wait timed out')
    return true
  }

  private acknowledge({ id, client, key }: UnackedWrite) {
    this.send(client, { type: 'response', id, outcome: 'ok', ...(key !== undefined && { key }) })
  }

  /** The timer runs for the oldest waiting write. */
  private updateSemiSyncTimer() {
    const [oldest] = this.unacked
    if (this.config.ack !== 'semi-sync' || oldest?.length === this.before.unacked[0]?.length) return
    if (oldest) this.startTimerUntil('semiSync', oldest.receivedAt + msToMicros(this.config.semiSyncTimeoutMs))
    else this.stopTimer('semiSync')
  }

  /** Falls back to asynchronous replication after a semi-sync timeout, until a backup catches up (as in MySQL). */
  fallBackToAsync() {
    if (this.config.ack !== 'semi-sync') return
    this.isAsyncFallback = true
    this.note('fellBack', { waitedMs: this.getMsSince(this.unacked[0]?.receivedAt ?? this.now) }, 'surprising')
    this.commit()
  }

  isReconfigureCommand({ op }: On<'op'>) {
    return op.op === 'reconfigure'
  }

  /** Sets the backups that must acknowledge each write in `sync` mode, from a list or a space-separated string. */
  setSyncStandbys({ op: { value } }: On<'op'>) {
    const text = Array.isArray(value) ? value.join(' ') : value
    const named = typeof text === 'string' ? text.split(/[\s,]+/) : []
    const syncStandbys = getOtherMembers(this).filter((id) => named.includes(id))
    this.disk = { ...this.disk, syncStandbys }
    if (this.unacked.length > 0) this.line('waitingWrite')
    if (this.knownPrimary === this.self) this.commit()
    this.note('reconfigured', { standbys: syncStandbys.join(' and ') || 'none' })
  }

  // Backup

  becomeBackup() {
    this.votes = []
    this.database = EMPTY_DATABASE
    this.backups = {}
    this.unacked = []
    this.isBatching = false
    this.isAsyncFallback = false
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
  private store(length: number, entries: readonly Entry[]) {
    const { disk } = this
    const { log, removed } = mergeEntries(disk.log, length, entries)
    if (log === disk.log) return
    const undone = removed.filter(({ write }) => write !== null)
    this.disk = { ...disk, log, rollback: undone.length === 0 ? disk.rollback : [...disk.rollback, ...undone] }
    this.line('stored', () => `the log now ends at index ${log.length}`)
  }

  private sendAck(to: NodeId, epoch: number, answer: 'has' | 'differs', length: number) {
    this.send(to, { type: 'shipAck', epoch, answer, length, lastEpoch: getEpochAt(this.disk.log, length) })
  }

  redirectToPrimary({ from, message: { id } }: On<'request'>) {
    this.send(from, { type: 'redirect', id, ...(this.knownPrimary !== null && { leader: this.knownPrimary }) })
  }

  /** Automatic failover randomizes the timeout to avoid split votes (Raft §5.2). */
  private resetFailureTimer() {
    const { detectMs } = this.config
    this.startTimer('detect', detectMs, this.isAutomaticFailover() ? detectMs * 1.5 : detectMs)
  }

  private getMsSince(time: Micros) {
    return Math.round(microsToMs(this.now - time))
  }

  // Manual failover

  waitForOperator() {
    const leader = this.knownPrimary
    if (leader !== null) this.note('waitsForOperator', { leader, silentMs: this.getMsSince(this.lastHeardAt) })
    this.knownPrimary = null
    this.resetFailureTimer()
  }

  isPromoteCommand({ op }: On<'op'>) {
    return op.op === 'promote'
  }

  isForcedPromotion(event: On<'op'>) {
    return this.isPromoteCommand(event) && (!this.isAutomaticFailover() || !this.rule('majority-to-promote'))
  }

  promoteByOperator() {
    const epoch = this.getNextOwnEpoch()
    const entries = countWithNoun(this.disk.log.length, 'entry', 'entries')
    this.becomePrimary()
    this.note('promoted', { entries, epoch })
    this.beginEpoch(epoch)
  }

  /**
   * Returns the next epoch reserved for this server. As with Paxos proposal numbers, the servers' epochs are disjoint, so
   * two servers that are promoted independently never share an epoch.
   */
  private getNextOwnEpoch() {
    const own = this.members.indexOf(this.self) + 1
    const rounds = Math.floor((this.disk.epoch - own) / this.members.length) + 1
    return own + Math.max(0, rounds) * this.members.length
  }

  // Automatic failover: the pre-vote. As in MongoDB, this dry run comes before the election, so that a server that
  // returns from a partition does not depose the primary.

  isAutomaticFailover() {
    return this.config.failover === 'automatic'
  }

  startPreVote() {
    const epoch = this.disk.epoch + 1
    const leader = this.knownPrimary ?? 'a primary'
    this.becomeCandidate()
    this.note('soundsOut', { leader, silentMs: this.getMsSince(this.lastHeardAt), epoch })
    this.sendToOthers({ type: 'requestVote', epoch, dryRun: true, ...getLogEndPosition(this.disk.log) })
  }

  private becomeCandidate() {
    this.knownPrimary = null
    this.votes = [this.self]
    this.resetFailureTimer()
  }

  isPreVote({ message }: On<'requestVote'>) {
    return message.dryRun
  }

  canGrantPreVote(event: On<'requestVote'>) {
    const { dryRun, epoch } = event.message
    if (!dryRun || this.getLivePrimary() !== null) return false
    return epoch > this.disk.epoch && !this.outranksRival(event) && this.acceptsLog(event)
  }

  private getLivePrimary() {
    return this.now - this.lastHeardAt < msToMicros(this.config.detectMs) ? this.knownPrimary : null
  }

  /** Returns true if this server is also a candidate, its log ends like the rival's, and it is earlier in `members`. */
  private outranksRival({ from, message }: On<'requestVote'>) {
    const isEarlier = this.members.indexOf(this.self) < this.members.indexOf(from)
    return this.votes.length > 0 && isSameLogEnd(message, this.disk.log) && isEarlier
  }

  grantPreVote(event: On<'requestVote'>) {
    this.sendVote(event, true)
  }

  withdrawCandidacy({ from }: On<'requestVote'>) {
    this.resetFailureTimer()
    this.note('standsBack', { candidate: from })
  }

  rejectPreVote(event: On<'requestVote'>) {
    const { from: candidate, message } = event
    const { epoch } = this.disk
    const leader = this.getLivePrimary()
    this.sendVote(event, false)
    if (this.knownPrimary === this.self) this.note('refusesAsPrimary', { candidate, epoch }, 'routine')
    else if (leader !== null) this.note('refusesNeedless', { candidate, leader }, 'routine')
    else if (message.epoch <= epoch) this.note('refusesOld', { candidate, asked: message.epoch, epoch })
    else this.note(this.outranksRival(event) ? 'refusesRival' : 'refusesBehind', { candidate })
  }

  isPreVoteGranted({ message }: On<'vote'>) {
    return message.granted && message.dryRun && message.asked === this.disk.epoch + 1
  }

  hasPreVoteMajority() {
    return this.hasMajority('preVotes')
  }

  // Automatic failover: the election. Each server persists one vote per epoch before sending it.

  startElection() {
    this.becomeCandidate()
    this.note('stands', { votes: this.before.votes.length, members: this.members.length, epoch: this.disk.epoch + 1 })
    this.requestVotes()
  }

  /** Starts an election at an operator's request, even if the primary is healthy. */
  forceElection() {
    this.becomeCandidate()
    this.note('standsAsTold', { epoch: this.disk.epoch + 1 })
    this.requestVotes()
  }

  private requestVotes() {
    const epoch = this.disk.epoch + 1
    this.disk = { ...this.disk, epoch, votedFor: this.self, isPrimary: false }
    this.sendToOthers({ type: 'requestVote', epoch, dryRun: false, ...getLogEndPosition(this.disk.log) })
  }

  onVoteRequest(event: On<'requestVote'>) {
    const { from: candidate, message } = event
    this.advanceEpoch(message.epoch)
    const { epoch, votedFor, log } = this.disk
    const isGranted = this.isVoteFree(event) && this.acceptsLog(event)
    this.sendVote(event, isGranted)
    if (isGranted) {
      if (votedFor === null) this.disk = { ...this.disk, votedFor: candidate }
      this.note(isLogUpToDate(message, log) ? 'votes' : 'votesBlindly', { candidate, epoch })
      this.resetFailureTimer()
    } else if (message.epoch < epoch) this.note('refusesOld', { candidate, asked: message.epoch, epoch })
    else if (votedFor !== null && votedFor !== candidate) this.note('refusesTaken', { candidate, votedFor, epoch })
    else this.note('refusesBehind', { candidate })
  }

  private isVoteFree({ from, message }: On<'requestVote'>) {
    const { epoch, votedFor } = this.disk
    const isCurrent = message.epoch === epoch
    return this.check('isVoteFree', isCurrent && (votedFor === null || votedFor === from), () =>
      isCurrent
        ? `vote in term ${epoch}: ${votedFor ?? 'none yet'}`
        : `term ${message.epoch} is over; own term is ${epoch}`,
    )
  }

  private acceptsLog({ from, message }: On<'requestVote'>) {
    const { log } = this.disk
    const describe = () => `${from}: ${formatLogEnd(message)}; ${this.self}: ${formatLogEnd(getLogEndPosition(log))}`
    return this.check('up-to-date-log-wins', isLogUpToDate(message, log), describe)
  }

  private sendVote({ from, message }: On<'requestVote'>, granted: boolean) {
    this.send(from, { type: 'vote', epoch: this.disk.epoch, granted, asked: message.epoch, dryRun: message.dryRun })
  }

  isVoteGranted({ message }: On<'vote'>) {
    return message.granted && !message.dryRun && message.asked === this.disk.epoch
  }

  recordVote({ from }: On<'vote'>) {
    if (!this.votes.includes(from)) this.votes = [...this.votes, from]
  }

  hasVoteMajority() {
    return this.hasMajority('votes')
  }

  private hasMajority(line: string) {
    const { votes, members } = this
    const majority = majorityOf(members.length)
    return this.check(
      line,
      votes.length >= majority,
      () => `${votes.length} of ${members.length}; a majority is ${majority}`,
    )
  }

  winElection() {
    const { votes, members, disk } = this
    const entries = countWithNoun(disk.log.length, 'entry', 'entries')
    this.becomePrimary()
    this.note('elected', { votes: votes.length, members: members.length, entries, epoch: disk.epoch })
    this.beginEpoch(disk.epoch)
  }

  canSelfPromote() {
    return this.isAutomaticFailover() && !this.rule('majority-to-promote')
  }

  selfPromote() {
    const epoch = this.disk.epoch + 1
    const leader = this.knownPrimary ?? 'a primary'
    this.becomePrimary()
    this.note('tookOver', { leader, silentMs: this.getMsSince(this.lastHeardAt), epoch })
    this.beginEpoch(epoch)
  }

  // Taking over and stepping down

  private becomePrimary() {
    const others = getOtherMembers(this)
    // Assume that the backups have this server's log. A backup that does not will report a mismatch.
    const progress = { sentLength: this.disk.log.length, ackedLength: 0, lastAckAt: this.now }
    this.backups = Object.fromEntries(others.map((id) => [id, progress]))
    this.database = rebuildDatabase(this.disk.log)
    this.knownPrimary = this.self
    this.votes = []
    this.stopTimer('detect')
    this.startTimer('heartbeat', this.config.heartbeatMs)
    if (!this.shipsImmediately()) this.scheduleBatch()
    if (this.isAutomaticFailover() && others.length > 0) this.startTimer('stepDown', this.config.stepDownMs)
  }

  /** Appends and ships the no-op entry that opens the epoch. */
  private beginEpoch(epoch: number) {
    const log = chunkedListPush(this.disk.log, { epoch, write: null })
    this.disk = { ...this.disk, epoch, votedFor: this.self, isPrimary: true, log }
    this.shipToAll()
  }

  /** The epoch of a pre-vote request does not count. */
  hasHigherEpoch({ message }: On<Message['type']>) {
    return message.epoch > this.disk.epoch && !(message.type === 'requestVote' && message.dryRun)
  }

  /** Moves to `epoch` if it is higher. The primary of that epoch is not known yet. */
  private advanceEpoch(epoch: number) {
    if (epoch <= this.disk.epoch) return
    this.disk = { ...this.disk, epoch, votedFor: null, isPrimary: false }
    this.knownPrimary = null
  }

  adoptEpoch({ message }: On<'shipAck' | 'vote'>) {
    this.advanceEpoch(message.epoch)
    this.resetFailureTimer()
  }

  /** Starts the failure detector, because the sender may never become primary. */
  yieldToHigherEpoch({ from, message }: On<Message['type']>) {
    this.note('gaveWay', { by: from, epoch: message.epoch, old: this.disk.epoch })
    this.resetFailureTimer()
  }

  /** Postpones the step-down to `stepDownMs` after the latest contact with a majority. */
  private postponeStepDown() {
    if (!this.isAutomaticFailover()) return
    const contactAt = this.getMajorityContactAt(this.backups)
    if (contactAt === this.getMajorityContactAt(this.before.backups)) return
    this.startTimerUntil('stepDown', contactAt + msToMicros(this.config.stepDownMs))
  }

  private getMajorityContactAt(backups: Readonly<Record<NodeId, Progress>>) {
    return highestReachedByMajority([this.now, ...Object.values(backups).map(({ lastAckAt }) => lastAckAt)])
  }

  /** Steps down after losing contact with a majority. Pending writes get no response, as their outcome is unknown. */
  stepDown() {
    const silentMs = this.getMsSince(this.getMajorityContactAt(this.backups))
    this.disk = { ...this.disk, isPrimary: false }
    this.knownPrimary = null
    this.resetFailureTimer()
    this.note('steppedDown', { silentMs, epoch: this.disk.epoch })
  }

  stopPrimaryTimers() {
    this.lastHeardAt = this.now
    for (const timer of ['heartbeat', 'ship', 'stepDown', 'semiSync', 'unpack'] as const) this.stopTimer(timer)
  }

  // Start and restart

  /** Returns true at cluster setup, but not for a server that restarts with an empty disk. */
  private isFirstBoot() {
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

  shouldResumePrimary() {
    return this.disk.isPrimary && !this.isAutomaticFailover()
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

/** The transitions of a backup or candidate that has heard from no primary for too long. */
const onDetectTimeout = [
  { guard: 'canSelfPromote', target: '#primary', actions: 'selfPromote' },
  { guard: 'isAutomaticFailover', target: '#dryRun', actions: 'startPreVote' },
  { target: '#backup', actions: 'waitForOperator' },
] as const

const onOperator = [
  { guard: 'isReconfigureCommand', actions: 'setSyncStandbys' },
  { guard: 'isForcedPromotion', target: '#primary', actions: 'promoteByOperator' },
  { guard: 'isPromoteCommand', target: '#election', actions: 'forceElection' },
] as const

const rejectStale = { guard: 'hasStaleEpoch', actions: 'rejectStalePrimary' } as const
const grantPreVote = { guard: 'canGrantPreVote', actions: 'grantPreVote' } as const
const otherVoteRequests = [{ guard: 'isPreVote', actions: 'rejectPreVote' }, { actions: 'onVoteRequest' }] as const

/** A primary's transitions on a message from another primary. */
const onRivalPrimary = [
  { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'appendEntries'] },
  rejectStale,
] as const

export const machine = setup(spec, Server).createMachine({
  id: 'primary-backup',
  initial: 'booting',
  on: { snapshotTimeout: { actions: 'takeSnapshot' } },
  states: {
    booting: {
      exit: 'scheduleSnapshot',
      on: {
        start: [
          { guard: 'isInitialPrimary', target: 'primary', actions: 'startAsInitialPrimary' },
          { guard: 'shouldResumePrimary', target: 'primary', actions: 'resumeAsPrimary' },
          { target: 'backup', actions: 'startAsBackup' },
        ],
      },
    },
    backup: {
      id: 'backup',
      entry: 'becomeBackup',
      on: {
        ship: [rejectStale, { actions: 'appendEntries' }],
        heartbeat: [rejectStale, { actions: 'appendEntries' }],
        requestVote: [grantPreVote, ...otherVoteRequests],
        detectTimeout: onDetectTimeout,
        request: { actions: 'redirectToPrimary' },
        op: onOperator,
      },
    },
    candidate: {
      initial: 'dryRun',
      on: {
        ship: [rejectStale, { target: 'backup', actions: 'appendEntries' }],
        heartbeat: [rejectStale, { target: 'backup', actions: 'appendEntries' }],
        requestVote: [
          { guard: 'hasHigherEpoch', target: 'backup', actions: 'onVoteRequest' },
          grantPreVote,
          ...otherVoteRequests,
        ],
        vote: { guard: 'hasHigherEpoch', target: 'backup', actions: 'adoptEpoch' },
        detectTimeout: onDetectTimeout,
        request: { actions: 'redirectToPrimary' },
        op: onOperator,
      },
      states: {
        dryRun: {
          id: 'dryRun',
          on: {
            vote: { guard: 'isPreVoteGranted', actions: 'recordVote' },
            requestVote: {
              guard: 'canGrantPreVote',
              target: '#backup',
              actions: ['grantPreVote', 'withdrawCandidacy'],
            },
          },
          always: { guard: 'hasPreVoteMajority', target: 'election', actions: 'startElection' },
        },
        election: {
          id: 'election',
          on: { vote: { guard: 'isVoteGranted', actions: 'recordVote' } },
          always: { guard: 'hasVoteMajority', target: '#primary', actions: 'winElection' },
        },
      },
    },
    primary: {
      id: 'primary',
      exit: 'stopPrimaryTimers',
      on: {
        ship: onRivalPrimary,
        heartbeat: onRivalPrimary,
        shipAck: [
          { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'adoptEpoch'] },
          { actions: 'onAck' },
        ],
        requestVote: [
          { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'onVoteRequest'] },
          ...otherVoteRequests,
        ],
        heartbeatTimeout: { actions: 'sendHeartbeats' },
        shipTimeout: { actions: 'shipBatch' },
        stepDownTimeout: { guard: 'isAutomaticFailover', target: 'backup', actions: 'stepDown' },
        semiSyncTimeout: { actions: 'fallBackToAsync' },
        unpackTimeout: { actions: 'finishRestore' },
        request: [
          { guard: 'isRestoringSnapshot', actions: 'rejectWhileRestoring' },
          { guard: 'isRestoreRequest', actions: 'startRestore' },
          { guard: 'isWrite', actions: 'onWrite' },
          { guard: 'isRead', actions: 'onRead' },
          { actions: 'rejectRequest' },
        ],
        op: { guard: 'isReconfigureCommand', actions: 'setSyncStandbys' },
      },
    },
  },
})
