import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getQueuedServiceRequests, isDownstreamCallUnsent } from './definitions.ts'
import type { ServiceCallMessage, ServiceEventOf, ServiceInputEvent, ServiceNodeState } from './definitions.ts'
import {
  countInFlightCallsTo,
  getInFlightCallTargets,
  getServersEligibleForCall,
  sampleServersForCall,
} from './rules/downstream-calls.ts'

/** A load balancer is a service whose only dependency is a pool of equivalent servers. */
const text = `
# Every server
on a request                                      @ on:request | on:call | on:op
  ignore a retry of a pending request             @ if:isRetryOfPendingRequest rule:know-repeats
  if the queue is full, reject it                 @ !if:isRetryOfPendingRequest !if:isCustomerMigrated eval:isFull
  if idle, start working on it                    @ do:acceptServiceRequest
  otherwise append it to the queue                @ do:enqueueServiceRequest
when the work on a request is done                @ do:finishLocalServiceWork
  if it needs other services, call them           @ set:open
  otherwise respond                               @ !set:open
  start on the next request in the queue          @ do:startNextServiceRequest eval:queueLeft

# Load balancer, or any caller
to call a pool of servers                         @ send:call | set:open eval:hasCall
  skip those that are suspected or failed this call, unless no others remain   @ eval:skipped
  wait here until a server has no open call       @ eval:hasFreeServer only:queue=caller
  pick the first server                           @ eval:pickedFirst only:balance=first
  pick the next server in turn                    @ eval:pickedInTurn only:balance=turns
  pick the customer’s own server, or the first if that one was skipped   @ eval:pickedSticky only:balance=sticky
  pick the one with the fewest open calls         @ eval:pickedLeast only:balance=least
  sample d servers at random, and pick the one with the fewest open calls   @ eval:pickedSample only:balance=random
  send the call, start its timeout                @ send:call eval:sent
on a response to a call                           @ on:answer
  if all of the request’s calls are done          @ eval:allAnswered
    respond, or make the next calls
on a timeout or a rejection of a call             @ on:answerTimeout set:open | on:refuse set:open
  after a timeout, suspect the server until it responds (there are no health checks)   @ on:answerTimeout set:suspected
  if retries are left, call again                 @ note:silent | note:passedOver eval:retried
  otherwise use a recent cached response          @ note:recalls eval:cached only:answersForMs
  otherwise the request fails                     @ note:givenUp | note:refusedToo eval:failed

## Payments
to execute a payment                              @ on:workTimeout eval:isPayment
  pass it to the shared ledger, if any            @ set:open rule:one-ledger
  if its ID is recorded, do not charge again      @ note:paidBefore rule:know-repeats
  charge the account, record the ID               @ note:paid eval:charged

## Address cache
on an address from the directory, cache it for the TTL   @ on:answer set:addresses only:ttlMs
use a cached address without a lookup             @ on:workTimeout eval:cachedAddress only:ttlMs
when the TTL ends, evict the address              @ do:evictExpiredServiceAddresses

## Resharding
with too many customers, migrate half             @ note:splits eval:splits
send one customer’s data at a time                @ do:sendMigratingCustomer
on a customer’s data, store it and ack            @ do:receiveMigratingCustomer
on the ack, mark the customer as migrated         @ do:finishCustomerMigration set:disk
forward a migrated customer’s requests            @ do:forwardToCustomersNewServer
`

type Step<Type extends ServiceInputEvent['type'] = ServiceInputEvent['type']> = PseudocodeHandledEvent<
  ServiceNodeState,
  ServiceEventOf<Type>
>
type Call = Extract<ServiceCallMessage, { readonly type: 'call' }>

const MAX_LISTED = 8

const list = (items: readonly string[]): string =>
  items.length > MAX_LISTED ? `${items.slice(0, MAX_LISTED).join(', ')}, …` : items.join(', ')

const getCalls = ({ open }: ServiceNodeState) => open.flatMap(({ calls }) => calls)

/** Returns the step's first call that had a choice of servers, and what the caller knew when it chose. */
function getChoice(step: Step) {
  const { before, after, event } = step
  const sends = getMessagesSentInStep<Call>(step, 'call')
  const calls = getCalls(after)
  const sent = sends.map(({ message }) => calls.find(({ id }) => id === message.id))
  const index = sent.findIndex((call) => call !== undefined && call.candidates.length > 1)
  const call = sent[index]
  if (!call?.callee) return undefined
  const busy = getInFlightCallTargets(after.open)
  for (const { to } of sends.slice(index)) busy.splice(busy.indexOf(to), 1)
  const eligible = getServersEligibleForCall(call, after.suspected)
  const free = event.config.queue === 'caller' ? eligible.filter((id) => !busy.includes(id)) : eligible
  const formatLoad = (ids: readonly string[]) => list(ids.map((id) => `${id}: ${countInFlightCallsTo(busy, id)}`))
  return {
    call,
    to: call.callee,
    eligible,
    free,
    formatLoad,
    turn: before.callCount + index,
    key: sends[index]?.message.key,
  }
}

/** Returns an evaluator that describes the step's choice of a server, if it made one. */
const describeChoice =
  (describe: (choice: NonNullable<ReturnType<typeof getChoice>>, step: Step) => PseudocodeLineEvaluation) =>
  (step: Step) => {
    const choice = getChoice(step)
    return choice && describe(choice, step)
  }

/** Returns true if the step made a call that must wait at the caller. */
function hasHeldCall({ before, after }: Step): boolean {
  const known = new Set(getCalls(before))
  return getCalls(after).some((call) => isDownstreamCallUnsent(call) && !known.has(call))
}

const describeNotes = (
  step: Step,
  names: readonly string[],
  describe: (values: Readonly<Record<string, string>>) => string,
) => list(getNotesEmittedInStep(step, ...names).map((values) => describe(values as Readonly<Record<string, string>>)))

const callEvaluators = {
  hasCall: (step: Step) => step.has('send:call') || hasHeldCall(step),
  skipped: describeChoice(
    ({ call: { candidates }, eligible }) =>
      eligible.length < candidates.length && `skips ${list(candidates.filter((id) => !eligible.includes(id)))}`,
  ),
  hasFreeServer(step: Step): PseudocodeLineEvaluation {
    const free = getChoice(step)?.free ?? getMessagesSentInStep(step, 'call').map(({ to }) => to)
    return [free.length > 0, free.length > 0 ? `free: ${list(free)}` : 'every server that it may use is busy']
  },
  pickedFirst: describeChoice(({ free }) => `the first of ${list(free)}`),
  pickedInTurn: describeChoice(({ free, turn }) => `turn ${(turn % free.length) + 1} of ${list(free)}`),
  pickedSticky: describeChoice(({ key, to }) => `${key || 'the customer'} goes to ${to}`),
  pickedLeast: describeChoice(({ free, formatLoad }) => formatLoad(free)),
  pickedSample: describeChoice(({ call, free, formatLoad }, { event }) =>
    formatLoad(sampleServersForCall(call, free, event.config.choices)),
  ),
  sent: (step: Step) => `to ${list(getMessagesSentInStep(step, 'call').map(({ to }) => to))}`,
  allAnswered({ before, event }: Step<'answer'>): PseudocodeLineEvaluation {
    const calls = before.open.find((request) =>
      request.calls.some(({ id, response }) => id === event.message.id && response === undefined),
    )?.calls
    if (!calls) return [false, 'no call is waiting for this response']
    const done = calls.filter(({ response }) => response !== undefined).length + 1
    return [done === calls.length, `responses: ${done} of ${calls.length}`]
  },
  retried: (step: Step) =>
    describeNotes(
      step,
      ['silent', 'passedOver'],
      ({ note, peer }) => `${peer} ${note === 'silent' ? 'timed out' : 'rejected the call'}`,
    ),
  cached: (step: Step) => describeNotes(step, ['recalls'], ({ peer, agoMs }) => `from ${peer}, ${agoMs} ms old`),
  failed: (step: Step) =>
    describeNotes(
      step,
      ['givenUp', 'refusedToo'],
      ({ note, peer }) => `${peer} ${note === 'givenUp' ? 'timed out' : 'rejected the call'}`,
    ),
}

const serverEvaluators = {
  isFull: ({ before, event, has }: Step): PseudocodeLineEvaluation => [
    has('if:isQueueFull'),
    `${getQueuedServiceRequests(before).length} waiting, the limit is ${event.config.queueMax}`,
  ],
  queueLeft: ({ after }: Step) => `${after.queue.length} still waiting`,
  isPayment: ({ before: { current, disk } }: Step) => current?.op === 'pay' && disk.spec.asks.length === 0,
  charged: (step: Step) => describeNotes(step, ['paid'], ({ amount, account }) => `${amount} to ${account}`),
  cachedAddress({ before: { addresses, current } }: Step) {
    const address = addresses.find(({ key }) => key === current?.key)
    return address && `${address.key} is at ${address.node}`
  },
  splits: (step: Step) =>
    describeNotes(step, ['splits'], ({ count, other }) => `${count} customers; half go to ${other}`),
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; a timeout cannot tell a slow server from a crashed one',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; a crash loses the server’s queue',
  }),
  text,
  evaluators: { ...serverEvaluators, ...callEvaluators },
}
