import { defineProtocol, defineSpec, message, ProtocolNode, setup } from '../../../faultline.ts'
import type { EventOf, Invariant, NodeId } from '../../../faultline.ts'

/** Small models with and without a livelock. */

/** No server stays in the state `waiting` forever. */
const waitsEnd: Invariant<readonly NodeId[]> = {
  id: 'waits-end',
  title: 'Every wait ends',
  start: () => [],
  step(waiting, { node }, _before, { leaf }) {
    const others = waiting.filter((other) => other !== node)
    return { state: leaf.path === 'waiting' ? [...others, node].sort() : others }
  },
  findWaiting: (nodes) => (nodes.length > 0 ? { why: `Still waiting: ${nodes.join(', ')}.`, nodes } : undefined),
}

/** The same guarantee, except that it names only the first server that waits. */
export const namingOnlyFirst: Invariant<readonly NodeId[]> = {
  ...waitsEnd,
  findWaiting: (nodes) => waitsEnd.findWaiting?.(nodes.slice(0, 1)),
}

const spec = defineSpec({
  messages: { ask: message<{ bit: number }>('ASK'), yes: message<{ bit: number }>('YES'), no: message('NO') },
  timers: ['retry'],
})

class Server extends ProtocolNode<typeof spec> {
  readonly position = this.boot.members.indexOf(this.boot.self)
  readonly next = this.boot.members[(this.position + 1) % this.boot.members.length] as NodeId

  isFirst() {
    return this.position === 0
  }

  askNext() {
    this.send(this.next, { type: 'ask', bit: 0 })
  }

  agree({ from, message: { bit } }: EventOf<typeof spec, 'ask'>) {
    this.send(from, { type: 'yes', bit })
  }

  refuse({ from }: EventOf<typeof spec, 'ask'>) {
    this.send(from, { type: 'no' })
  }

  startRetryTimer() {
    this.startTimer('retry', 50)
  }

  stopRetryTimer() {
    this.stopTimer('retry')
  }
}

/** Each philosopher needs its neighbor's fork, and asks again if it is refused. A generous first one never refuses. */
export function createPhilosophers({ isFirstGenerous }: { isFirstGenerous: boolean }) {
  class Philosopher extends Server {
    isGenerous() {
      return isFirstGenerous && this.isFirst()
    }
  }

  const machine = setup(spec, Philosopher).createMachine({
    id: 'philosopher',
    initial: 'thinking',
    states: {
      thinking: { on: { start: { target: 'waiting', actions: 'askNext' } } },
      waiting: {
        on: {
          ask: [{ guard: 'isGenerous', actions: 'agree' }, { actions: 'refuse' }],
          no: { actions: 'askNext' },
          yes: { target: 'fed' },
        },
      },
      fed: { on: { ask: { actions: 'agree' } } },
    },
  })
  return defineProtocol(spec, machine, { id: 'philosophers', invariants: [waitsEnd] })
}

/** The message `ask` is the token. A server wants it again as soon as it has passed it on. */
export function createTokenRing({ starved = -1, guarantee = waitsEnd } = {}) {
  class Member extends Server {
    isStarved() {
      return this.position === starved
    }
  }

  const machine = setup(spec, Member).createMachine({
    id: 'member',
    initial: 'waiting',
    states: {
      waiting: {
        on: {
          start: { guard: 'isFirst', target: 'holding' },
          ask: [{ guard: 'isStarved', actions: 'askNext' }, { target: 'holding' }],
        },
      },
      holding: { entry: 'startRetryTimer', on: { retryTimeout: { target: 'waiting', actions: 'askNext' } } },
    },
  })
  return defineProtocol(spec, machine, { id: 'token-ring', invariants: [guarantee] })
}

/** The first server polls the second, which always refuses. Only a message from the third, or a timer, ends the wait. */
export function createPolling(rescue: 'message' | 'timer' | 'restarted timer' | 'none') {
  class Poller extends Server {
    isRescuer() {
      return rescue === 'message' && this.position === 2
    }

    rescueNext() {
      this.send(this.next, { type: 'yes', bit: 0 })
    }

    begin() {
      this.askNext()
      if (rescue === 'timer' || rescue === 'restarted timer') this.startRetryTimer()
    }

    pollAgain() {
      this.askNext()
      if (rescue === 'restarted timer') this.startRetryTimer()
    }
  }

  const machine = setup(spec, Poller).createMachine({
    id: 'poller',
    initial: 'idle',
    states: {
      idle: {
        on: {
          start: [
            { guard: 'isFirst', target: 'waiting', actions: 'begin' },
            { guard: 'isRescuer', actions: 'rescueNext' },
          ],
          ask: { actions: 'refuse' },
        },
      },
      waiting: { on: { no: { actions: 'pollAgain' }, yes: { target: 'idle' }, retryTimeout: { target: 'idle' } } },
    },
  })
  return defineProtocol(spec, machine, { id: 'polling', invariants: [waitsEnd] })
}

/** The first server repeats its request after a timeout. It numbers its attempts, and accepts only the current one. */
export function createRetries({ numbers }: { numbers: number }) {
  class Requester extends Server {
    attempt = 0

    request() {
      this.attempt = (this.attempt + 1) % numbers
      this.send(this.next, { type: 'ask', bit: this.attempt })
      this.startRetryTimer()
    }

    isCurrent({ message: { bit } }: EventOf<typeof spec, 'yes'>) {
      return bit === this.attempt
    }
  }

  const machine = setup(spec, Requester).createMachine({
    id: 'requester',
    initial: 'idle',
    states: {
      idle: { on: { start: { guard: 'isFirst', target: 'waiting', actions: 'request' }, ask: { actions: 'agree' } } },
      waiting: {
        on: {
          retryTimeout: { actions: 'request' },
          yes: { guard: 'isCurrent', target: 'idle', actions: 'stopRetryTimer' },
        },
      },
    },
  })
  return defineProtocol(spec, machine, { id: 'retries', invariants: [waitsEnd] })
}
