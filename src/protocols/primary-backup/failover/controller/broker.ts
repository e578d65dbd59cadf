import { setup, type Micros, type StateOf } from '#kit'
import { InSyncServer } from '../../ack/in-sync.ts'
import { mergeEntries, type Entry } from '../../replicated-log.ts'
import { spec, type On } from '../../spec.ts'

export type BrokerState = StateOf<Broker>

/** A server that keeps a session with the controller, and takes the role that the controller gives it. */
class Broker extends InSyncServer {
  incarnation: Micros = 0

  startSession() {
    // Only the first process may have the incarnation 0, even if it restarts at once.
    this.incarnation = this.isFirstBoot() ? 0 : Math.max(1, this.now)
    this.renewSession()
  }

  renewSession() {
    const { incarnation, metadata } = this
    this.send(this.controller, { type: 'brokerHeartbeat', incarnation, version: metadata.version })
    this.startTimer('brokerHeartbeat', this.config.heartbeatMs)
  }

  isNewMetadata({ message: { metadata } }: On<'isrUpdate'>) {
    return metadata.version > this.metadata.version && metadata.epoch >= this.disk.epoch
  }

  /** An election from before a restart does not count, because the server may have lost data since. */
  isElected(event: On<'isrUpdate'>) {
    const { primary, epoch, incarnations } = event.message.metadata
    const isThisProcess = primary === this.self && incarnations[this.self] === this.incarnation
    const hasTakenOver = epoch === this.disk.epoch && this.disk.isPrimary
    return this.isNewMetadata(event) && isThisProcess && !hasTakenOver
  }

  isDeposed(event: On<'isrUpdate'>) {
    return this.isNewMetadata(event) && event.message.metadata.primary !== this.self
  }

  storeMetadata({ message: { metadata } }: On<'isrUpdate'>) {
    this.metadata = metadata
    this.proposedIsr = null
  }

  followElected() {
    const { primary, epoch } = this.metadata
    this.advanceEpoch(epoch)
    this.knownPrimary = primary === this.self ? null : primary
  }

  takeOver() {
    const { epoch } = this.metadata
    this.becomePrimary()
    this.beginEpoch(epoch)
    this.epochStartIndex = this.disk.log.length
    this.note('brokerLeads', { epoch })
  }

  /** The rule `fencing` has no switch with a controller, so it is always on. */
  override hasStaleEpoch({ message }: On<'ship' | 'heartbeat'>) {
    return message.epoch < this.disk.epoch
  }

  resign() {
    this.note('brokerResigns')
  }

  advanceWatermark() {
    this.commit()
  }

  /** After an unclean election, a backup may have to discard entries that were committed. */
  protected override store(length: number, entries: readonly Entry[]) {
    const { log } = this.disk
    const { removed } = mergeEntries(log, length, entries)
    this.commitIndex = Math.min(this.commitIndex, log.length - removed.length)
    super.store(length, entries)
  }
}

const takeOver = ['storeMetadata', 'takeOver', 'advanceWatermark'] as const
const rejectStale = { guard: 'hasStaleEpoch', actions: 'rejectStalePrimary' } as const
const onRivalPrimary = [
  { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'appendEntries'] },
  rejectStale,
] as const

export const brokerMachine = setup(spec, Broker).createMachine({
  id: 'broker',
  initial: 'booting',
  states: {
    booting: {
      exit: 'startSession',
      on: {
        start: [
          { guard: 'isInitialPrimary', target: 'primary', actions: 'startAsInitialPrimary' },
          { target: 'backup', actions: 'startAsBackup' },
        ],
      },
    },
    backup: {
      entry: 'becomeBackup',
      on: {
        ship: [rejectStale, { actions: 'appendEntries' }],
        heartbeat: [rejectStale, { actions: 'appendEntries' }],
        isrUpdate: [
          { guard: 'isElected', target: 'primary', actions: takeOver },
          { guard: 'isNewMetadata', actions: ['storeMetadata', 'followElected'] },
        ],
        brokerHeartbeatTimeout: { actions: 'renewSession' },
        request: { actions: 'redirectToPrimary' },
      },
    },
    primary: {
      exit: 'stopPrimaryTimers',
      on: {
        ship: onRivalPrimary,
        heartbeat: onRivalPrimary,
        shipAck: [
          { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'adoptEpoch'] },
          { actions: 'onAck' },
        ],
        isrUpdate: [
          { guard: 'isElected', actions: takeOver },
          { guard: 'isDeposed', target: 'backup', actions: ['storeMetadata', 'resign', 'followElected'] },
          { guard: 'isNewMetadata', actions: ['storeMetadata', 'advanceWatermark'] },
        ],
        brokerHeartbeatTimeout: { actions: ['renewSession', 'removeLaggingBackups'] },
        heartbeatTimeout: { actions: 'sendHeartbeats' },
        shipTimeout: { actions: 'shipBatch' },
        request: [
          { guard: 'hasTooFewInSync', actions: 'rejectWrite' },
          { guard: 'isWrite', actions: 'onWrite' },
          { guard: 'isRead', actions: 'readCommitted' },
          { actions: 'rejectRequest' },
        ],
      },
    },
  },
})
