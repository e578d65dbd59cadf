// Chang–Roberts: ids travel around a one-way ring.
// No server forwards an id below its own, so only the highest id returns to its server.
// That server is the leader.
//
// Try this: set `uid = this.position % 2`.
// The ids are no longer unique, and two servers become the leader.
import { always, defineProtocol, defineSpec, eventually, message, ProtocolNode, setup } from 'faultline'

const spec = defineSpec({ messages: { election: message('ELECTION'), elected: message('ELECTED') } })

class Member extends ProtocolNode {
  position = this.boot.members.indexOf(this.boot.self)
  next = this.boot.members[(this.position + 1) % this.boot.members.length]
  uid = this.position + 1
  leader = null

  isHigher({ message: { uid } }) {
    return uid > this.uid
  }

  isOwn({ message: { uid } }) {
    return uid === this.uid
  }

  nominateSelf() {
    this.send(this.next, { type: 'election', uid: this.uid })
  }

  forward({ message: { uid } }) {
    this.send(this.next, { type: 'election', uid })
  }

  announce({ message: { uid } }) {
    this.leader = uid
    this.send(this.next, { type: 'elected', uid })
  }
}

// A server that is not a participant can start an election, or join one.
const nonParticipant = {
  on: {
    op: { target: 'participant', actions: 'nominateSelf' },
    election: [
      { guard: 'isHigher', target: 'participant', actions: 'forward' },
      { target: 'participant', actions: 'nominateSelf' },
    ],
  },
}

const machine = setup(spec, Member).createMachine({
  id: 'member',
  initial: 'idle',
  states: {
    idle: nonParticipant,
    participant: {
      on: {
        election: [
          { guard: 'isOwn', target: 'leader', actions: 'announce' },
          { guard: 'isHigher', actions: 'forward' },
        ],
        elected: { guard: 'isHigher', target: 'follower', actions: 'announce' },
      },
    },
    leader: nonParticipant,
    follower: nonParticipant,
  },
})

const isLeader = (server) => server.leaf.path === 'leader'
const kinds = { idle: 'other', participant: 'candidate', leader: 'leader', follower: 'follower' }

export const protocol = defineProtocol(spec, machine, {
  id: 'chang-roberts',
  title: 'Chang–Roberts',
  operations: [{ op: 'elect', label: 'Start election' }],
  invariants: [
    always('one-leader', 'At most one leader', (servers) => servers.filter(isLeader).length <= 1),
    eventually('election-ends', 'Every participant learns the leader', (server) => server.leaf.path !== 'participant'),
  ],
  // No server crashes, and each link delivers every message in order.
  tolerates: ['hold', 'slowLink', 'pause', 'partition', 'cut'],
  assumes: () => ({ fifo: true, reliable: true }),
  view: ({ leaf, context }) => ({
    kind: kinds[leaf.path],
    label: leaf.path,
    detail: `id ${context.uid}`,
    successor: context.next,
  }),
})

export const scenario = { nodes: 4, endMs: 600, workload: ['n1', 'n3'].map((node) => ({ node, op: 'elect' })) }
