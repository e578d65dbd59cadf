import {
  microsToMs,
  msToMicros,
  pickRandom,
  ProtocolNode,
  sampleUniform,
  type Micros,
  type NodeId,
  type Value,
} from '#kit'
import { loadDisk, type On, type Service, type spec } from './spec.ts'

/** An incoming request from a client, another service, or the load generated at this node (`crowd`). */
export interface Request {
  readonly id: string
  readonly from: NodeId
  readonly origin: 'client' | 'service' | 'crowd'
  readonly op: string
  readonly key: string
  readonly value: Value
  readonly size: number
  readonly receivedAt: Micros
}

/** A call to one dependency, made on behalf of a request. */
export interface Call {
  readonly id: string
  readonly candidates: readonly NodeId[]
  readonly size: number
  /** The server being called. `null` while the call waits for a free server, and after the response. */
  readonly callee: NodeId | null
  readonly deadline: Micros
  readonly timedOut: readonly NodeId[]
  readonly rejectedBy: readonly NodeId[]
  readonly response?: Value
  /** The end of the backoff, while a retry waits for it. */
  readonly retryAt?: Micros | undefined
}

/** A request whose local work is done and that waits for its downstream calls. */
interface OpenRequest {
  readonly request: Request
  readonly round: number
  readonly calls: readonly Call[]
}

/** The result of an external request, as seen by the service that received it. */
export interface Result {
  readonly latency: Micros
  readonly outcome: 'answered' | 'refused' | 'given up'
  /** Set if the request read a key that has no value. */
  readonly isEmpty?: true
}

/** The value that a service returns when a client reads a key that has none. */
export const NOT_FOUND = 'empty'

/** Returns false if a directory has no address for the key. There is then no server to call. */
const isAddress = (response: Value): response is NodeId => typeof response === 'string' && response !== NOT_FOUND

interface CachedResponse {
  readonly value: Value
  readonly at: Micros
}

/** A cached directory lookup: the server to call for a key, until its TTL ends. */
interface CachedAddress {
  readonly key: string
  readonly node: NodeId
  readonly expiresAt: Micros
}

/** Returns true if a call to a dependency is waiting to be sent, for example because all its servers are busy. */
export const isUnsent = ({ callee, response, retryAt }: Call): boolean =>
  callee === null && response === undefined && retryAt === undefined

/** Returns the id of the called server for each call in flight. Uses plain loops because it is a hot path. */
export function getCallees(open: readonly OpenRequest[]): NodeId[] {
  const busy: NodeId[] = []
  for (const { calls } of open) for (const { callee } of calls) if (callee !== null) busy.push(callee)
  return busy
}

const countCallsTo = (busy: readonly NodeId[], id: NodeId): number => busy.filter((server) => server === id).length

/** Returns a call's servers, without those that are suspected or have failed this call, unless no others remain. */
function getEligibleServers(
  { candidates, timedOut, rejectedBy }: Call,
  suspected: readonly NodeId[],
): readonly NodeId[] {
  const untried = candidates.filter((id) => !timedOut.includes(id) && !rejectedBy.includes(id))
  const trusted = untried.filter((id) => !suspected.includes(id))
  return [trusted, untried, candidates].find(({ length }) => length > 0) ?? []
}

/** Returns the id of the client's request. Each of several calls for one request adds a suffix to it. */
export const getRequestId = (callId: string): string => callId.split('/')[0] ?? callId

export const countFailures = ({ timedOut, rejectedBy }: Call): number => timedOut.length + rejectedBy.length

const getCacheKey = ({ request }: OpenRequest, call: Call): string => `${call.candidates.join()} ${request.key}`

const MAX_LISTED = 8

export const formatList = (items: readonly string[]): string =>
  items.length > MAX_LISTED ? `${items.slice(0, MAX_LISTED).join(', ')}, …` : items.join(', ')

/** The half of a server that calls other services and ends requests: load balancing, timeouts, retries and caches. */
export class Caller extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  disk = loadDisk(this.boot)
  open: readonly OpenRequest[] = []
  /** The known customers, oldest first. With sticky balancing, a customer's index determines its server. */
  customers: readonly string[] = []
  /** The number of calls sent, used for round-robin balancing. */
  callCount = 0
  /** The servers whose last call timed out. */
  suspected: readonly NodeId[] = []
  /** The last response from each dependency for each key, used as a fallback if a call times out. */
  responseCache: Readonly<Record<string, CachedResponse>> = {}
  addresses: readonly CachedAddress[] = []
  /** The results of the client requests that finished last (several if they finished in the same step). */
  results: readonly Result[] = []

  // The methods that the classes in `remedies` override

  /** Returns false to forbid the retries of calls that have just failed, and that are not recorded yet. */
  protected allowsRetries(_newFailures: number) {
    return true
  }

  protected recordFailures(_calls: readonly Call[]) {}

  protected recordSuccess(_call: Call) {}

  protected scheduleRetry(call: Call, change: Partial<Call>) {
    this.updateCall(call, { ...change, callee: null })
  }

  protected noteRetry(id: string, peer: NodeId, cause: 'timeout' | 'rejection') {
    const next = this.describeCallee(id)
    if (cause === 'timeout') this.note('silent', { peer, waitedMs: this.config.callTimeoutMs, next })
    else this.note('passedOver', { peer, next })
  }

  // Ending a request

  protected respond(request: Request, value: Value) {
    const { id, from, origin, op } = request
    if (origin === 'client') this.send(from, { type: 'response', id, outcome: 'ok', ...(value !== null && { value }) })
    if (origin === 'service') this.send(from, { type: 'answer', id, value })
    this.recordResults([request], 'answered', op === 'look' && value === NOT_FOUND)
  }

  /** Rejects a request, which tells the caller that nothing was done. */
  protected reject(request: Request, reason?: { readonly isBreakerOpen: true }) {
    const { id, from, origin } = request
    if (origin === 'client') this.send(from, { type: 'redirect', id, ...reason })
    if (origin === 'service') this.send(from, { type: 'refuse', id })
    this.recordResults([request], 'refused')
  }

  private recordResults(requests: readonly Request[], outcome: Result['outcome'], isEmpty = false) {
    const results = requests
      .filter(({ origin }) => origin !== 'service')
      .map(({ receivedAt }) => ({ latency: this.now - receivedAt, outcome, ...(isEmpty && { isEmpty }) }))
    if (results.length > 0) this.results = results
  }

  // Making calls

  /** Calls each service in `asks`. A single call reuses the request's id, so that the callee can detect retries. */
  protected callServices(request: Request, asks: Service['asks'], round: number) {
    const { id, size } = request
    const isOnly = asks.length === 1 && this.disk.spec.rounds === 1
    const calls = asks.map((candidates, index): Call => {
      const name = `${round * asks.length + index}`
      return {
        id: isOnly ? id : `${id}/${name}`,
        candidates,
        size: isOnly ? size : sampleUniform(size, name),
        callee: null,
        deadline: 0,
        timedOut: [],
        rejectedBy: [],
      }
    })
    this.open = [...this.open, { request, round, calls }]
    this.sendCalls()
    this.resetCallTimer()
  }

  /** Sends every unsent call that has an available server. */
  protected sendCalls() {
    if (!this.open.some(({ calls }) => calls.some(isUnsent))) return
    const busy = getCallees(this.open)
    this.open = this.open.map((entry) => {
      if (!entry.calls.some(isUnsent)) return entry
      return {
        ...entry,
        calls: entry.calls.map((call) => (isUnsent(call) ? this.sendCall(entry.request, call, busy) : call)),
      }
    })
  }

  /** Returns the call with its callee, or unchanged if it must wait here. Adds the callee to `busy`. */
  private sendCall({ op, key, value }: Request, call: Call, busy: NodeId[]): Call {
    this.line('call')
    const to = this.pickServer(call, key, busy)
    if (to === undefined) return call
    busy.push(to)
    this.callCount += 1
    this.send(to, { type: 'call', id: call.id, op, key, value, size: call.size })
    return { ...call, callee: to, deadline: this.now + msToMicros(this.config.callTimeoutMs) }
  }

  /** Sets the timer to the earliest deadline. */
  protected resetCallTimer() {
    let due = Infinity
    for (const { calls } of this.open) {
      for (const { callee, deadline } of calls) if (callee !== null) due = Math.min(due, deadline)
    }
    if (due === Infinity) this.stopTimer('answer')
    else this.startTimerUntil('answer', due)
  }

  private findUnansweredCall(id: string) {
    for (const entry of this.open) {
      const call = entry.calls.find((other) => other.id === id && other.response === undefined)
      if (call) return { entry, call }
    }
    return undefined
  }

  protected updateCall(call: Call, change: Partial<Call>) {
    const update = (other: Call) => (other === call ? { ...call, ...change } : other)
    this.open = this.open.map((entry) =>
      entry.calls.includes(call) ? { ...entry, calls: entry.calls.map(update) } : entry,
    )
  }

  private close(entry: OpenRequest) {
    this.open = this.open.filter((other) => other !== entry)
  }

  // Load balancing

  /** Returns `undefined` if the call must queue at the caller. `busy` holds one server id per call in flight. */
  private pickServer(call: Call, customer: string, busy: readonly NodeId[]): NodeId | undefined {
    const { candidates } = call
    const eligible = getEligibleServers(call, this.suspected)
    let servers = this.config.balance === 'sticky' ? this.stickToOwnServer(call, customer, eligible) : eligible
    if (this.config.queue === 'caller') {
      servers = servers.filter((id) => !busy.includes(id))
      const describe = () =>
        servers.length > 0 ? `free: ${formatList(servers)}` : 'every server that it may use is busy'
      if (!this.check('hasFreeServer', servers.length > 0, this.isFirstCall ? describe : undefined)) return undefined
    }
    if (candidates.length === 1) return servers[0]
    if (eligible.length < candidates.length) {
      this.explainChoice('skipped', () => `skips ${formatList(candidates.filter((id) => !eligible.includes(id)))}`)
    }
    return this.applyPolicy(call, customer, servers, busy)
  }

  private stickToOwnServer({ candidates }: Call, customer: string, eligible: readonly NodeId[]) {
    const own = candidates[this.customers.indexOf(customer) % candidates.length]
    return own !== undefined && eligible.includes(own) ? [own] : eligible
  }

  private applyPolicy(
    call: Call,
    customer: string,
    servers: readonly NodeId[],
    busy: readonly NodeId[],
  ): NodeId | undefined {
    const getLeastBusy = (ids: readonly NodeId[]) => {
      const loads = ids.map((id) => countCallsTo(busy, id))
      const least = Math.min(...loads)
      this.explainChoice('picked', () => formatList(ids.map((id, i) => `${id}: ${loads[i]}`)))
      return ids.filter((_, i) => loads[i] === least)
    }
    switch (this.config.balance) {
      case 'first':
        this.explainChoice('picked', () => `the first of ${formatList(servers)}`)
        return servers[0]
      case 'turns': {
        const turn = this.callCount % servers.length
        this.explainChoice('picked', () => `turn ${turn + 1} of ${formatList(servers)}`)
        return servers[turn]
      }
      case 'sticky':
        this.explainChoice('picked', () => `${customer || 'the customer'} goes to ${servers[0]}`)
        return servers[0]
      case 'least': {
        const leastBusy = getLeastBusy(servers)
        return leastBusy[this.callCount % leastBusy.length]
      }
      // Mitzenmacher 2001, "The Power of Two Choices in Randomized Load Balancing". Samples with replacement.
      case 'random': {
        const draw = (i: number) => pickRandom(call.size, `choice ${countFailures(call)}/${i}`, servers)
        return getLeastBusy(Array.from({ length: this.config.choices }, (_, i) => draw(i)))[0]
      }
    }
  }

  /** If a step sends several calls, the pseudocode shows the values of the first. */
  private explainChoice(line: string, values: () => string) {
    this.line(line, this.isFirstCall ? values : undefined)
  }

  private get isFirstCall() {
    return this.callCount === this.before.callCount
  }

  // Responses

  /** Handles the response to a call, even if that call has already timed out. */
  handleResponse({ from, message: { id, value } }: On<'answer'>) {
    this.suspected = this.suspected.filter((peer) => peer !== from)
    const found = this.findUnansweredCall(id)
    this.line('response', found ? undefined : () => 'no call is waiting for this response')
    if (!found) return
    const { entry, call } = found
    this.recordSuccess(call)
    if (this.config.answersForMs !== 0) {
      this.responseCache = { ...this.responseCache, [getCacheKey(entry, call)]: { value, at: this.now } }
    }
    this.resolveCall(entry, call, value)
    if (this.disk.spec.directory !== null && entry.round === 0) this.cacheAddress(entry.request.key, value)
  }

  /** Records a dependency's response. Once all have responded, makes the next calls or completes the request. */
  private resolveCall(entry: OpenRequest, call: Call, value: Value) {
    const responses = entry.calls.map((other) => (other === call ? value : other.response))
    const count = responses.filter((response) => response !== undefined).length
    if (this.check('allAnswered', count === responses.length, () => `responses: ${count} of ${responses.length}`)) {
      return this.finishRound(entry, responses[0] ?? null)
    }
    this.updateCall(call, { callee: null, response: value })
    this.sendCalls()
    this.resetCallTimer()
  }

  private finishRound(entry: OpenRequest, response: Value) {
    const { asks, rounds, directory } = this.disk.spec
    const round = entry.round + 1
    this.close(entry)
    const next = directory === null ? asks : isAddress(response) && [[response]]
    if (round < rounds && next) return this.callServices(entry.request, next, round)
    this.sendCalls()
    this.respond(entry.request, response)
    this.resetCallTimer()
  }

  // Rejections and timeouts

  /**
   * Retries a rejected call, or rejects the request once the retries are used up. A payment is dropped instead of
   * rejected, because a server that timed out earlier may still apply it.
   */
  handleRejection({ from: peer, message: { id } }: On<'refuse'>) {
    const found = this.findUnansweredCall(id)
    if (found?.call.callee !== peer) return
    const { entry, call } = found
    const mayRetry = this.allowsRetries(1) && countFailures(call) < this.config.callRetries
    this.recordFailures([call])

    if (mayRetry) {
      this.scheduleRetry(call, { rejectedBy: [...call.rejectedBy, peer] })
      this.sendCalls()
      this.resetCallTimer()
      this.noteRetry(id, peer, 'rejection')
    } else {
      this.close(entry)
      this.sendCalls()
      if (entry.request.op === 'pay') this.recordResults([entry.request], 'given up')
      else this.reject(entry.request)
      this.note('refusedToo', { peer })
      this.resetCallTimer()
    }
  }

  /** Handles timed-out calls: retries them, falls back to a cached response, or drops their requests. */
  handleTimeout() {
    const inFlight = this.open.flatMap(({ calls }) => calls.filter((call) => call.callee !== null))
    // If the timer fired early, time out the calls with the earliest deadline.
    const due = Math.max(this.now, Math.min(...inFlight.map(({ deadline }) => deadline)))
    const late = inFlight.filter(({ deadline }) => deadline <= due)
    const mayRetry = this.allowsRetries(late.length)
    const exhausted = late.filter((call) => !mayRetry || countFailures(call) >= this.config.callRetries)
    for (const call of exhausted) {
      if (!this.fallBackToCache(call)) continue
      this.recordFailures([call])
      if (exhausted.length > 1) this.handleTimeout()
      return
    }
    this.recordFailures(late)
    this.retryOrDrop(late, exhausted)
  }

  /** Uses the dependency's last response if it is at most `answersForMs` old. Returns true if it did. */
  private fallBackToCache({ id, callee }: Call) {
    const found = this.findUnansweredCall(id)
    const cached = found && this.responseCache[getCacheKey(found.entry, found.call)]
    if (!cached || this.now - cached.at > msToMicros(this.config.answersForMs)) return false
    this.resolveCall(found.entry, found.call, cached.value)
    this.note('recalls', { peer: callee ?? '', agoMs: Math.round(microsToMs(this.now - cached.at)) })
    return true
  }

  /** A request with an `exhausted` call ends without a response, because its outcome is unknown. */
  private retryOrDrop(late: readonly Call[], exhausted: readonly Call[]) {
    const waitedMs = this.config.callTimeoutMs
    const findExhausted = ({ calls }: OpenRequest) => calls.find((call) => exhausted.includes(call))
    const dropped = this.open.filter(findExhausted)
    this.open = this.open.filter((entry) => !findExhausted(entry))
    this.recordResults(
      dropped.map(({ request }) => request),
      'given up',
    )
    for (const call of late) this.scheduleRetry(call, { timedOut: [...call.timedOut, call.callee ?? ''] })
    this.suspected = [...new Set([...this.suspected, ...late.flatMap(({ callee }) => callee ?? [])])]
    this.sendCalls()
    this.resetCallTimer()

    for (const entry of dropped) this.note('givenUp', { peer: findExhausted(entry)?.callee ?? '', waitedMs })
    const retried = late.filter((call) => this.open.some(({ calls }) => calls.some(({ id }) => id === call.id)))
    for (const { id, callee } of retried) this.noteRetry(id, callee ?? '', 'timeout')
  }

  private describeCallee(id: string) {
    return this.open.flatMap(({ calls }) => calls).find((call) => call.id === id)?.callee ?? 'the next free server'
  }

  // Address cache

  /** Caches the server address that a directory lookup returned, for `ttlMs`. */
  private cacheAddress(key: string, node: Value) {
    const { ttlMs } = this.config
    if (ttlMs === 0 || !isAddress(node)) return
    const others = this.addresses.filter((address) => address.key !== key)
    this.addresses = [...others, { key, node, expiresAt: this.now + msToMicros(ttlMs) }]
    this.startTimerUntil('forget', this.earliestExpiry)
  }

  /** Evicts the addresses whose TTL has ended. The directory never invalidates a cached address. */
  evictAddresses() {
    // If the timer fired early, evict the address that expires first.
    const cutoff = Math.max(this.now, this.earliestExpiry)
    this.addresses = this.addresses.filter(({ expiresAt }) => expiresAt > cutoff)
    if (this.addresses.length > 0) this.startTimerUntil('forget', this.earliestExpiry)
  }

  private get earliestExpiry(): Micros {
    return Math.min(...this.addresses.map(({ expiresAt }) => expiresAt))
  }
}
