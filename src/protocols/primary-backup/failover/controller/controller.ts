import { joinWithAnd, microsToMs, msToMicros, ProtocolNode, setup, type Micros, type NodeId, type StateOf } from '#kit'
import { spec, type On } from '../../spec.ts'
import { getManagedServers } from '../manager-nodes.ts'
import { getInitialMetadata, type Metadata } from './metadata.ts'

export type ControllerState = StateOf<Controller>

/** Stores the ISR and elects the primary, like Kafka's controller without eligible leader replicas (KIP-966). */
class Controller extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly manager = this.boot.config.manager
  readonly brokers = getManagedServers(this.boot)
  readonly hasBootedEmpty = this.boot.disk === undefined
  disk = (this.boot.disk as Metadata | undefined) ?? getInitialMetadata(this.brokers)
  /** The sessions of the brokers that are not fenced, in the order in which they expire. */
  sessions: readonly { readonly broker: NodeId; readonly renewedAt: Micros }[] = []

  hasLostMetadata() {
    return this.hasBootedEmpty && this.now > 0
  }

  reportLostMetadata() {
    this.note('controllerEmpty')
  }

  /** Writes the metadata to the disk, and gives every broker that is not fenced a full session. */
  activate() {
    this.disk = { ...this.disk }
    this.sessions = this.getUnfenced().map((broker) => ({ broker, renewedAt: this.now }))
    this.awaitExpiry()
  }

  private getUnfenced() {
    return this.brokers.filter((id) => !this.disk.fenced.includes(id))
  }

  private awaitExpiry() {
    const [oldest] = this.sessions
    if (oldest) this.startTimerUntil('brokerSession', oldest.renewedAt + msToMicros(this.config.brokerSessionMs))
  }

  /** A restarted broker must wait until its old session has expired, which removes it from the ISR. */
  canRenewSession({ from, message: { incarnation } }: On<'brokerHeartbeat'>) {
    const registered = this.disk.incarnations[from] ?? Infinity
    return this.disk.fenced.includes(from) ? incarnation >= registered : incarnation === registered
  }

  onBrokerHeartbeat({ from: broker, message: { incarnation, version } }: On<'brokerHeartbeat'>) {
    this.sessions = [...this.sessions.filter((other) => other.broker !== broker), { broker, renewedAt: this.now }]
    this.awaitExpiry()

    const { fenced, incarnations } = this.disk
    if (fenced.includes(broker)) {
      this.change({
        fenced: fenced.filter((id) => id !== broker),
        incarnations: { ...incarnations, [broker]: incarnation },
      })
      this.note('brokerRegistered', { broker })
    }
    if (this.disk.primary === null) this.elect()

    if (this.disk !== this.before.disk) this.publish()
    else if (version < this.disk.version) this.publish([broker])
  }

  fenceBroker() {
    const [expired, ...others] = this.sessions
    if (!expired) return
    this.sessions = others
    this.awaitExpiry()

    const { broker, renewedAt } = expired
    const { fenced, isr, primary } = this.disk
    this.change({ fenced: [...fenced, broker] })
    this.note('brokerFenced', { broker, silentMs: Math.round(microsToMs(this.now - renewedAt)) })
    if (isr.length > 1 && isr.includes(broker)) this.setIsr(isr.filter((id) => id !== broker))

    if (broker === primary) {
      this.change({ primary: null })
      this.elect()
      if (this.disk.primary === null) this.note('isrOffline', { last: broker })
    }
    this.publish()
  }

  /** Elects the first suitable broker. The controller does not compare logs. */
  private elect() {
    const { isr } = this.disk
    const candidates = this.getUnfenced()
    const primary = candidates.find((id) => isr.includes(id)) ?? candidates[0]
    if (primary === undefined) return

    const isClean = isr.includes(primary)
    this.line('isrCandidate', () => primary)
    if (!this.check('no-unclean-election', isClean, () => `the ISR is ${joinWithAnd(isr)}`)) return

    const epoch = this.disk.epoch + 1
    this.change({ primary, epoch, isr: isClean ? isr : [primary] })
    if (isClean) this.note('isrElected', { primary, epoch })
    else this.note('isrBypassed', { primary, epoch }, 'surprising')
  }

  /** A primary with outdated metadata gets the current one after its next heartbeat. */
  onAlterIsr({ from, message: { isr, version } }: On<'alterIsr'>) {
    const isCurrent = from === this.disk.primary && version === this.disk.version
    if (!this.check('isrIsCurrent', isCurrent, () => `version ${version}, latest ${this.before.disk.version}`)) return

    this.setIsr(isr)
    this.publish()
  }

  private setIsr(isr: readonly NodeId[]) {
    this.change({ isr })
    this.note('isrChanged', { isr: joinWithAnd(isr) })
  }

  /** The changes of one step share a version. */
  private change(changes: Partial<Metadata>) {
    this.disk = { ...this.disk, ...changes, version: this.before.disk.version + 1 }
  }

  private publish(brokers = this.brokers) {
    for (const id of brokers) this.send(id, { type: 'isrUpdate', metadata: this.disk })
  }

  redirectToPrimary({ from, message: { id } }: On<'request'>) {
    const { primary } = this.disk
    this.send(from, { type: 'redirect', id, ...(primary !== null && { leader: primary }) })
  }
}

export const controllerMachine = setup(spec, Controller).createMachine({
  id: 'controller',
  initial: 'booting',
  states: {
    booting: {
      on: {
        start: [
          { guard: 'hasLostMetadata', target: 'unformatted', actions: 'reportLostMetadata' },
          { target: 'active', actions: 'activate' },
        ],
      },
    },
    active: {
      on: {
        brokerHeartbeat: { guard: 'canRenewSession', actions: 'onBrokerHeartbeat' },
        brokerSessionTimeout: { actions: 'fenceBroker' },
        alterIsr: { actions: 'onAlterIsr' },
        request: { actions: 'redirectToPrimary' },
      },
    },
    unformatted: {},
  },
})
