import { chunkedListPush, chunkedListSlice, sampleExponential, setup, type NodeId, type StateOf } from '#kit'
import { Caller, isUnsent, NOT_FOUND, type Request } from './caller.ts'
import { spec, type On, type Service } from './spec.ts'

export type State = StateOf<Server>
export type RequestEvent = On<'request' | 'call' | 'op'>

const SPEED_WHILE_MIGRATING = 0.8
export const DEFAULT_AMOUNT = 10

const ORIGINS = { request: 'client', call: 'service', op: 'crowd' } as const

export function toRequest(self: NodeId, event: RequestEvent): Request {
  const { id, op, key = '', value = null } = event.type === 'op' ? event.op : event.message
  const from = event.type === 'op' ? self : event.from
  const size = event.type === 'call' ? event.message.size : event.random()
  return { id, from, origin: ORIGINS[event.type], op, key, value, size, receivedAt: event.mono }
}

export const getUnmigratedCustomers = ({ customers, disk }: Pick<Caller, 'customers' | 'disk'>): readonly string[] =>
  customers.filter((customer) => !disk.moved.includes(customer))

/** Returns the queued requests: first those that wait for a free downstream server, then those not started yet. */
export const getQueuedRequests = ({ queue, open }: Pick<Server, 'queue' | 'open'>): readonly Request[] => [
  ...open.filter(({ calls }) => calls.some(isUnsent)).map(({ request }) => request),
  ...queue,
]

/** A server works on one request at a time, and then responds or calls its dependencies. */
export class Server extends Caller {
  current: Request | null = null
  queue: readonly Request[] = []
  /** The customer whose data is being migrated. */
  moving: string | null = null

  // Admission

  /** Returns true if a request is a retry of one in progress, whose response will then serve both. */
  isRetryOfPendingRequest(event: RequestEvent) {
    if (!this.rule('know-repeats')) return false
    const { id } = event.type === 'op' ? event.op : event.message
    const matches = (request: Request | null) =>
      request?.id === id && (event.type === 'op' || request.from === event.from)
    return matches(this.current) || this.queue.some(matches) || this.open.some(({ request }) => matches(request))
  }

  isQueueFull(): boolean {
    const { length } = getQueuedRequests(this)
    const { queueMax } = this.config
    return this.check('isFull', length >= queueMax, () => `${length} waiting, the limit is ${queueMax}`)
  }

  rejectRequest(event: RequestEvent) {
    this.reject(toRequest(this.self, event))
    this.note('lineFull', { count: getQueuedRequests(this).length })
  }

  accept(event: RequestEvent) {
    const request = toRequest(this.self, event)
    this.addCustomer(request.key)
    this.startWork(request)
  }

  enqueue(event: RequestEvent) {
    const request = toRequest(this.self, event)
    this.addCustomer(request.key)
    this.queue = [...this.queue, request]
  }

  // Local work

  private startWork(request: Request) {
    const { workMs: mean, varies } = this.disk.spec
    const baseMs = varies ? mean * sampleExponential(request.size, 'work') : mean
    this.current = request
    this.startTimer('work', this.moving === null ? baseMs : baseMs / SPEED_WHILE_MIGRATING)
  }

  hasQueuedRequests() {
    return this.queue.length > 0
  }

  startNextRequest() {
    const [next, ...rest] = this.queue
    if (!next) return
    this.queue = rest
    this.startWork(next)
  }

  /** Ends the local work on the current request, then calls its dependencies or responds. */
  finishWork() {
    const request = this.current
    if (!request) return
    this.current = null
    const asks = this.getDependencies(request)
    if (asks.length === 0) return this.execute(request)
    if (this.config.balance === 'sticky' && !this.customers.includes(request.key)) {
      this.customers = [...this.customers, request.key]
    }
    const address = this.addresses.find(({ key }) => key === request.key)
    if (address) {
      this.line('cachedAddress', () => `${address.key} is at ${address.node}`)
      this.callServices(request, [[address.node]], 1)
    } else this.callServices(request, asks, 0)
  }

  /** Returns the services to call for a request. A payment server calls the shared ledger for payments. */
  private getDependencies({ op }: Request): Service['asks'] {
    const { asks, ledger } = this.disk.spec
    if (asks.length > 0 || op !== 'pay') return asks
    this.line('payment')
    return ledger !== null && this.rule('one-ledger') ? [[ledger]] : []
  }

  private execute(request: Request) {
    const { id, op, key, value } = request
    if (op === 'pay') this.charge(request)
    else if (op === 'put') {
      const { store, writeIds } = this.disk
      this.disk = { ...this.disk, store: { ...store, [key]: value }, writeIds: { ...writeIds, [key]: id } }
      this.respond(request, null)
    } else this.respond(request, this.disk.store[key] ?? (op === 'look' ? NOT_FOUND : null))
  }

  private charge(request: Request) {
    const { id, key: account, value } = request
    const { payments } = this.disk
    const amount = typeof value === 'number' ? value : DEFAULT_AMOUNT
    this.respond(request, amount)
    if (this.rule('know-repeats') && chunkedListSlice(payments).some((payment) => payment.id === id)) {
      return this.note('paidBefore')
    }
    this.disk = { ...this.disk, payments: chunkedListPush(payments, { id, account, amount }) }
    this.note('paid', { amount, account })
  }

  // Resharding

  /** Records a new customer. A server with too many customers starts to migrate half of them to a second one. */
  private addCustomer(customer: string) {
    if (this.disk.spec.splitsTo === null || this.customers.includes(customer)) return
    this.customers = [...this.customers, customer]
    this.startNextMigration()
  }

  /** Starts to migrate one customer if this server has too many. Repeats until both servers have about half. */
  private startNextMigration() {
    const { moved, spec: service } = this.disk
    const own = getUnmigratedCustomers(this)
    const isFirst = moved.length === 0
    const isDue = isFirst ? own.length >= this.config.splitAt : own.length > moved.length + 1
    const [next] = own
    if (this.moving !== null || !isDue || next === undefined) return
    this.moving = next
    this.startTimer('move', this.config.moveMs)
    if (isFirst) this.note('splits', { count: own.length, other: service.splitsTo ?? '' })
  }

  /** Sends the customer's data, and resends it until the other server confirms. */
  sendCustomer() {
    if (this.moving === null) return
    this.send(this.disk.spec.splitsTo ?? '', { type: 'move', customer: this.moving })
    this.startTimer('move', this.config.moveMs)
  }

  receiveCustomer({ from, message: { customer } }: On<'move'>) {
    if (!this.customers.includes(customer)) this.customers = [...this.customers, customer]
    this.send(from, { type: 'movedIn', customer })
  }

  isMigratingCustomer({ message: { customer } }: On<'movedIn'>) {
    return customer === this.moving
  }

  finishMigration({ from: other, message: { customer } }: On<'movedIn'>) {
    this.disk = { ...this.disk, moved: [...this.disk.moved, customer] }
    this.moving = null
    this.startNextMigration()
    if (this.moving === null) this.stopTimer('move')
    this.note('hasMoved', { customer, other }, 'routine')
  }

  /** Returns true if a request is for a migrated customer. Payments stay here, where their records are. */
  isCustomerMigrated(event: RequestEvent) {
    const { op, key } = toRequest(this.self, event)
    return op !== 'pay' && this.disk.moved.includes(key)
  }

  forward(event: RequestEvent) {
    this.callServices(toRequest(this.self, event), [[this.disk.spec.splitsTo ?? '']], 0)
  }
}

export const admission = [
  // Ignore the retry: the response to the original request answers it.
  { guard: 'isRetryOfPendingRequest' },
  { guard: 'isCustomerMigrated', actions: 'forward' },
  { guard: 'isQueueFull', actions: 'rejectRequest' },
] as const

const whenIdle = [...admission, { target: 'busy', actions: 'accept' }] as const
const whenBusy = [...admission, { actions: 'enqueue' }] as const

export const serverStates = {
  initial: 'idle',
  on: {
    answer: { actions: 'handleResponse' },
    refuse: { actions: 'handleRejection' },
    answerTimeout: { actions: 'handleTimeout' },
    move: { actions: 'receiveCustomer' },
    movedIn: { guard: 'isMigratingCustomer', actions: 'finishMigration' },
    moveTimeout: { actions: 'sendCustomer' },
    forgetTimeout: { actions: 'evictAddresses' },
  },
  states: {
    idle: { on: { request: whenIdle, call: whenIdle, op: whenIdle } },
    busy: {
      on: {
        request: whenBusy,
        call: whenBusy,
        op: whenBusy,
        workTimeout: [
          { guard: 'hasQueuedRequests', actions: ['finishWork', 'startNextRequest'] },
          { target: 'idle', actions: 'finishWork' },
        ],
      },
    },
  },
} as const

export const machine = setup(spec, Server).createMachine({ id: 'server', ...serverStates })
