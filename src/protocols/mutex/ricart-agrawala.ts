import { getOtherMembers, setup } from '#kit'
import { formatRequest, hasLowerId, otherEvents, PermissionSeeker, toRequest, type Request } from './process.ts'
import { spec, type On } from './spec.ts'

/** Ricart and Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer Networks", 1981. */
class RicartAgrawala extends PermissionSeeker {
  readonly kind = 'ricart-agrawala'

  // Requesting

  isNewReply({ from, message }: On<'reply'>) {
    return message.request === this.request?.timestamp && !this.permissions.includes(from)
  }

  countReply({ from }: On<'reply'>) {
    this.permissions = [...this.permissions, from]
    this.note('getsReply', { from, count: this.permissions.length, needed: getOtherMembers(this).length })
  }

  hasAllReplies() {
    return this.hasPermissionOf(getOtherMembers(this))
  }

  sendDeferredReplies() {
    if (this.queue.length > 0) this.tick()
    for (const { node: to, timestamp: request } of this.queue) {
      this.note('repliesDeferred', { to })
      this.send(to, { type: 'reply', timestamp: this.clock, request })
    }
    this.queue = []
  }

  // Receiving a request

  isOwnRequestOlder(event: On<'request'>) {
    const own = this.request?.timestamp ?? Infinity
    const { node, timestamp } = toRequest(event)
    if (this.check('isEarlier', own < timestamp, () => `T = ${own}, t = ${timestamp}`)) return true
    if (own !== timestamp || !this.rule('tie-break')) return false
    return this.check('tie-break', hasLowerId(this.self, node), () => `i = ${this.self}, j = ${node}`)
  }

  defer(event: On<'request'>) {
    this.queue = [...this.queue, toRequest(event)]
  }

  explainWanted(event: On<'request'>) {
    if (this.request) this.note('defersWanted', compare(this.request, toRequest(event)))
  }

  explainHeld({ from }: On<'request'>) {
    this.note('defersHeld', { from })
  }

  reply(event: On<'request'>) {
    const other = toRequest(event)
    if (this.request) this.note('repliesWanted', compare(this.request, other))
    else this.note('repliesReleased', { from: other.node })
    this.send(other.node, { type: 'reply', timestamp: this.tick(), request: other.timestamp })
  }
}

const compare = (own: Request, other: Request) => ({
  from: other.node,
  own: formatRequest(own),
  request: formatRequest(other),
})

export const ricartAgrawala = setup(spec, RicartAgrawala).createMachine({
  id: 'ricartAgrawala',
  initial: 'released',
  on: {
    ...otherEvents,
    request: { actions: ['advanceClock', 'reply'] },
    app: { actions: ['advanceClock', 'onAppMessage'] },
  },
  states: {
    released: {
      on: { op: { guard: 'isValidRequest', target: 'wanted', actions: ['createRequest', 'multicastRequest'] } },
    },
    wanted: {
      on: {
        request: { guard: 'isOwnRequestOlder', actions: ['advanceClock', 'defer', 'explainWanted'] },
        reply: { guard: 'isNewReply', actions: ['advanceClock', 'countReply'] },
      },
      always: { guard: 'hasAllReplies', target: 'held' },
    },
    held: {
      entry: 'enter',
      on: {
        request: { actions: ['advanceClock', 'defer', 'explainHeld'] },
        exitTimeout: { target: 'released', actions: ['exit', 'sendDeferredReplies'] },
      },
    },
  },
})
