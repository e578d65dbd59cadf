import {
  countWithNoun,
  highestReachedByMajority,
  majorityOf,
  msToMicros,
  type Micros,
  type NodeId,
  type StateOf,
} from '#kit'
import {
  getEpochAt,
  getLogEndPosition,
  isLogUpToDate,
  isSameLogEnd,
  type LogEndPosition,
} from '../../replicated-log.ts'
import type { On } from '../../spec.ts'
import { ManualServer } from './manual.ts'
import { getArbiter, getDataServers, getVoters, getWriteMajority, parseServerList } from './members.ts'

const formatLogEnd = ({ length, lastEpoch }: LogEndPosition): string =>
  length === 0 ? 'empty log' : `last term ${lastEpoch}, index ${length}`

export type State = StateOf<ElectingServer>

/** Automatic failover, as in a MongoDB replica set. It extends manual failover, because a run can switch between them. */
export class ElectingServer extends ManualServer {
  override readonly members = getDataServers(this.boot.config, this.boot.members)
  readonly voters = getVoters(this.boot.config, this.boot.members)
  readonly arbiter = getArbiter(this.boot.config, this.boot.members)
  /** Primary only: the time of the arbiter's last response. */
  arbiterAckAt: Micros = 0
  /** Candidate only: the servers that granted their vote. */
  votes: readonly NodeId[] = []

  isAutomaticFailover() {
    return this.config.failover === 'automatic'
  }

  isForcedPromotion(event: On<'op'>) {
    return this.isPromoteCommand(event) && (!this.isAutomaticFailover() || !this.rule('majority-to-promote'))
  }

  shouldResumePrimary() {
    return this.disk.isPrimary && !this.isAutomaticFailover()
  }

  /** Randomizes the timeout to avoid split votes (Raft §5.2). */
  protected override resetFailureTimer() {
    const { detectMs } = this.config
    const mayBeCandidate = this.isAutomaticFailover() && !this.isNeverPromoted()
    if (mayBeCandidate) this.startTimer('detect', detectMs, detectMs * 1.5)
    else super.resetFailureTimer()
  }

  isNeverPromoted() {
    const isExcluded = parseServerList(this.config.neverPromote, this.members).includes(this.self)
    return this.isAutomaticFailover() && (isExcluded || this.isNonVoting())
  }

  isNonVoting() {
    return !this.voters.includes(this.self)
  }

  rejectPromotion() {
    this.note('rejectsPromotion')
  }

  stayBackup() {
    const leader = this.knownPrimary
    if (leader !== null) this.note('staysBackup', { leader, silentMs: this.getMsSince(this.lastHeardAt) })
    this.knownPrimary = null
    this.resetFailureTimer()
  }

  // The pre-vote. As in MongoDB, this dry run comes before the election, so that a server that
  // returns from a partition does not depose the primary.

  startPreVote() {
    const epoch = this.disk.epoch + 1
    const leader = this.knownPrimary ?? 'a primary'
    this.becomeCandidate()
    this.note('soundsOut', { leader, silentMs: this.getMsSince(this.lastHeardAt), epoch })
    this.askVoters(epoch, true)
  }

  private askVoters(epoch: number, dryRun: boolean) {
    const request = { type: 'requestVote', epoch, dryRun, ...getLogEndPosition(this.disk.log) } as const
    for (const id of this.voters) if (id !== this.self) this.send(id, request)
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

  // The election. Each server persists one vote per epoch before sending it.

  startElection() {
    this.becomeCandidate()
    this.note('stands', {
      votes: this.before.votes.length,
      members: this.describeVoterCount(),
      epoch: this.disk.epoch + 1,
    })
    this.requestVotes()
  }

  /** Completes “2 of … servers”. */
  private describeVoterCount() {
    return this.config.nonVoting === '' ? this.voters.length : `${this.voters.length} voting`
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
    this.askVoters(epoch, false)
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
    const { votes, voters } = this
    const majority = majorityOf(voters.length)
    return this.check(
      line,
      votes.length >= majority,
      () => `${votes.length} of ${voters.length}; a majority is ${majority}`,
    )
  }

  winElection() {
    const { votes, disk } = this
    const entries = countWithNoun(disk.log.length, 'entry', 'entries')
    this.becomePrimary()
    this.note('elected', { votes: votes.length, members: this.describeVoterCount(), entries, epoch: disk.epoch })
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

  // The arbiter and non-voting members

  /** Counts only the voters that store data toward a majority. */
  protected override getReplicatedLength(): number {
    const { ack, nonVoting } = this.config
    const areAllEqual = this.arbiter === null && nonVoting === ''
    if (areAllEqual || ack === 'sync' || ack === 'semi-sync') return super.getReplicatedLength()

    const { log, epoch } = this.disk
    const { voters, need } = getWriteMajority(this)
    const lengths = voters.map((id) => this.backups[id]?.ackedLength ?? log.length)
    const reached = lengths.toSorted((a, b) => b - a)[need - 1] ?? 0
    return getEpochAt(log, reached) === epoch ? reached : 0
  }

  /** New entries replace the backups' next heartbeat, but the arbiter still needs one. */
  protected override shipToAll() {
    const { backups } = this
    super.shipToAll()
    if (this.backups !== backups) this.sendHeartbeatToArbiter()
  }

  override sendHeartbeats() {
    super.sendHeartbeats()
    this.sendHeartbeatToArbiter()
  }

  private sendHeartbeatToArbiter() {
    if (this.arbiter !== null) this.send(this.arbiter, { type: 'heartbeat', ...this.getHeader(0) })
  }

  onArbiterAck({ message }: On<'arbiterAck'>) {
    if (message.epoch !== this.disk.epoch) return
    this.arbiterAckAt = this.now
    this.postponeStepDown()
  }

  // Taking over and stepping down

  protected override becomePrimary() {
    super.becomePrimary()
    this.votes = []
    if (this.arbiter !== null) this.arbiterAckAt = this.now
    if (this.isAutomaticFailover() && this.voters.length > 1) this.startTimer('stepDown', this.config.stepDownMs)
  }

  protected override afterAck(from: NodeId) {
    super.afterAck(from)
    this.postponeStepDown()
  }

  /** Postpones the step-down to `stepDownMs` after the latest contact with a majority. */
  private postponeStepDown() {
    if (!this.isAutomaticFailover()) return
    const contactAt = this.getMajorityContactAt(this)
    if (contactAt === this.getMajorityContactAt(this.before)) return
    this.startTimerUntil('stepDown', contactAt + msToMicros(this.config.stepDownMs))
  }

  private getMajorityContactAt({ backups, arbiterAckAt }: ElectingServer): Micros {
    const getContactAt = (id: NodeId) => (id === this.arbiter ? arbiterAckAt : (backups[id]?.lastAckAt ?? this.now))
    return highestReachedByMajority(this.voters.map(getContactAt))
  }

  /** Steps down after losing contact with a majority. Pending writes get no response, as their outcome is unknown. */
  stepDown() {
    const silentMs = this.getMsSince(this.getMajorityContactAt(this))
    this.disk = { ...this.disk, isPrimary: false }
    this.knownPrimary = null
    this.resetFailureTimer()
    this.note('steppedDown', { silentMs, epoch: this.disk.epoch })
  }

  override stopPrimaryTimers() {
    super.stopPrimaryTimers()
    this.stopTimer('stepDown')
  }

  override becomeBackup() {
    super.becomeBackup()
    this.votes = []
  }
}
