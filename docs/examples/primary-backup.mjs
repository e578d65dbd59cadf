// Primary-backup: the primary acknowledges a write before it replicates it.
// A backup that times out starts the next epoch, whose primary is the next server.
// Partition the backup from the others for a split brain.
// Then heal the partition for a lost write.
//
// Try this: in `awaitUpdate`, wait 20 ms, less than a heartbeat's 30.
// The backup then takes over although nothing has failed.
import { always, defineProtocol, defineSpec, message, ProtocolNode, setup } from 'faultline'

const update = message('UPDATE', ({ epoch }) => `UPDATE(${epoch})`)
const spec = defineSpec({ messages: { update }, timers: ['heartbeat'] })

class Replica extends ProtocolNode {
  self = this.boot.self
  members = this.boot.members
  epoch = this.boot.disk?.epoch ?? 1
  data = this.boot.disk?.data ?? {}

  durableState() {
    return { epoch: this.epoch, data: this.data }
  }

  getPrimary() {
    return this.members[(this.epoch - 1) % this.members.length]
  }

  isPrimary() {
    return this.getPrimary() === this.self
  }

  serve({ from, message: { id, op, key, value } }) {
    if (op === 'write') this.data = { ...this.data, [key]: { key, value, op: id } }
    this.send(from, { type: 'response', id, outcome: 'ok', value: this.data[key]?.value ?? null })
  }

  redirect({ from, message: { id } }) {
    this.send(from, { type: 'redirect', id, leader: this.getPrimary() })
  }

  replicate() {
    this.sendToOthers({ type: 'update', epoch: this.epoch, data: this.data })
    this.startTimer('heartbeat', 30)
  }

  isCurrent({ message: { epoch } }) {
    return epoch >= this.epoch
  }

  adopt({ message: { epoch, data } }) {
    this.epoch = epoch
    this.data = data
  }

  awaitUpdate() {
    this.startTimer('heartbeat', 80)
  }

  startEpoch() {
    this.epoch += 1
  }
}

const machine = setup(spec, Replica).createMachine({
  id: 'replica',
  initial: 'backup',
  on: { update: { guard: 'isCurrent', target: '.backup', actions: ['adopt', 'awaitUpdate'] } },
  states: {
    backup: {
      on: {
        start: { actions: 'awaitUpdate' },
        request: { actions: 'redirect' },
        heartbeatTimeout: { actions: ['startEpoch', 'awaitUpdate'] },
      },
      always: { guard: 'isPrimary', target: 'primary' },
    },
    primary: { entry: 'replicate', on: { request: { actions: 'serve' }, heartbeatTimeout: { actions: 'replicate' } } },
  },
})

const isPrimary = (server) => server.leaf.path === 'primary'
const haveOwnEpochs = (servers) => new Set(servers.map(({ context }) => context.epoch)).size === servers.length
const kinds = { primary: 'leader', backup: 'follower' }
const reason = 'without a quorum'

export const protocol = defineProtocol(spec, machine, {
  id: 'primary-backup',
  title: 'Primary-backup',
  leaderTitle: 'primary',
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], defaults: { key: 'x' }, semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], defaults: { key: 'x' }, semantics: 'read' },
  ],
  invariants: [always('one-per-epoch', 'One primary per epoch', (servers) => haveOwnEpochs(servers.filter(isPrimary)))],
  disclaimers: () => ({ 'acked-writes-survive': reason, 'one-writer-at-once': reason, consistency: reason }),
  acceptsWrites: isPrimary,
  replica: ({ context }) => Object.values(context.data).map((entry) => ({ ...entry, state: 'committed' })),
  view: ({ leaf: { path }, context: { epoch } }) => ({ kind: kinds[path], label: path, epoch, timer: 'heartbeat' }),
})

export const scenario = { nodes: 2, endMs: 600, knobs: { clientTimeoutMs: 50 }, workload: [{ op: 'write', every: 60 }] }
