import { chunkedListAt, joinWithAnd, getOtherMembers, type Micros, type NodeId } from '#kit'
import { getInitialMetadata } from '../failover/controller/metadata.ts'
import { getManagedServers, getManagerNode } from '../failover/manager-nodes.ts'
import { DEFAULT_KEY, Server, type UnackedWrite } from '../server.ts'
import type { On } from '../spec.ts'

/** A backup that reaches `targetLength` has everything that the primary had at `targetAt`. */
interface Lag {
  readonly caughtUpAt: Micros
  readonly targetLength: number
  readonly targetAt: Micros
}

/** Returns the minimum size of the ISR. As in Kafka, it is at most the number of replicas. */
export const getMinIsr = ({ minIsr }: { readonly minIsr: number }, replicas: readonly NodeId[]): number =>
  Math.min(minIsr, replicas.length)

/** A primary that waits for its in-sync replicas (ISR), as in Kafka. `commitIndex` is the high watermark. */
export class InSyncServer extends Server {
  override readonly members = getManagedServers(this.boot)
  readonly controller = getManagerNode(this.boot)
  /** The latest metadata from the controller. */
  metadata = getInitialMetadata(this.members)
  /** The ISR that the primary has requested, until it receives newer metadata. */
  proposedIsr: readonly NodeId[] | null = null
  /** The index of the no-op that opened the primary's epoch. The first epoch has none. */
  epochStartIndex = 0
  lags: Readonly<Record<NodeId, Lag>> = {}

  protected override becomePrimary() {
    super.becomePrimary()
    this.lags = Object.fromEntries(getOtherMembers(this).map((id) => [id, this.createLag(this.now)]))
  }

  // Writes and the high watermark

  private isUnderMinIsr() {
    return this.metadata.isr.length < getMinIsr(this.config, this.members)
  }

  hasTooFewInSync(event: On<'request'>) {
    return this.isWrite(event) && this.config.acks === 'all' && this.isUnderMinIsr()
  }

  rejectWrite({ from: client, message: { id } }: On<'request'>) {
    this.send(client, { type: 'redirect', id, reason: 'not enough replicas' })
    this.note('isrTooSmall', { client, isr: joinWithAnd(this.metadata.isr), min: getMinIsr(this.config, this.members) })
  }

  /** Waits for both the old and the proposed ISR, because the controller may elect from either. */
  protected override getReplicatedLength() {
    if (this.isUnderMinIsr()) return this.commitIndex

    const replicas = [...this.metadata.isr, ...(this.proposedIsr ?? [])]
    return Math.max(this.commitIndex, Math.min(...replicas.map((id) => this.getAckedLength(id))))
  }

  private getAckedLength(id: NodeId) {
    return this.backups[id]?.ackedLength ?? this.disk.log.length
  }

  protected override canAcknowledge({ length }: UnackedWrite, highWatermark: number) {
    return this.config.acks === '1' || length <= highWatermark
  }

  protected override shipsImmediately() {
    return this.config.acks === 'all' || super.shipsImmediately()
  }

  /** A new primary does not know which of its entries are committed until its high watermark has reached them all. */
  readCommitted({ from: client, message: { id, key = DEFAULT_KEY } }: On<'request'>) {
    if (this.commitIndex < this.epochStartIndex - 1) {
      this.send(client, { type: 'redirect', id, reason: 'not ready' })
      return this.note('watermarkBehind', { client })
    }

    this.send(client, { type: 'response', id, outcome: 'ok', value: this.findCommittedValue(key) })
  }

  private findCommittedValue(key: string) {
    for (let i = this.commitIndex - 1; i >= 0; i--) {
      const write = chunkedListAt(this.disk.log, i)?.write
      if (write?.key === key) return write.value
    }
    return null
  }

  // Growing and shrinking the ISR

  private createLag(caughtUpAt: Micros): Lag {
    return { caughtUpAt, targetLength: this.disk.log.length, targetAt: this.now }
  }

  protected override afterAck(backup: NodeId) {
    const acked = this.getAckedLength(backup)
    const lag = this.lags[backup]
    if (lag && acked >= lag.targetLength) {
      const caughtUpAt = acked === this.disk.log.length ? this.now : lag.targetAt
      this.lags = { ...this.lags, [backup]: this.createLag(caughtUpAt) }
    }

    const { isr, fenced } = this.metadata
    const hasCaughtUp = acked >= Math.max(this.commitIndex, this.epochStartIndex)
    if (this.proposedIsr || !hasCaughtUp || isr.includes(backup) || fenced.includes(backup)) return

    this.proposeIsr(this.members.filter((id) => id === backup || isr.includes(id)))
    this.note('isrCaughtUp', { backup })
  }

  /** Only one change is pending at a time. Its request is repeated, because it may have been lost. */
  removeLaggingBackups() {
    // The settings may have changed since the last message.
    this.commit()
    if (this.proposedIsr) return this.proposeIsr(this.proposedIsr)

    const { isr } = this.metadata
    const lagging = isr.filter((id) => this.isLagging(id))
    if (lagging.length === 0) return

    this.proposeIsr(isr.filter((id) => !lagging.includes(id)))
    this.note('isrLagging', { backups: joinWithAnd(lagging), lagMs: this.config.isrLagMs })
  }

  /** A backup that has the whole log never lags, even if it does not respond. */
  private isLagging(id: NodeId) {
    const lagMs = this.getMsSince(this.lags[id]?.caughtUpAt ?? this.now)
    return this.getAckedLength(id) < this.disk.log.length && lagMs > this.config.isrLagMs
  }

  private proposeIsr(isr: readonly NodeId[]) {
    this.proposedIsr = isr
    this.send(this.controller, { type: 'alterIsr', isr, version: this.metadata.version })
  }
}
