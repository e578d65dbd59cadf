import { getOtherMembers } from '#kit'
import { Server, type UnackedWrite } from '../server.ts'
import type { On } from '../spec.ts'

/** A primary that can wait for a majority (MongoDB), or for all of its synchronous backups (PostgreSQL). */
export class SyncServer extends Server {
  protected override getReplicatedLength() {
    if (this.config.ack !== 'sync') return super.getReplicatedLength()

    const own = this.disk.log.length
    const standbys = this.disk.syncStandbys ?? this.members
    return Math.min(own, ...standbys.map((id) => this.backups[id]?.ackedLength ?? own))
  }

  protected override canAcknowledge({ length }: UnackedWrite, replicatedLength: number) {
    return this.config.ack === 'async' || this.check('isReplicated', length <= replicatedLength)
  }

  /** A primary that waits for its backups does not batch writes. */
  protected override shipsImmediately() {
    return this.config.ack !== 'async' || super.shipsImmediately()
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
}
