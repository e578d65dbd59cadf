import { getOtherMembers, setup, type NodeId } from '#kit'
import {
  formatQueue,
  formatRequest,
  insertInOrder,
  isOlder,
  otherEvents,
  PermissionSeeker,
  toRequest,
} from './process.ts'
import { spec, type On } from './spec.ts'

/** The five rules of Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978. */
class Lamport extends PermissionSeeker {
  readonly kind = 'lamport'
  /** The timestamp of the latest message from each node. */
  latest: Readonly<Record<NodeId, number>> = {}

  /** Rule 1, together with `multicastRequest`. */
  enqueueOwnRequest() {
    if (this.request) this.queue = insertInOrder(this.queue, this.request, this.rule('tie-break'))
  }

  /** Rule 2. */
  onRequest(event: On<'request'>) {
    const request = toRequest(event)
    this.queue = insertInOrder(this.queue, request, this.rule('tie-break'))
    const tied = this.queue.filter(({ timestamp }) => timestamp === request.timestamp)
    if (tied.length > 1) this.line('tie-break', () => formatQueue(tied))
    this.note('acknowledges', { request: formatRequest(request), position: this.queue.indexOf(request) + 1 })
    this.send(event.from, { type: 'ack', timestamp: this.tick() })
  }

  onAck({ from, message: { timestamp } }: On<'ack'>) {
    this.note('getsAck', { from, timestamp })
  }

  /** Rule 3. */
  multicastRelease() {
    this.queue = this.queue.filter(({ node }) => node !== this.self)
    this.sendToOthers({ type: 'release', timestamp: this.tick() })
  }

  /** Rule 4. Keeps a newer request of the same node, which can overtake the RELEASE if the links are not FIFO. */
  onRelease({ from, message }: On<'release'>) {
    this.queue = this.queue.filter(({ node, timestamp }) => node !== from || timestamp > (message.timestamp ?? 0))
    this.note('dequeues', { from })
  }

  /** Rule 5. */
  canEnter() {
    const isHead = this.check('isHead', this.queue[0]?.node === this.self, () => `queue: ${formatQueue(this.queue)}`)
    return this.hasPermissionOf(getOtherMembers(this)) && isHead
  }

  explainEntry() {
    if (this.request) this.note('isFirst', { request: formatRequest(this.request) })
  }

  /** Any message counts as a permission, not only an ACK, if it is later than the request in (timestamp, node) order. */
  recordTimestamp({ from, message: { timestamp = 0 } }: On<'request' | 'ack' | 'release' | 'app'>) {
    this.latest = { ...this.latest, [from]: Math.max(timestamp, this.latest[from] ?? 0) }
    this.updatePermissions()
  }

  updatePermissions() {
    const { request, latest } = this
    if (!request) return
    const hasSentLater = (node: NodeId) =>
      isOlder(request, { node, timestamp: latest[node] ?? 0 }, this.rule('tie-break'))
    this.permissions = getOtherMembers(this).filter(hasSentLater)
  }
}

export const lamport = setup(spec, Lamport).createMachine({
  id: 'lamport',
  initial: 'released',
  on: {
    ...otherEvents,
    request: { actions: ['advanceClock', 'recordTimestamp', 'onRequest'] },
    ack: { actions: ['advanceClock', 'recordTimestamp', 'onAck'] },
    release: { actions: ['advanceClock', 'recordTimestamp', 'onRelease'] },
    app: { actions: ['advanceClock', 'recordTimestamp', 'onAppMessage'] },
  },
  states: {
    released: {
      on: {
        op: {
          guard: 'isValidRequest',
          target: 'wanted',
          actions: ['createRequest', 'enqueueOwnRequest', 'multicastRequest', 'updatePermissions'],
        },
      },
    },
    wanted: { always: { guard: 'canEnter', target: 'held', actions: 'explainEntry' } },
    held: { entry: 'enter', on: { exitTimeout: { target: 'released', actions: ['exit', 'multicastRelease'] } } },
  },
})
