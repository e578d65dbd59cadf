import { msToMicros, type NodeId } from '#kit'
import type { UnackedWrite } from '../server.ts'
import { SyncServer } from './synchronous.ts'

/** A primary that can also wait for one backup, and for a limited time (MySQL). */
export class SemiSyncServer extends SyncServer {
  /** Whether semi-synchronous replication timed out and fell back to asynchronous. */
  isAsyncFallback = false

  protected override getReplicatedLength() {
    if (this.config.ack !== 'semi-sync') return super.getReplicatedLength()
    return Math.max(0, ...Object.values(this.backups).map((backup) => backup.ackedLength))
  }

  protected override canAcknowledge(write: UnackedWrite, replicatedLength: number) {
    if (this.config.ack !== 'semi-sync' || !this.isAsyncFallback) return super.canAcknowledge(write, replicatedLength)

    this.line('isReplicated', () => 'not waiting, because an earlier wait timed out')
    return true
  }

  protected override commit() {
    super.commit()
    this.updateSemiSyncTimer()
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

  protected override afterAck(from: NodeId) {
    if (!this.isAsyncFallback || this.backups[from]?.ackedLength !== this.disk.log.length) return

    this.isAsyncFallback = false
    this.note('waitsAgain', { from })
  }

  override stopPrimaryTimers() {
    super.stopPrimaryTimers()
    this.stopTimer('semiSync')
  }

  override becomeBackup() {
    super.becomeBackup()
    this.isAsyncFallback = false
  }
}
