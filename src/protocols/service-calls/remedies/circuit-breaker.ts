import { setup } from '#kit'
import { getRequestId, type Call } from '../caller.ts'
import { admission, Server, serverStates, toRequest, type RequestEvent } from '../server.ts'
import { spec } from '../spec.ts'

const FAILURE_THRESHOLD = 5

/** A circuit breaker (Nygard 2007, Release It!). One breaker covers all the servers that this server calls. */
class BreakerServer extends Server {
  /** The failed calls since the last success. Once they reach the threshold, only a trial request resets them. */
  failures = 0
  /** The request that a half-open breaker has let through. */
  trial: { readonly id: string; readonly hasFailed: boolean } | null = null

  protected override allowsRetries(newFailures: number) {
    const failures = this.failures + newFailures
    return this.check('staysClosed', failures < FAILURE_THRESHOLD, () => `the count is ${failures}`)
  }

  protected override recordFailures(calls: readonly Call[]) {
    this.failures += calls.length
    if (this.trial && calls.some((call) => this.isTrial(call))) this.trial = { ...this.trial, hasFailed: true }
  }

  protected override recordSuccess(call: Call) {
    if (this.hasTooManyFailures() && !this.isTrial(call)) return
    this.failures = 0
    this.line('resetsFailures')
  }

  private isTrial({ id }: Call) {
    return getRequestId(id) === this.trial?.id
  }

  // Closed

  hasTooManyFailures() {
    return this.failures >= FAILURE_THRESHOLD
  }

  trip() {
    this.note('breakerOpens', { count: this.failures, openMs: this.config.breakerOpenMs })
  }

  // Open

  startOpenPeriod() {
    this.startTimer('breaker', this.config.breakerOpenMs)
  }

  failFast(event: RequestEvent) {
    this.reject(toRequest(this.self, event), { isBreakerOpen: true })
    this.note('failsFast', {}, 'routine')
  }

  // Half-open

  isTrialPending() {
    return this.trial !== null
  }

  startTrial(event: RequestEvent) {
    this.trial = { id: toRequest(this.self, event).id, hasFailed: false }
    this.note('breakerTries')
  }

  hasTrialSucceeded() {
    return this.failures === 0
  }

  hasTrialFailed() {
    return this.trial?.hasFailed ?? false
  }

  endTrial() {
    this.note(this.hasTrialFailed() ? 'breakerReopens' : 'breakerCloses')
    this.trial = null
    // Otherwise, the server that answered the trial would get all the requests.
    if (this.hasTrialSucceeded()) this.suspected = []
  }

  // The machine's states are the breaker's, so a guard tells whether the server is working.

  isBusy() {
    return this.current !== null
  }
}

const whenClosed = [...admission, { guard: 'isBusy', actions: 'enqueue' }, { actions: 'accept' }] as const
const whenOpen = [{ guard: 'isRetryOfPendingRequest' }, { actions: 'failFast' }] as const
const whenHalfOpen = [
  ...admission,
  { guard: 'isTrialPending', actions: 'failFast' },
  { guard: 'isBusy', actions: ['startTrial', 'enqueue'] },
  { actions: ['startTrial', 'accept'] },
] as const

export const breakerMachine = setup(spec, BreakerServer).createMachine({
  id: 'circuitBreaker',
  initial: 'closed',
  on: {
    ...serverStates.on,
    call: whenClosed,
    workTimeout: [
      { guard: 'hasQueuedRequests', actions: ['finishWork', 'startNextRequest'] },
      { actions: 'finishWork' },
    ],
  },
  states: {
    closed: {
      always: { guard: 'hasTooManyFailures', target: 'open', actions: 'trip' },
      on: { request: whenClosed, op: whenClosed },
    },
    open: {
      entry: 'startOpenPeriod',
      on: { request: whenOpen, op: whenOpen, breakerTimeout: { target: 'halfOpen' } },
    },
    halfOpen: {
      always: [
        { guard: 'hasTrialFailed', target: 'open', actions: 'endTrial' },
        { guard: 'hasTrialSucceeded', target: 'closed', actions: 'endTrial' },
      ],
      on: { request: whenHalfOpen, op: whenHalfOpen },
    },
  },
})
