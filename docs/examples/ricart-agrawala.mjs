// Ricart–Agrawala: a server enters the critical section once all others have replied.
// A server defers its reply while it is inside, or while its own request has the earlier Lamport timestamp.
//
// Try this: delete the first line of `isMineEarlier`, which breaks ties.
// Servers with equal timestamps then enter together.
import { always, defineProtocol, defineSpec, eventually, message, ProtocolNode, setup } from 'faultline'

const spec = defineSpec({ messages: { ask: message('REQUEST'), reply: message('REPLY') }, timers: ['work'] })

class Member extends ProtocolNode {
  self = this.boot.self
  members = this.boot.members
  clock = 0
  timestamp = null
  awaited = []
  deferred = []

  askOthers() {
    this.clock += 1
    this.timestamp = this.clock
    this.awaited = this.members.filter((id) => id !== this.self)
    this.sendToOthers({ type: 'ask', timestamp: this.timestamp })
  }

  isMineEarlier({ from, message: { timestamp } }) {
    if (this.timestamp === timestamp) return this.self < from
    return this.timestamp < timestamp
  }

  updateClock({ message: { timestamp } }) {
    this.clock = Math.max(this.clock, timestamp)
  }

  reply({ from }) {
    this.send(from, { type: 'reply' })
  }

  defer({ from }) {
    this.deferred = this.members.filter((id) => id === from || this.deferred.includes(id))
  }

  countReply({ from }) {
    this.awaited = this.awaited.filter((id) => id !== from)
  }

  hasAllReplies() {
    return this.awaited.length === 0
  }

  startWork() {
    this.startTimer('work', 40)
  }

  release() {
    for (const id of this.deferred) this.send(id, { type: 'reply' })
    this.deferred = []
    this.timestamp = null
  }
}

const machine = setup(spec, Member).createMachine({
  id: 'member',
  initial: 'released',
  on: { ask: { actions: ['updateClock', 'reply'] } },
  states: {
    released: { on: { op: { target: 'wanted', actions: 'askOthers' } } },
    wanted: {
      on: { ask: { guard: 'isMineEarlier', actions: ['updateClock', 'defer'] }, reply: { actions: 'countReply' } },
      always: { guard: 'hasAllReplies', target: 'held' },
    },
    held: {
      entry: 'startWork',
      on: { ask: { actions: ['updateClock', 'defer'] }, workTimeout: { target: 'released', actions: 'release' } },
    },
  },
})

const isHolder = (server) => server.leaf.path === 'held'
const kinds = { released: 'other', wanted: 'candidate', held: 'holder' }

export const protocol = defineProtocol(spec, machine, {
  id: 'ricart-agrawala',
  title: 'Ricart–Agrawala',
  operations: [{ op: 'enter', label: 'Request lock' }],
  invariants: [
    always('one-holder', 'At most one holder', (servers) => servers.filter(isHolder).length <= 1),
    eventually('granted', 'Every request is granted', (server) => server.leaf.path !== 'wanted'),
  ],
  // No server crashes and no message is lost. A partition only delays.
  tolerates: ['hold', 'slowLink', 'pause', 'timeout', 'partition', 'cut'],
  assumes: () => ({ reliable: true }),
  view: ({ leaf: { path }, context: { clock } }) => ({ kind: kinds[path], label: path, detail: `clock ${clock}` }),
})

export const scenario = { nodes: 3, endMs: 600, workload: ['n1', 'n2', 'n3'].map((node) => ({ node, op: 'enter' })) }
