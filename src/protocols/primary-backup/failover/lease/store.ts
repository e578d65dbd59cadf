import { ProtocolNode, setup, type NodeId, type NodeState, type StateOf } from '#kit'
import { spec, type On } from '../../spec.ts'

interface Disk {
  /** The server that got the lease last. It is kept after the lease has expired. */
  readonly owner: NodeId | null
  readonly isHeld: boolean
  /** The latest term that the store has given to a server. Terms take the place of PostgreSQL's timelines. */
  readonly epoch: number
}

export type StoreState = StateOf<LeaseStore>

export const getHolder = ({ disk }: StoreState): NodeId | null => (disk.isHeld ? disk.owner : null)

export const isStore = (node: NodeState): node is NodeState<StoreState> => 'watchers' in (node.context as object)

/** One node that stands for a whole consistent store, such as an etcd cluster. Patroni calls it the DCS. */
class LeaseStore extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly manager = this.boot.config.manager
  /** The data servers, which are notified when the lease expires. */
  readonly watchers = this.boot.members.filter((id) => id !== this.self)
  disk = (this.boot.disk as Disk | undefined) ?? { owner: null, isHeld: false, epoch: 0 }

  isNewCluster() {
    return this.now === 0 && this.disk.epoch === 0
  }

  grantFirstLease() {
    this.hold(this.watchers[0] ?? null, 1)
  }

  wasHeld() {
    return this.disk.isHeld
  }

  /** Also runs after a restart, because the store does not know how much of the lease was left. */
  restartLease() {
    this.startDeadline('leaseExpiry', this.config.leaseTtlMs)
  }

  private hold(owner: NodeId | null, epoch: number) {
    if (getHolder(this) !== owner || this.disk.epoch !== epoch) this.disk = { owner, isHeld: true, epoch }
    this.restartLease()
  }

  /** A primary gets an expired lease back, unless another server has had it since. */
  isLastOwner({ from }: On<'leaseRenew'>) {
    return (this.disk.owner ?? from) === from
  }

  extendLease(event: On<'leaseRenew'>) {
    this.hold(event.from, Math.max(this.disk.epoch, event.message.epoch))
    this.reply(event, true)
  }

  isAvailable({ from }: On<'leaseAcquire'>) {
    return (getHolder(this) ?? from) === from
  }

  grantLease(event: On<'leaseAcquire'>) {
    this.hold(event.from, Math.max(this.disk.epoch, event.message.epoch) + 1)
    this.reply(event, true)
  }

  denyLease(event: On<'leaseRenew' | 'leaseAcquire'>) {
    this.reply(event, false)
  }

  private reply({ from, message: { askedAt } }: On<'leaseRenew' | 'leaseAcquire'>, granted: boolean) {
    this.send(from, { type: 'leaseReply', askedAt, epoch: this.disk.epoch, granted })
  }

  expireLease() {
    this.note('leaseExpired', { holder: String(this.disk.owner) })
    this.disk = { ...this.disk, isHeld: false }
    for (const id of this.watchers) this.send(id, { type: 'leaseStatus', holder: null })
  }

  reportHolder({ from }: On<'leaseRead'>) {
    this.send(from, { type: 'leaseStatus', holder: getHolder(this) })
  }

  redirectToHolder({ from, message: { id } }: On<'request'>) {
    const leader = getHolder(this)
    this.send(from, { type: 'redirect', id, ...(leader !== null && { leader }) })
  }
}

export const storeMachine = setup(spec, LeaseStore).createMachine({
  id: 'leaseStore',
  initial: 'free',
  on: {
    leaseRead: { actions: 'reportHolder' },
    leaseRenew: [{ guard: 'isLastOwner', target: '.held', actions: 'extendLease' }, { actions: 'denyLease' }],
    leaseAcquire: [{ guard: 'isAvailable', target: '.held', actions: 'grantLease' }, { actions: 'denyLease' }],
    request: { actions: 'redirectToHolder' },
  },
  states: {
    free: {
      on: {
        start: [
          { guard: 'isNewCluster', target: 'held', actions: 'grantFirstLease' },
          { guard: 'wasHeld', target: 'held', actions: 'restartLease' },
        ],
      },
    },
    held: { on: { leaseExpiryTimeout: { target: 'free', actions: 'expireLease' } } },
  },
})
