import { getOtherMembers, joinWithAnd, msToMicros, type Micros, type NodeId, type StateOf } from '#kit'
import { Server } from '../../server.ts'
import type { On } from '../../spec.ts'
import { getManagedServers, getManagerNode } from '../manager-nodes.ts'

type Request = On<'leaseRenew' | 'leaseAcquire' | 'raceQuery' | 'failsafeCheck'>['message']
type Response = On<'leaseReply' | 'raceStatus' | 'failsafeAck'>

export type State = StateOf<LeaseServer>

/** A server that is primary only while it can renew a lease in a store. It follows Patroni's loop in `ha.py`. */
export class LeaseServer extends Server {
  readonly leaseStore = getManagerNode(this.boot)
  override readonly members = getManagedServers(this.boot)
  /** The open request, and the nodes that have not responded to it. */
  request: Request | null = null
  awaited: readonly NodeId[] = []
  /** Primary only: when its next renewal is due, and whether it is primary because of its last failsafe check. */
  renewAt: Micros = 0
  isFailsafe = false
  /** Backup only: it does not request the lease before this time, because a primary may rely on its failsafe ack. */
  failsafeUntil: Micros = 0

  /** With asynchronous replication, PostgreSQL commits a write on the primary alone. */
  protected override getReplicatedLength() {
    return this.disk.log.length
  }

  override hasStaleEpoch({ message }: On<'ship' | 'heartbeat'>) {
    return message.epoch < this.disk.epoch
  }

  // Requests to the store and to the other members

  private ask(nodes: readonly NodeId[], request: Request, timeoutMs: number) {
    this.request = request
    this.awaited = nodes
    this.sendOpenRequest()
    this.startTimer('leaseResponse', timeoutMs)
  }

  private askWithRetry(nodes: readonly NodeId[], type: Exclude<Request['type'], 'raceQuery'>) {
    const { leaseRetryMs } = this.config
    this.ask(nodes, { type, askedAt: this.now, epoch: this.disk.epoch }, leaseRetryMs)
    this.startTimer('leaseRetry', leaseRetryMs / 2)
  }

  private askStore(type: 'leaseRenew' | 'leaseAcquire') {
    this.renewAt = this.now + msToMicros(this.config.leaseLoopMs)
    this.askWithRetry([this.leaseStore], type)
  }

  sendOpenRequest() {
    if (!this.request) return
    for (const id of this.awaited) this.send(id, this.request)
  }

  isAwaited({ from, message }: Response) {
    return message.askedAt === this.request?.askedAt && this.awaited.includes(from)
  }

  isGranted(event: On<'leaseReply'>) {
    return this.isAwaited(event) && event.message.granted && event.message.epoch >= this.disk.epoch
  }

  recordResponse({ from }: Response) {
    this.awaited = this.awaited.filter((id) => id !== from)
  }

  hasAllResponses() {
    return this.awaited.length === 0
  }

  private closeRequest() {
    this.request = null
    this.awaited = []
    this.stopTimer('leaseRetry')
    this.stopTimer('leaseResponse')
  }

  // Primary

  renewLease() {
    this.askStore('leaseRenew')
  }

  scheduleRenewal() {
    this.closeRequest()
    this.startTimerUntil('leaseLoop', this.renewAt)
  }

  confirmRenewal() {
    if (this.isFailsafe) this.note('failsafeEnds')
    this.isFailsafe = false
    this.scheduleRenewal()
  }

  mustDemote() {
    return this.rule('demote-without-lease')
  }

  demoteAfterTimeout() {
    this.note('leaseNotRenewed', { waitedMs: this.getMsSince(this.request?.askedAt ?? this.now) })
  }

  demoteAfterDenial() {
    this.note('leaseLost')
  }

  leavePrimaryRole() {
    this.stopPrimaryTimers()
    this.knownPrimary = null
    this.isFailsafe = false
  }

  // Failsafe mode. A majority is not enough, because a single backup that reaches the store can acquire the lease.

  isFailsafeMode() {
    return this.config.failsafe === 'on'
  }

  startFailsafeCheck() {
    this.askWithRetry(getOtherMembers(this), 'failsafeCheck')
  }

  passFailsafeCheck() {
    this.note('failsafeHolds', {}, this.isFailsafe ? 'routine' : 'significant')
    this.isFailsafe = true
    this.scheduleRenewal()
  }

  demoteAfterFailsafeCheck() {
    this.note('failsafeFails', { silent: joinWithAnd(this.awaited) })
  }

  isFromCurrentTerm({ message }: On<'failsafeCheck'>) {
    return message.epoch >= this.disk.epoch
  }

  acknowledgeFailsafeCheck({ from, message: { askedAt, epoch } }: On<'failsafeCheck'>) {
    this.advanceEpoch(epoch)
    this.postponeRace()
    this.send(from, { type: 'failsafeAck', askedAt })
  }

  private postponeRace() {
    this.failsafeUntil = this.now + msToMicros(this.config.leaseTtlMs)
  }

  // Backup

  /** Unlike in Patroni, a restarted backup allows for a failsafe ack that it may have sent before its crash. */
  override startAsBackup() {
    if (this.isFailsafeMode() && !this.isFirstBoot() && !this.disk.isPrimary) this.postponeRace()
    super.startAsBackup()
    this.readLease()
  }

  override becomeBackup() {
    super.becomeBackup()
    this.closeRequest()
    this.startTimer('leaseLoop', this.config.leaseLoopMs)
  }

  readLease() {
    this.send(this.leaseStore, { type: 'leaseRead' })
    this.startTimer('leaseLoop', this.config.leaseLoopMs)
  }

  /** A server that has lost its disk must first follow a primary. */
  private isEligible() {
    return this.disk.epoch > 0 && this.now >= this.failsafeUntil
  }

  canResumeLease({ message }: On<'leaseStatus'>) {
    return message.holder === this.self && this.isEligible()
  }

  // The leader race. Members that do not respond are ignored, so it needs no majority.

  canJoinRace({ message }: On<'leaseStatus'>) {
    return message.holder === null && this.isEligible()
  }

  joinRace() {
    this.knownPrimary = null
    this.note('leaseRace')
    this.ask(getOtherMembers(this), { type: 'raceQuery', askedAt: this.now }, this.config.leaseRetryMs / 2)
  }

  reportStatus({ from, message: { askedAt } }: On<'raceQuery'>) {
    const isPrimary = this.knownPrimary === this.self
    this.send(from, { type: 'raceStatus', askedAt, isPrimary, length: this.disk.log.length })
  }

  /** Compares only the log positions, as Patroni does without `check_timeline`. */
  isPrimaryOrAhead(event: On<'raceStatus'>) {
    const { isPrimary, length } = event.message
    return this.isAwaited(event) && (isPrimary || length > this.disk.log.length)
  }

  leaveRace({ from, message }: On<'raceStatus'>) {
    this.note(message.isPrimary ? 'leaseLeftToPrimary' : 'leaseLeftToLongerLog', { member: from })
  }

  acquireLease() {
    this.askStore('leaseAcquire')
  }

  loseRace() {
    this.note('leaseDenied')
  }

  promoteWithLease({ message: { epoch } }: On<'leaseReply'>) {
    this.becomePrimary()
    this.note('leaseAcquired', { epoch })
    this.beginEpoch(epoch)
    this.commit()
    this.scheduleRenewal()
  }
}
