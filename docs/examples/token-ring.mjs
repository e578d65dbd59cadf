import { always, defineProtocol, defineSpec, message, ProtocolNode, setup } from 'faultline'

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

export const protocol = defineProtocol(spec, machine, {
  id: 'token-ring',
  invariants: [
    always('one-holder', 'At most one holder', (servers) => {
      const holders = servers.filter((server) => server.leaf.path === 'holding')
      return holders.length <= 1
    }),
  ],
})
