import { setup } from '#kit'
import { MutexNode, otherEvents, Process } from './process.ts'
import { getInitialTokenHolder, getResource, getSuccessor } from './settings.ts'
import { spec, type On } from './spec.ts'

/** The ring-based algorithm (Coulouris et al., "Distributed Systems", 5th edition, §15.2). */

class RingProcess extends Process {
  readonly kind = 'token-ring'
  readonly successor = getSuccessor(this.boot)
  readonly resource = getResource(this.boot)
  readonly createsTokens = this.self === getInitialTokenHolder(this.boot)
  readonly isRestarted = this.boot.previousContext !== undefined
  /** The generation of the token that the node holds. */
  token: number | null = null
  highestGeneration = 0

  awaitToken() {
    this.note('wantsToken')
  }

  hasToken() {
    return this.token !== null
  }

  takeToken({ message: { generation } }: On<'token'>) {
    this.token = generation
    this.highestGeneration = Math.max(this.highestGeneration, generation)
    if (this.regeneratesTokens()) this.stopTimer('token')
  }

  writeToResource() {
    if (this.resource !== null && this.token !== null)
      this.send(this.resource, { type: 'write', generation: this.token })
  }

  /** The only node of a ring keeps the token. */
  canPassToken() {
    return this.hasToken() && this.successor !== null
  }

  passToken({ type }: On) {
    const { token, successor: to } = this
    if (token === null || to === null) return
    this.token = null
    this.note('passesToken', { to }, type === 'token' ? 'routine' : 'significant')
    this.send(to, { type: 'token', generation: token })
    if (this.regeneratesTokens()) this.startTimer('token', this.config.tokenTimeoutMs)
  }

  // Token regeneration and fencing

  private regeneratesTokens() {
    return this.createsTokens && this.config.regenerate
  }

  /** A timer of 0 ms creates the first token, so that its holder can use it for a request at time 0. */
  startTokenTimer() {
    if (this.createsTokens && !this.isRestarted) this.startTimer('token', 0)
    else if (this.regeneratesTokens()) this.startTimer('token', this.config.tokenTimeoutMs)
  }

  createToken() {
    const generation = Math.max(this.highestGeneration, this.isRestarted ? 1 : 0) + 1
    this.token = this.highestGeneration = generation
    if (generation === 1) this.note('startsWithToken')
    else this.note('regenerates', { generation }, 'surprising')
  }

  passSecondToken({ message }: On<'token'>) {
    this.highestGeneration = Math.max(this.highestGeneration, message.generation)
    if (this.successor === null) return
    this.note('passesExtraToken', { to: this.successor }, 'surprising')
    this.send(this.successor, message)
  }

  isFencedOff({ message: { generation } }: On<'token'>) {
    return this.config.fencing && generation < this.highestGeneration
  }

  discardToken({ message: { generation } }: On<'token'>) {
    this.note('discardsToken', { highest: this.highestGeneration, generation })
  }
}

export const ringProcess = setup(spec, RingProcess).createMachine({
  id: 'tokenRing',
  initial: 'released',
  on: {
    ...otherEvents,
    start: { actions: 'startTokenTimer' },
    token: [
      { guard: 'isFencedOff', actions: 'discardToken' },
      { guard: 'hasToken', actions: 'passSecondToken' },
      { actions: 'takeToken' },
    ],
    tokenTimeout: { actions: 'createToken' },
  },
  states: {
    released: {
      on: { op: { guard: 'isValidRequest', target: 'wanted', actions: ['createRequest', 'awaitToken'] } },
      always: { guard: 'canPassToken', actions: 'passToken' },
    },
    wanted: { always: { guard: 'hasToken', target: 'held' } },
    held: { entry: ['enter', 'writeToResource'], on: { exitTimeout: { target: 'released', actions: 'exit' } } },
  },
})

class Resource extends MutexNode {
  readonly kind = 'resource'
  highestGeneration = 0

  onWrite({ from, message: { generation } }: On<'write'>) {
    const highest = this.highestGeneration
    const values = () => `generation ${generation}; highest seen: ${highest || 'none'}`
    if (this.config.fencing && this.check('isStaleWrite', generation < highest, values))
      return this.note('rejectsWrite', { from, generation, highest })
    this.highestGeneration = Math.max(highest, generation)
    this.note('acceptsWrite', { from, generation })
  }

  refuseCommand() {
    this.note('doesNotCompete', { job: this.kind })
  }
}

export const resource = setup(spec, Resource).createMachine({
  id: 'resource',
  initial: 'running',
  on: otherEvents,
  states: { running: { on: { write: { actions: 'onWrite' } } } },
})
