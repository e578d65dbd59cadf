// Token ring: one token travels around a ring, and only its holder may use a shared resource.
//
// Try this: make `isFirst` return `this.position <= 1`.
// The ring then has two tokens, and two holders at once.
import { always, defineProtocol, defineSpec, eventually, message, ProtocolNode, setup } from 'faultline'

export const spec = defineSpec({ messages: { token: message('TOKEN') }, timers: ['work'] })

// The fields are a server's state. The methods are its actions and guards.
class Member extends ProtocolNode {
  position = this.boot.members.indexOf(this.boot.self)
  next = this.boot.members[(this.position + 1) % this.boot.members.length]

  isFirst() {
    return this.position === 0
  }

  startWork() {
    this.startTimer('work', 20)
  }

  passToken() {
    this.send(this.next, { type: 'token' })
  }
}

export const machine = setup(spec, Member).createMachine({
  id: 'member',
  initial: 'idle',
  states: {
    idle: { on: { start: { guard: 'isFirst', target: 'holding' }, token: { target: 'holding' } } },
    holding: { entry: 'startWork', on: { workTimeout: { target: 'idle', actions: 'passToken' } } },
  },
})

const isHolder = (server) => server.leaf.path === 'holding'

export const protocol = defineProtocol(spec, machine, {
  id: 'token-ring',
  title: 'Token ring',
  invariants: [
    always('one-holder', 'At most one holder', (servers) => servers.filter(isHolder).length <= 1),
    eventually('gets-token', 'Every server gets the token again', isHolder),
  ],
  // No server crashes and no message is lost.
  tolerates: ['hold', 'slowLink', 'pause', 'timeout'],
  view: (server) => ({
    kind: isHolder(server) ? 'holder' : 'other',
    label: server.leaf.path,
    timer: 'work',
    successor: server.context.next,
  }),
})

export const scenario = { nodes: 3, endMs: 600 }
