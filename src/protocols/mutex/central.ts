import { setup, type NodeId } from '#kit'
import { formatList, MutexNode, otherEvents, Process } from './process.ts'
import { getCoordinator } from './settings.ts'
import { spec, type On } from './spec.ts'

/** The central server algorithm (Coulouris et al., "Distributed Systems", 5th edition, §15.2). */

class CentralProcess extends Process {
  readonly kind = 'central'
  readonly coordinator = getCoordinator(this.boot)

  sendRequest() {
    this.note('asksCoordinator')
    this.send(this.coordinator, { type: 'request' })
  }

  sendRelease() {
    this.send(this.coordinator, { type: 'release' })
  }
}

export const centralProcess = setup(spec, CentralProcess).createMachine({
  id: 'process',
  initial: 'released',
  on: otherEvents,
  states: {
    released: { on: { op: { guard: 'isValidRequest', target: 'wanted', actions: ['createRequest', 'sendRequest'] } } },
    wanted: { on: { grant: { target: 'held' } } },
    held: { entry: 'enter', on: { exitTimeout: { target: 'released', actions: ['exit', 'sendRelease'] } } },
  },
})

interface Lock {
  readonly holder: NodeId | null
  readonly queue: readonly NodeId[]
}

const FREE: Lock = { holder: null, queue: [] }

class Coordinator extends MutexNode {
  readonly kind = 'coordinator'
  readonly isRestarted = this.boot.previousContext !== undefined
  disk = (this.boot.config.rules['durable-coordinator'] && (this.boot.disk as Lock | undefined)) || FREE

  isFree() {
    return this.disk.holder === null
  }

  isGranted() {
    return !this.isFree()
  }

  grant({ from }: On<'request'>) {
    this.disk = { holder: from, queue: [] }
    this.note('grants', { to: from })
    this.send(from, { type: 'grant' })
  }

  enqueue({ from }: On<'request'>) {
    const { holder, queue } = this.disk
    this.disk = { holder, queue: [...queue, from] }
    this.note('queues', { from, holder: holder ?? '', position: queue.length + 1 })
  }

  isFromHolder({ from }: On<'release'>) {
    return from === this.disk.holder
  }

  grantNext({ from }: On<'release'>) {
    const { queue } = this.disk
    const [next = null, ...rest] = queue
    this.disk = { holder: next, queue: rest }
    this.check('hasWaiting', next !== null, () => `queue: ${formatList(queue)}`)
    if (next === null) return this.note('becomesFree', { from })
    this.note('grantsNext', { from, to: next })
    this.send(next, { type: 'grant' })
  }

  recover() {
    if (!this.isRestarted) return
    const { holder, queue } = this.disk
    if (this.rule('durable-coordinator'))
      return this.note('recovers', { holder: holder ?? 'none', queue: formatList(queue) })
    // Overwrites the old lock on the disk.
    this.disk = { holder, queue }
    this.note('forgets', {}, 'surprising')
  }

  refuseCommand() {
    this.note('doesNotCompete', { job: this.kind })
  }
}

export const coordinator = setup(spec, Coordinator).createMachine({
  id: 'coordinator',
  initial: 'free',
  on: otherEvents,
  states: {
    free: {
      on: { start: { actions: 'recover' }, request: { actions: 'grant' } },
      always: { guard: 'isGranted', target: 'granted' },
    },
    granted: {
      on: { request: { actions: 'enqueue' }, release: { guard: 'isFromHolder', actions: 'grantNext' } },
      always: { guard: 'isFree', target: 'free' },
    },
  },
})
