import {
  getMessagesSentInStep,
  getNotesEmittedInStep,
  type MessageCardField,
  type NodeId,
  type NodeState,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { formatList, getCallees } from '../caller.ts'
import { getRemedyStatus } from '../remedies/status.ts'
import { getQueuedRequests, type State } from '../server.ts'
import type { Message, NoteName } from '../spec.ts'

/** A load balancer is a service whose only dependency is a pool of equivalent servers. */
const text = `
# Every server
on a request                                      @ on:request | on:call | on:op
  ignore a retry of a pending request             @ if:isRetryOfPendingRequest rule:know-repeats
  if the breaker is open, or half-open with a trial pending, reject it   @ do:failFast only:remedy=breaker
  if the queue is full, reject it                 @ line:isFull
  else if idle, start working on it               @ do:accept
  otherwise append it to the queue                @ do:enqueue
when the work on a request is done                @ do:finishWork
  if it needs other services, call them           @ set:open
  otherwise respond                               @ !set:open
  start on the next request in the queue          @ do:startNextRequest show:queueLeft

# Load balancer, or any caller
to call a pool of servers                         @ line:call
  skip those that are suspected or failed this call, unless no others remain   @ line:skipped
  wait here until a server has no open call       @ line:hasFreeServer only:queue=caller
  pick the first server                           @ line:picked only:balance=first
  pick the next server in turn                    @ line:picked only:balance=turns
  pick the customer’s own server, or the first if that one was skipped   @ line:picked only:balance=sticky
  pick the one with the fewest open calls         @ line:picked only:balance=least
  sample d servers at random, and pick the one with the fewest open calls   @ line:picked only:balance=random
  send the call, start its timeout                @ send:call show:sent
on a response to a call                           @ line:response
  add 0.1 tokens to the budget, up to 10          @ line:earnsToken only:remedy=budget
  if the breaker is closed, or this is the trial, reset the failure count   @ line:resetsFailures only:remedy=breaker
  if all of the request’s calls are done          @ line:allAnswered
    respond, or make the next calls
on a timeout or a rejection of a call             @ on:answerTimeout set:open | on:refuse set:open
  take 1 token from the budget; retries are left only if more than 5 remain   @ line:hasTokens only:remedy=budget
  count the failure; retries are left only if the count is below 5   @ line:staysClosed only:remedy=breaker
  after the last retry’s timeout, use a recent cached response, if any, and stop here   @ note:recalls show:cached only:answersForMs
  after a timeout, suspect the server until it responds (there are no health checks)   @ on:answerTimeout set:suspected
  if retries are left, call again                 @ note:silent | note:passedOver show:retried only:!remedy=backoff
  if retries are left, back off for a random time, up to a limit that doubles with each retry   @ note:backsOff show:backoff only:remedy=backoff
  otherwise the request fails                     @ note:givenUp | note:refusedToo show:failed
when a backoff ends, call again                   @ do:sendDueRetries only:remedy=backoff
after 5 failures in a row, open the breaker       @ do:trip only:remedy=breaker
when the open period ends, become half-open       @ to:halfOpen only:remedy=breaker
while half-open, admit one trial request          @ do:startTrial only:remedy=breaker
if the trial succeeds, close the breaker and suspect no server     @ note:breakerCloses only:remedy=breaker
if the trial fails, open the breaker again        @ note:breakerReopens only:remedy=breaker

## Other cases
to execute a payment                              @ line:payment
  pass it to the shared ledger, if any            @ set:open rule:one-ledger
  if its ID is recorded, do not charge again      @ note:paidBefore rule:know-repeats
  otherwise charge the account, record the ID     @ note:paid show:charged
  respond with the amount                         @ note:paid | note:paidBefore
on an address from the directory, cache it for the TTL   @ on:answer set:addresses only:ttlMs
use a cached address without a lookup             @ line:cachedAddress only:ttlMs
when the TTL ends, evict the address              @ do:evictAddresses
with too many customers, migrate half             @ note:splits show:splits
send one customer’s data at a time                @ do:sendCustomer
on a customer’s data, store it and ack            @ do:receiveCustomer
on the ack, mark the customer as migrated         @ do:finishMigration
forward a migrated customer’s requests, except payments   @ do:forward
`

type Step = PseudocodeHandledEvent<State, unknown, NoteName>

const describeNotes = (
  step: Step,
  names: readonly NoteName[],
  describe: (note: ReturnType<typeof getNotesEmittedInStep<NoteName>>[number]) => string,
) => formatList(getNotesEmittedInStep(step, ...names).map(describe))

const values = {
  queueLeft: ({ after }: Step) => `${after.queue.length} still waiting`,
  sent: (step: Step) => `to ${formatList(getMessagesSentInStep(step, 'call').map(({ to }) => to))}`,
  retried: (step: Step) =>
    describeNotes(
      step,
      ['silent', 'passedOver'],
      ({ note, peer }) => `${peer} ${note === 'silent' ? 'timed out' : 'rejected the call'}`,
    ),
  backoff: (step: Step) => describeNotes(step, ['backsOff'], ({ delayMs }) => `${delayMs} ms`),
  cached: (step: Step) => describeNotes(step, ['recalls'], ({ peer, agoMs }) => `from ${peer}, ${agoMs} ms old`),
  failed: (step: Step) =>
    describeNotes(
      step,
      ['givenUp', 'refusedToo'],
      ({ note, peer }) => `${peer} ${note === 'givenUp' ? 'timed out' : 'rejected the call'}`,
    ),
  charged: (step: Step) => describeNotes(step, ['paid'], ({ amount, account }) => `${amount} to ${account}`),
  splits: (step: Step) =>
    describeNotes(step, ['splits'], ({ count, other }) => `${count} customers; half go to ${other}`),
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'asynchronous; a timeout cannot tell a slow server from a crashed one',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; a crash loses the server’s queue',
  }),
  text,
  values,
}

type Server = NodeState<State>

interface LoadColumn {
  readonly label: string
  readonly getCell: (server: Server) => StateTableCell | string
}

const WORK_COLUMN: LoadColumn = {
  label: 'working on',
  getCell: ({ context: { current } }) => (current ? { text: current.key || current.op, status: 'open' } : '–'),
}

const QUEUE_COLUMN: LoadColumn = {
  label: 'queued',
  getCell: ({ context, up }) => (up === 'down' ? '–' : String(getQueuedRequests(context).length)),
}

const PAYMENTS_COLUMN: LoadColumn = {
  label: 'payments',
  getCell: ({ context }) => String(context.disk.payments.length),
}

function getLoadTable({ servers }: StateTableInput<State>): StateTable {
  const callers = servers.filter(isCaller)
  const onlyCaller = callers.length === 1 ? callers[0]?.id : undefined
  const hasPayments = servers.some(({ context }) => context.disk.payments.length > 0)

  const columns = [WORK_COLUMN, QUEUE_COLUMN]
  if (callers.length > 0) columns.push(getOpenCallsColumn(servers, onlyCaller))
  if (hasPayments) columns.push(PAYMENTS_COLUMN)

  return {
    title: 'Load',
    columns: columns.map(({ label }) => ({ label })),
    rows: servers.map((server) => ({ label: server.id, cells: columns.map(({ getCell }) => getCell(server)) })),
    ...(callers.length > 0 && {
      footnote: onlyCaller
        ? `${onlyCaller} counts its open (unanswered) calls to each server.`
        : 'The callers count their open (unanswered) calls to each server.',
    }),
  }
}

function isCaller({ context }: Server): boolean {
  const { asks, ledger, splitsTo } = context.disk.spec
  return asks.length > 0 || ledger !== null || splitsTo !== null
}

function getOpenCallsColumn(servers: readonly Server[], onlyCaller: NodeId | undefined): LoadColumn {
  const openCalls = new Map<NodeId, number>()
  for (const { context } of servers) {
    for (const callee of getCallees(context.open)) openCalls.set(callee, (openCalls.get(callee) ?? 0) + 1)
  }
  const suspected = new Set(servers.flatMap(({ context }) => context.suspected))

  return {
    label: 'open calls',
    getCell: ({ id }) =>
      id === onlyCaller
        ? '–'
        : { text: String(openCalls.get(id) ?? 0), ...(suspected.has(id) && { detail: 'suspected' }) },
  }
}

function getRemedyTables({ servers: [first] }: StateTableInput<State>): readonly StateTable[] {
  const remedy = first && getRemedyStatus(first)
  if (!remedy) return []
  return [{ title: 'Remedy', columns: [{ label: remedy.name }], rows: [{ label: first.id, cells: [remedy.text] }] }]
}

function getMessageFields(message: Message): readonly MessageCardField[] | undefined {
  if (message.type !== 'call') return undefined
  const { id, op, key, value } = message
  const fields: readonly MessageCardField[] = [
    ['id', id],
    ['op', op],
    ['key', key],
    ['value', String(value ?? '')],
  ]
  return fields.filter(([, content]) => content !== '')
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<State>) => [getLoadTable(input), ...getRemedyTables(input)],
  messageFields: getMessageFields,
}
