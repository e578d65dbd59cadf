import { microsToMs, type Micros } from '#kit'
import { Server } from '../server.ts'
import type { On } from '../spec.ts'

/** A primary that never waits for a replica, but rejects writes while too few have responded recently (Redis). */
export class MinReplicasServer extends Server {
  /** The number of replicas whose lag was within the limit at the last count. */
  goodReplicas = 0
  isRejectingWrites = false

  /** Counts lag in whole periods, as `refreshGoodSlavesCount` in Redis's replication.c counts whole seconds. */
  protected countGoodReplicas() {
    const { monitorPeriodMs, minReplicasMaxLagMs, minReplicasToWrite } = this.config
    const roundDownToMs = (time: Micros) => Math.floor(microsToMs(time) / monitorPeriodMs) * monitorPeriodMs
    const lagsMs = Object.values(this.backups).map(
      ({ lastAckAt }) => roundDownToMs(this.now) - roundDownToMs(lastAckAt),
    )

    this.goodReplicas = lagsMs.filter((lagMs) => lagMs <= minReplicasMaxLagMs).length
    this.isRejectingWrites = this.goodReplicas < minReplicasToWrite
  }

  hasTooFewGoodReplicas(event: On<'request'>) {
    return this.isWrite(event) && this.goodReplicas < this.config.minReplicasToWrite
  }

  /** Rejects only this attempt. An earlier attempt of the same write may be in the log. */
  rejectWithNoReplicas({ from: client, message: { id } }: On<'request'>) {
    this.send(client, { type: 'redirect', id, reason: 'not enough replicas' })
    this.note('tooFewGoodReplicas', {
      client,
      good: this.goodReplicas,
      need: this.config.minReplicasToWrite,
    })
  }

  /** No entry is ever committed: a full resynchronization can erase it, however many servers have it. */
  protected override getReplicatedLength() {
    return 0
  }
}
