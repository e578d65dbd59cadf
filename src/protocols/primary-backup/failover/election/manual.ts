import { countWithNoun } from '#kit'
import { SemiSyncServer } from '../../ack/semi-synchronous.ts'
import type { On } from '../../spec.ts'

/** Manual failover: a backup notices that the primary is silent, but only an operator can promote it. */
export class ManualServer extends SemiSyncServer {
  protected override resetFailureTimer() {
    this.startTimer('detect', this.config.detectMs)
  }

  waitForOperator() {
    const leader = this.knownPrimary
    if (leader !== null) this.note('waitsForOperator', { leader, silentMs: this.getMsSince(this.lastHeardAt) })
    this.knownPrimary = null
    this.resetFailureTimer()
  }

  isPromoteCommand({ op }: On<'op'>) {
    return op.op === 'promote'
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

  protected override becomePrimary() {
    this.stopTimer('detect')
    super.becomePrimary()
  }
}
