import {
  chunkedListAt,
  chunkedListPush,
  chunkedListReplace,
  counterMetric,
  emptyChunkedList,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  microsToMs,
  omit,
  type ChunkedList,
  type EngineEffect,
  type Invariant,
  type InvariantViolation,
  type Metric,
  type Micros,
  type NodeId,
  type NodeState,
} from '#kit'
import { isNullRequest, isSameRequest, type Message, type NoteName, type Reply, type Request } from './spec.ts'

/** The invariants judge the executions, requests and replies of a run. They never read a replica's log. */

interface Execution {
  readonly seq: number
  readonly request: Request
  readonly replica: NodeId
  readonly isDisputed?: true
}

const hasNote = (effects: readonly EngineEffect[]) => effects.some(({ type }) => type === 'note')

function getExecutions({ id, byzantine }: NodeState, effects: readonly EngineEffect[] = []): readonly Execution[] {
  if (byzantine !== undefined || !hasNote(effects)) return []
  return getNotesEmittedInStep<NoteName>({ effects }, 'executes', 'executesNull', 'skipsDuplicate').map((values) => ({
    seq: Number(values['seq']),
    request: {
      client: String(values['client']),
      timestamp: Number(values['timestamp']),
      operation: String(values['request']),
    },
    replica: id,
  }))
}

/** Returns the new request that a client sent in this step. */
const findSubmittedRequest = (eventType: string, effects: readonly EngineEffect[] = []): Request | undefined =>
  eventType === 'op'
    ? getMessagesSentInStep<Extract<Message, { type: 'request' }>>({ effects }, 'request')[0]?.message.request
    : undefined

const findAcceptedResult = (effects: readonly EngineEffect[] = []) =>
  effects.find((effect) => effect.type === 'reply')?.params.value

interface ExecutionHistory {
  /** The first execution of each sequence number by a correct replica. */
  readonly first: ChunkedList<Execution | null>
  readonly disputedCount: number
}

const toHalf = ({ replica, request, seq }: Execution) => ({
  node: replica,
  text: `executed ${isNullRequest(request) ? 'a null request' : request.operation}`,
  detail: `as number ${seq}`,
  noteValues: { seq },
})

function describeRequest(request: Request, other: Request): string {
  if (isNullRequest(request)) return 'the null request'
  const { client, timestamp, operation } = request
  return operation === other.operation ? `${client}’s ${operation} with timestamp ${timestamp}` : operation
}

const describeDisagreement = (earlier: Execution, later: Execution): InvariantViolation => ({
  why: `${earlier.replica} executed ${describeRequest(earlier.request, later.request)} as number ${later.seq}, but ${later.replica} executed ${describeRequest(later.request, earlier.request)}.`,
  nodes: [...new Set([earlier.replica, later.replica])],
  halves: [earlier, later].map(toHalf),
})

const agreement = {
  id: 'agreement',
  title: 'Agreement: correct replicas execute the same request at each sequence number',
  start: () => ({ first: emptyChunkedList(), disputedCount: 0 }),
  step(history, _event, _before, after, _config, effects) {
    const executions = getExecutions(after, effects)
    if (executions.length === 0) return { state: history }

    let { first, disputedCount } = history
    let violation: InvariantViolation | undefined
    for (const execution of executions) {
      const { seq, request } = execution
      while (first.length < seq) first = chunkedListPush(first, null)

      const earlier = chunkedListAt(first, seq - 1)
      if (!earlier) {
        first = chunkedListReplace(first, seq - 1, execution)
      } else if (!earlier.isDisputed && !isSameRequest(earlier.request, request)) {
        first = chunkedListReplace(first, seq - 1, { ...earlier, isDisputed: true })
        disputedCount++
        violation ??= describeDisagreement(earlier, execution)
      }
    }
    return { state: { first, disputedCount }, ...(violation && { violation }) }
  },
  whyVacuous: ({ first }) => (first.length > 0 ? undefined : 'No correct replica has executed a request.'),
} satisfies Invariant<ExecutionHistory>

/** The state has the operations that each client has submitted, in the order of their timestamps. */
const validity: Invariant<Readonly<Record<NodeId, ChunkedList<string>>>> = {
  id: 'validity',
  title: 'Validity: correct replicas execute only requests that a client has sent',
  start: () => ({}),
  step(submitted, { type }, _before, after, _config, effects) {
    const getOperations = (client: NodeId) => submitted[client] ?? emptyChunkedList<string>()
    const sent = findSubmittedRequest(type, effects)
    if (sent) return { state: { ...submitted, [after.id]: chunkedListPush(getOperations(after.id), sent.operation) } }
    const forged = getExecutions(after, effects).find(
      ({ request }) =>
        !isNullRequest(request) &&
        chunkedListAt(getOperations(request.client), request.timestamp - 1) !== request.operation,
    )
    if (!forged) return { state: submitted }
    const why = `${after.id} executed ${forged.request.operation} as number ${forged.seq}, but no client sent that request.`
    const halves = [{ ...toHalf(forged), detail: 'a forged request' }]
    return { state: submitted, violation: { why, nodes: [after.id], halves } }
  },
}

interface OpenRequest extends Request {
  readonly since: Micros
  /** The results that correct replicas have sent. */
  readonly results: readonly number[]
}

type OpenRequests = Readonly<Record<NodeId, OpenRequest>>

const addResult = (open: OpenRequests, request: OpenRequest, result: number): OpenRequests =>
  request.results.includes(result)
    ? open
    : { ...open, [request.client]: { ...request, results: [...request.results, result] } }

const trackOpenRequests: Metric<OpenRequests>['step'] = (open, { type, at }, _before, after, _config, effects = []) => {
  if (after.role === 'client') {
    const request = findSubmittedRequest(type, effects)
    if (request) return { ...open, [after.id]: { ...request, since: at, results: [] } }
    return after.up === 'down' || findAcceptedResult(effects) !== undefined ? omit(open, after.id) : open
  }
  if (after.byzantine !== undefined || !hasNote(effects)) return open
  let known = open
  for (const { to, message } of getMessagesSentInStep<Reply>({ effects }, 'reply')) {
    const request = known[to]
    if (request?.timestamp === message.timestamp) known = addResult(known, request, message.result)
  }
  return known
}

const correctResults: Invariant<OpenRequests> = {
  id: 'correct-results',
  title: 'A client accepts only a result that a correct replica has computed',
  start: () => ({}),
  step(open, event, before, after, config, effects) {
    const state = trackOpenRequests(open, event, before, after, config, effects)
    const request = open[after.id]
    const result = request && findAcceptedResult(effects)
    if (!request || result === undefined || request.results.includes(Number(result))) return { state }
    const why = `${after.id} accepted the result ${String(result)} for ${request.operation}, which no correct replica had computed.`
    const halves = [
      { node: after.id, text: 'accepted a wrong result', detail: `${String(result)} for ${request.operation}` },
    ]
    return { state, violation: { why, nodes: [after.id], halves } }
  },
}

const requestsComplete: Invariant<OpenRequests> = {
  id: 'requests-complete',
  title: 'Liveness: every request eventually gets a result',
  start: () => ({}),
  step: (...step) => ({ state: trackOpenRequests(...step) }),
  findWaiting(open) {
    const [request] = Object.values(open)
    return (
      request && {
        why: `${request.client} is waiting for the result of ${request.operation}.`,
        nodes: [request.client],
        halves: [{ node: request.client, text: 'waits for a result', detail: request.operation, isWaiting: true }],
      }
    )
  },
}

export const invariants = [agreement, validity, correctResults, requestsComplete]

const disputedNumbers: Metric<ExecutionHistory> = {
  id: 'disputedNumbers',
  title: 'Sequence numbers executed with two requests',
  unit: 'numbers',
  start: agreement.start,
  step: (...step) => agreement.step(...step).state,
  value: ({ disputedCount }) => disputedCount,
}

const longestLatency: Metric<{ readonly open: OpenRequests; readonly longest: Micros | null }> = {
  id: 'requestLatencyMs',
  title: 'Longest latency of a completed request',
  unit: 'ms',
  start: () => ({ open: {}, longest: null }),
  step(state, event, before, after, config, effects) {
    if (after.role !== 'client') return state
    const since = findAcceptedResult(effects) === undefined ? undefined : state.open[after.id]?.since
    return {
      open: trackOpenRequests(state.open, event, before, after, config, effects),
      longest: since === undefined ? state.longest : Math.max(state.longest ?? 0, event.at - since),
    }
  },
  value: ({ longest }) => (longest === null ? null : microsToMs(longest)),
}

const highestView = counterMetric({
  id: 'highestView',
  title: 'Highest view that a correct replica has entered',
  unit: 'views',
  step: (highest, _event, _before, { byzantine }, _config, effects = []) =>
    byzantine === undefined && hasNote(effects)
      ? Math.max(
          highest,
          ...getNotesEmittedInStep<NoteName>({ effects }, 'startsView', 'entersView').map(({ view }) => Number(view)),
        )
      : highest,
})

const PURPOSES = {
  normalCaseMessages: 'Normal-case messages',
  checkpointMessages: 'CHECKPOINT messages',
  viewChangeMessages: 'VIEW-CHANGE and NEW-VIEW messages',
  retransmissionMessages: 'STATUS, STATE and resent messages',
}

function getPurpose({ type, isResent }: Message): keyof typeof PURPOSES {
  if (isResent || type === 'status' || type === 'state') return 'retransmissionMessages'
  if (type === 'checkpoint') return 'checkpointMessages'
  return type === 'viewChange' || type === 'newView' ? 'viewChangeMessages' : 'normalCaseMessages'
}

const messageCounts = Object.entries(PURPOSES).map(([id, title]): Metric<number> =>
  counterMetric({
    id,
    title,
    unit: 'messages',
    step: (count, _event, _before, _after, _config, effects = []) =>
      effects.reduce(
        (sum, { type, params }) => (type === 'send' && getPurpose(params.message as Message) === id ? sum + 1 : sum),
        count,
      ),
  }),
)

export const metrics = [longestLatency, highestView, disputedNumbers, ...messageCounts]
