import { getOtherMembers, ProtocolNode, type NodeId, type Op } from '#kit'
import { getInitialClock, getNodeNumber, usesClocks } from './settings.ts'
import type { Message, On, spec } from './spec.ts'

/** The common part of the five algorithms: requests and their order, the critical section, and Lamport clocks. */

export interface Request {
  readonly node: NodeId
  /** 0 if the algorithm has no clocks. */
  readonly timestamp: number
}

/** Orders node ids by their numbers, so that `n2` comes before `n10`. */
export const hasLowerId = (a: NodeId, b: NodeId): boolean => {
  const difference = getNodeNumber(a) - getNodeNumber(b)
  return difference ? difference < 0 : a < b
}

/** The total order of requests: by timestamp, and then by node id. */
export const isOlder = (a: Request, b: Request, breaksTies = true): boolean =>
  a.timestamp < b.timestamp || (breaksTies && a.timestamp === b.timestamp && hasLowerId(a.node, b.node))

export function insertInOrder(queue: readonly Request[], request: Request, breaksTies = true) {
  const index = queue.findIndex((other) => isOlder(request, other, breaksTies))
  return queue.toSpliced(index < 0 ? queue.length : index, 0, request)
}

/** Formats a request as `(timestamp, node)`, or as the node alone if it has no timestamp. */
export const formatRequest = ({ timestamp, node }: Request): string =>
  timestamp === 0 ? node : `(${timestamp}, ${node})`

export const formatList = (items: readonly string[]): string =>
  items.length > 7 ? `${items.slice(0, 5).join(', ')} and ${items.length - 5} more` : items.join(', ') || 'none'

export const formatQueue = (queue: readonly Request[]): string => formatList(queue.map(formatRequest))

export const toRequest = ({ from, message }: On<'request'>): Request => ({
  node: from,
  timestamp: message.timestamp ?? 0,
})

/** Returns the optional arguments of a request, or undefined if they are invalid. */
function parseArguments({ op, value }: Op): { readonly timestamp?: number; readonly ms?: number } | undefined {
  const numbers = (String(value ?? '').match(/[^\s,]+/g) ?? []).map(Number)
  const timestamp = op === 'requestWithTimestamp' ? (numbers.shift() ?? 0) : undefined
  const [ms, ...extra] = numbers
  if (timestamp !== undefined && !(Number.isSafeInteger(timestamp) && timestamp > 0)) return undefined
  if (extra.length > 0 || (ms !== undefined && !(ms > 0 && ms <= 1e9))) return undefined
  return { ...(timestamp !== undefined && { timestamp }), ...(ms !== undefined && { ms }) }
}

/** Any node: a process, the coordinator or the shared resource. */
export class MutexNode extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members

  isSendCommand({ op }: On<'op'>) {
    return op.op === 'send'
  }

  sendAppMessage({ op }: On<'op'>) {
    const to = getOtherMembers(this).find((id) => id === op.key)
    if (to === undefined) return this.note('badRecipient')
    this.note('sendsApp', { to })
    this.send(to, { type: 'app', ...this.stamp() })
  }

  /** Returns the timestamp for a message, if the node has a clock. */
  protected stamp(): { timestamp?: number } {
    return {}
  }

  onAppMessage({ from }: On<'app'>) {
    this.note('getsApp', { from })
  }

  /** Only a fault outside the system model, such as a restart or a duplicate, causes an unexpected message. */
  ignore({ from, type }: On<Message['type']>) {
    this.note('ignores', { from, type: type.toUpperCase() }, 'surprising')
  }
}

/** The transitions that every machine has in any state, unless it replaces them. */
export const otherEvents = {
  op: [{ guard: 'isSendCommand', actions: 'sendAppMessage' }, { actions: 'refuseCommand' }],
  app: { actions: 'onAppMessage' },
  grant: { actions: 'ignore' },
  release: { actions: 'ignore' },
  reply: { actions: 'ignore' },
} as const

/** A node that competes for the critical section. */
export class Process extends MutexNode {
  readonly hasClock = usesClocks(this.boot.config)
  clock = this.hasClock ? getInitialClock(this.boot) : 0
  /** The node's own request while it is in state WANTED or HELD, and how long it stays in the critical section. */
  request: Request | null = null
  durationMs = 0

  isValidRequest({ op }: On<'op'>) {
    return op.op !== 'send' && (this.hasClock || op.op !== 'requestWithTimestamp') && parseArguments(op) !== undefined
  }

  createRequest({ op }: On<'op'>) {
    const { clock } = this
    const { timestamp: wanted = clock + 1, ms = this.config.criticalSectionMs } = parseArguments(op) ?? {}
    if (wanted <= clock) this.note('raisesTimestamp', { clock, wanted }, 'surprising')
    if (this.hasClock) this.clock = Math.max(wanted, clock + 1)
    this.request = { node: this.self, timestamp: this.clock }
    this.durationMs = ms
  }

  refuseCommand({ op }: On<'op'>) {
    if (this.request) this.note('alreadyRequested')
    else if (op.op !== 'requestWithTimestamp') this.note('badTime')
    else this.note(this.hasClock ? 'badTimestamp' : 'hasNoClock')
  }

  enter() {
    this.note('enters', { ms: this.durationMs })
    this.startTimer('exit', this.durationMs)
  }

  exit() {
    this.request = null
    this.note('exits')
  }

  /** Every send advances the clock. A multicast is one send. */
  protected tick() {
    return ++this.clock
  }

  protected override stamp() {
    return this.hasClock ? { timestamp: this.tick() } : {}
  }
}

/** A process that enters once it has the permission of other processes. */
export class PermissionSeeker extends Process {
  /** The nodes that have given their permission for the node's request. */
  permissions: readonly NodeId[] = []
  /** The requests that wait at this node, first to last. */
  queue: readonly Request[] = []

  multicastRequest() {
    this.note('multicasts', { timestamp: this.clock })
    this.sendToOthers({ type: 'request', timestamp: this.clock })
  }

  advanceClock({ from, message: { timestamp } }: On<'request' | 'ack' | 'release' | 'reply' | 'app'>) {
    if (timestamp === undefined || from === this.self) return
    if (this.config.algorithm !== 'maekawa' && !this.rule('advance-clock')) return
    const clock = Math.max(this.clock, timestamp) + 1
    this.line('advanceClock', () => `max(${this.clock}, ${timestamp}) + 1 = ${clock}`)
    this.clock = clock
  }

  protected hasPermissionOf(needed: readonly NodeId[]) {
    const { permissions } = this
    return this.check('permissions', permissions.length === needed.length, () => {
      const missing = needed.filter((id) => !permissions.includes(id))
      return `${permissions.length} of ${needed.length}${missing.length > 0 ? `; waiting for ${formatList(missing)}` : ''}`
    })
  }

  override exit() {
    super.exit()
    this.permissions = []
  }
}
