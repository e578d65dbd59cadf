// Eager reliable broadcast: a server relays each new message to all others.
// If one correct server delivers a message, all correct servers do, even if the sender crashes halfway.
//
// Try this: remove 'relay' from the machine, which leaves best-effort broadcast.
// Explore then finds a crash that violates agreement.
import { always, defineProtocol, defineSpec, eventually, message, ProtocolNode, setup } from 'faultline'

const spec = defineSpec({ messages: { data: message('DATA') } })

class Member extends ProtocolNode {
  self = this.boot.self
  members = this.boot.members
  delivered = []
  // The counter is on disk, so that a restarted server does not reuse an id.
  disk = this.boot.disk ?? { sent: 0 }

  broadcast() {
    this.disk = { sent: this.disk.sent + 1 }
    const id = `${this.self}:${this.disk.sent}`

    this.delivered = [...this.delivered, id]
    this.sendToOthers({ type: 'data', id })
  }

  isNew({ message: { id } }) {
    return !this.delivered.includes(id)
  }

  deliver({ message: { id } }) {
    this.delivered = [...this.delivered, id]
  }

  relay({ message: { id } }) {
    this.sendToOthers({ type: 'data', id })
  }
}

const machine = setup(spec, Member).createMachine({
  id: 'member',
  initial: 'running',
  states: {
    running: {
      on: {
        op: { actions: 'broadcast' },
        data: { guard: 'isNew', actions: ['deliver', 'relay'] },
      },
    },
  },
})

const hasNoDuplicates = ({ context: { delivered } }) => new Set(delivered).size === delivered.length

function hasCaughtUp(server, servers) {
  const correct = servers.filter(({ up }) => up !== 'down')
  return correct.flatMap(({ context }) => context.delivered).every((id) => server.context.delivered.includes(id))
}

export const protocol = defineProtocol(spec, machine, {
  id: 'reliable-broadcast',
  title: 'Reliable broadcast',
  operations: [{ op: 'broadcast', label: 'Broadcast' }],
  invariants: [
    always('no-duplication', 'No message is delivered twice', (servers) => servers.every(hasNoDuplicates)),
    eventually('agreement', 'Agreement: all correct servers deliver the same messages', hasCaughtUp),
  ],
  // Any server may crash, but it does not restart. No message between correct servers is lost.
  tolerates: ['crash', 'hold', 'slowLink', 'pause', 'duplicate', 'partition', 'cut'],
  assumes: () => ({ reliable: true }),
  view: ({ context }) => ({ kind: 'other', label: `${context.delivered.length} delivered` }),
})

export const scenario = {
  nodes: 4,
  endMs: 600,
  network: { delayMs: [10, 30] },
  workload: [{ node: 'n1', op: 'broadcast' }],
}
