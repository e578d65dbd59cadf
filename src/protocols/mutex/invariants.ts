import {
  counterMetric,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  getOtherMembers,
  happenedBefore,
  microsToMs,
  omit,
  recordCausalEvent,
  type CausalEvent,
  type Invariant,
  type InvariantViolation,
  type LatestEventByNode,
  type Metric,
  type Micros,
  type NodeId,
  type NodeState,
  type StateOf,
} from '#kit'
import type { centralProcess, coordinator } from './central.ts'
import type { lamport } from './lamport.ts'
import type { maekawa } from './maekawa.ts'
import { formatList, formatRequest, isOlder, type Request } from './process.ts'
import type { ricartAgrawala } from './ricart-agrawala.ts'
import { findDisjointVotingSets } from './settings.ts'
import type { Config, NoteName } from './spec.ts'
import type { resource, ringProcess } from './token-ring.ts'

export type SeekerState = StateOf<typeof lamport | typeof ricartAgrawala | typeof maekawa>
export type State =
  | SeekerState
  | StateOf<typeof centralProcess | typeof coordinator | typeof ringProcess | typeof resource>

/** Returns the textbook state of a node. A node that is down or does not compete counts as released. */
export const getPhase = ({ leaf: { path } }: NodeState): 'released' | 'wanted' | 'held' =>
  path === 'held' || path === 'wanted' ? path : 'released'

/** A Byzantine node is neither guaranteed entry nor excluded. */
const getCorrectPhase = (node: NodeState) => (node.byzantine ? 'released' : getPhase(node))

/** Classifies one step of a node. A node can request and enter in the same step. A crash also ends a critical section. */
export function classifyStep(before: NodeState, after: NodeState) {
  const from = getCorrectPhase(before)
  const to = getCorrectPhase(after)
  return {
    requests: from === 'released' && to !== 'released',
    enters: from !== 'held' && to === 'held',
    exits: from === 'held' && to !== 'held',
  }
}

export const getPermissionsNeeded = (node: SeekerState): readonly NodeId[] =>
  node.kind === 'maekawa' ? node.votingSet : getOtherMembers(node)

// Waiting and deadlock

type Node = NodeState<State>

/** In Maekawa's algorithm, `from` is queued at `voter`, whose vote `to` holds. */
interface VoteWait {
  readonly from: NodeId
  readonly voter: NodeId
  readonly to: NodeId
}

/** After a crash or a duplicate, a queue can hold a request that no node is waiting for. */
const isWaiting = (nodes: readonly Node[], id: NodeId): boolean =>
  nodes.some((node) => node.id === id && getCorrectPhase(node) === 'wanted')

/** Returns edges from waiting nodes to vote holders. A vote in flight is omitted, as it could close a false cycle. */
export const getWaitForEdges = (nodes: readonly Node[]): readonly VoteWait[] =>
  nodes.flatMap(({ id: voter, context }) => {
    if (context.kind !== 'maekawa') return []
    const { votedFor, queue } = context
    const holder = votedFor && nodes.find(({ id }) => id === votedFor.node)
    return holder?.context.kind === 'maekawa' && holder.context.permissions.includes(voter)
      ? queue.flatMap(({ node }) =>
          node !== holder.id && isWaiting(nodes, node) ? { from: node, voter, to: holder.id } : [],
        )
      : []
  })

/** Returns the edges of one cycle in order, or no edges. */
export function findDeadlock(waits: readonly VoteWait[]): readonly VoteWait[] {
  const visited = new Set<NodeId>()
  const search = (node: NodeId, path: readonly VoteWait[]): readonly VoteWait[] => {
    const start = path.findIndex(({ from }) => from === node)
    if (start >= 0) return path.slice(start)
    if (visited.has(node)) return []
    visited.add(node)
    for (const edge of waits.filter(({ from }) => from === node)) {
      const cycle = search(edge.to, [...path, edge])
      if (cycle.length > 0) return cycle
    }
    return []
  }
  for (const from of waits.map((wait) => wait.from).toSorted()) {
    const cycle = search(from, [])
    if (cycle.length > 0) return cycle
  }
  return []
}

function describeWait({ context: node }: Node): string {
  if (node.kind === 'central') return `GRANT from ${node.coordinator}`
  if (!('permissions' in node)) return 'the token'
  const missing = getPermissionsNeeded(node).filter((id) => !node.permissions.includes(id))
  if (node.kind !== 'lamport') return `${node.kind === 'maekawa' ? 'GRANT' : 'REPLY'} from ${formatList(missing)}`
  return missing.length > 0
    ? `a message with a later timestamp from ${formatList(missing)}`
    : `RELEASE from ${node.queue[0]?.node}`
}

const MAX_WAITS_DESCRIBED = 3

/** Returns a violation that names the nodes in state WANTED and the reason, or undefined if there are none. */
function findStarvedRequests(nodes: readonly Node[]): InvariantViolation | undefined {
  const waiting = nodes.filter((node) => getCorrectPhase(node) === 'wanted')
  const [first] = waiting
  if (!first) return undefined
  // With deadlock handling, a cycle lasts only until a node relinquishes a vote.
  const cycle = first.context.kind === 'maekawa' && first.context.hasClock ? [] : findDeadlock(getWaitForEdges(nodes))
  if (cycle.length > 0) {
    const steps = cycle.map(
      ({ from, voter, to }) =>
        `${from} waits for ${voter === to ? `${to}’s vote` : `${voter}’s vote, which ${to} holds`}`,
    )
    const halves = cycle.map(({ from, to }) => ({ node: from, text: `waits for ${to}`, isWaiting: true }))
    return { why: `Deadlock: ${steps.join('; ')}.`, nodes: cycle.map(({ from }) => from), isCycle: true, halves }
  }
  const sentences = waiting
    .slice(0, MAX_WAITS_DESCRIBED)
    .map((node) => `${node.id} is waiting for ${describeWait(node)}.`)
  if (waiting.length > MAX_WAITS_DESCRIBED) sentences.push(`In total, ${waiting.length} nodes are waiting.`)
  const halves = waiting.map(({ id }) => ({ node: id, text: 'waits to enter', isWaiting: true }))
  return { why: sentences.join(' '), nodes: waiting.map(({ id }) => id), halves }
}

// Invariants

type Guarantee<History> = Invariant<History, State>

/** With fencing, the resource protects itself, and the ring no longer claims to have only one holder. */
const disclaimFencedRing = ({ algorithm, regenerate, fencing }: Config) =>
  algorithm === 'token-ring' &&
  regenerate &&
  fencing &&
  'with token regeneration, where fencing protects the resource instead'

function disclaimDisjointSets(config: Config, nodes: readonly NodeId[]) {
  const pair = config.algorithm === 'maekawa' && findDisjointVotingSets(config, nodes)
  return pair ? `because the voting sets of ${pair.join(' and ')} do not intersect` : false
}

const mutualExclusion: Guarantee<readonly NodeId[]> = {
  id: 'mutual-exclusion',
  title: 'Mutual exclusion: at most one node is in the critical section',
  start: () => [],
  step(inside, { node }, before, after) {
    const { enters, exits } = classifyStep(before, after)
    if (!enters) return { state: exits ? inside.filter((id) => id !== node) : inside }
    const [other] = inside
    const state = [...inside, node]
    if (other === undefined) return { state }
    const why = `${node} entered the critical section while ${other} was in it.`
    const halves = [
      { node: other, text: 'was in critical section', noteValues: {}, noteIds: ['enters' satisfies NoteName] },
      { node, text: 'entered it too', detail: `while ${other} was in it` },
    ]
    return { state, violation: { why, nodes: [other, node], halves } }
  },
  isResolved: (_violation, _before, _after, inside) => inside.length <= 1,
  whyNotGuaranteed: (config, { servers }) =>
    disclaimFencedRing(config as Config) || disclaimDisjointSets(config as Config, servers),
}

const everyRequestGranted: Guarantee<readonly NodeState<State>[]> = {
  id: 'every-request-granted',
  title: 'Liveness: every request is eventually granted',
  start: (nodes) => nodes,
  step: (nodes, _event, before, after) => ({
    state: before === after ? nodes : nodes.map((node) => (node.id === after.id ? after : node)),
  }),
  findWaiting: findStarvedRequests,
  whyNotGuaranteed: ({ algorithm, deadlockHandling }) =>
    algorithm === 'maekawa' && !deadlockHandling && 'without deadlock handling',
}

const happenedBeforeOrder: Guarantee<{
  history: LatestEventByNode
  waiting: Readonly<Record<NodeId, CausalEvent>>
}> = {
  id: 'happened-before-order',
  title: 'Ordering: requests are granted in happened-before order',
  start: () => ({ history: {}, waiting: {} }),
  step(previous, event, before, after) {
    const { node } = event
    const history = recordCausalEvent(previous.history, event)
    const { requests, enters } = classifyStep(before, after)
    const request = requests ? history[node] : previous.waiting[node]
    if (!request) return { state: { ...previous, history } }
    if (getCorrectPhase(after) === 'wanted')
      return { state: { history, waiting: { ...previous.waiting, [node]: request } } }
    const state = { history, waiting: omit(previous.waiting, node) }
    const earlier = enters && Object.values(previous.waiting).find((other) => happenedBefore(other, request))
    if (!earlier) return { state }
    const why = `${earlier.node}’s request happened before ${node}’s request, but ${node} entered first.`
    const halves = [
      { node: earlier.node, text: 'requested first' },
      { node, text: 'entered first' },
    ]
    return { state, violation: { why, nodes: [earlier.node, node], halves } }
  },
  whyNotGuaranteed: ({ algorithm }) =>
    algorithm !== 'lamport' &&
    algorithm !== 'ricart-agrawala' &&
    'because, unlike Lamport’s algorithm and Ricart–Agrawala, it does not order all requests by timestamp',
}

/** Takes each timestamp from the REQUEST that was sent. */
const timestampOrder: Guarantee<{ sent: Readonly<Record<NodeId, number>>; last?: Request }> = {
  id: 'timestamp-order',
  title: 'Nodes enter in the order of (timestamp, node id)',
  only: { algorithm: ['lamport', 'ricart-agrawala'] },
  start: () => ({ sent: {} }),
  step(previous, { node }, before, after, _config, effects = []) {
    const [send] = getMessagesSentInStep<{ type: 'request'; timestamp: number }>({ effects }, 'request')
    if (send) return { state: { ...previous, sent: { ...previous.sent, [node]: send.message.timestamp } } }
    const { sent, last } = previous
    const timestamp = sent[node]
    if (timestamp === undefined || !classifyStep(before, after).enters) return { state: previous }
    const request = { node, timestamp }
    const state = { sent, last: request }
    if (!last || !isOlder(request, last)) return { state }
    const why = `The request ${formatRequest(last)} was granted before the request ${formatRequest(request)}.`
    const halves = [
      { node: last.node, text: 'entered first', detail: formatRequest(last) },
      { node, text: 'had the older request', detail: formatRequest(request) },
    ]
    return { state, violation: { why, nodes: [...new Set([last.node, node])], halves } }
  },
}

/**
 * With one token, every token that arrives is the one that was sent last. The state is the step of that send, or the
 * node that holds the token. A token that is lost never arrives, so replacing it is not a violation.
 */
const oneToken: Guarantee<{ sentInStep?: number; holder?: NodeId }> = {
  id: 'one-token',
  title: 'There is at most one token',
  only: { algorithm: ['token-ring'] },
  start: () => ({}),
  step(token, { type, node, from, step, sentInStep }, _before, { byzantine }, _config, effects = []) {
    const isLost = (type === 'crash' || type === 'byzantine') && token.holder === node
    if (isLost) return { state: {} }

    const isReceived = type === 'token'
    const isCreated = type === 'tokenTimeout'
    const isPassed = getMessagesSentInStep({ effects }, 'token').length > 0
    const isNewHolder = !byzantine && (isReceived || isCreated)
    const state = isPassed ? { sentInStep: step } : isNewHolder ? { holder: node } : token

    if (isReceived && sentInStep !== token.sentInStep) return { state, violation: describeOldToken(node, from) }
    if (isCreated && token.holder !== undefined) return { state, violation: describeSecondToken(node, token.holder) }
    return { state }
  },
  whyNotGuaranteed: (config) => disclaimFencedRing(config as Config),
}

const describeOldToken = (node: NodeId, from: NodeId | undefined): InvariantViolation => ({
  why: `${node} received a token from ${from} after a second token was created.`,
  nodes: [node],
  halves: [{ node, text: 'got one of two tokens' }],
})

const describeSecondToken = (creator: NodeId, holder: NodeId): InvariantViolation => ({
  why: `${creator} created a token while ${holder} held another one.`,
  nodes: [creator, holder],
  halves: [
    { node: holder, text: 'held the token' },
    { node: creator, text: 'created a second token' },
  ],
})

const noStaleWrite: Guarantee<{ generation: number; writer?: NodeId }> = {
  id: 'no-stale-write',
  title: 'The resource accepts no write with an old token after a write with a newer token',
  only: { algorithm: ['token-ring'], regenerate: [true] },
  start: () => ({ generation: 0 }),
  step(newest, { node, from }, _before, _after, _config, effects = []) {
    const [accepted] = getNotesEmittedInStep<NoteName>({ effects }, 'acceptsWrite')
    if (!accepted || from === undefined) return { state: newest }
    const generation = Number(accepted['generation'])
    if (generation >= newest.generation) return { state: { generation, writer: from } }
    const why = `${node} accepted ${from}’s write with token ${generation} after ${newest.writer}’s write with token ${newest.generation}.`
    const halves = [
      { node, text: `accepted old token ${generation}`, detail: `after token ${newest.generation}` },
      { node: from, text: `wrote with token ${generation}` },
    ]
    return { state: newest, violation: { why, nodes: [node, from], halves } }
  },
  whyVacuous: ({ writer }) => (writer === undefined ? 'No shared resource has received a write.' : undefined),
}

export const invariants = [
  mutualExclusion,
  everyRequestGranted,
  happenedBeforeOrder,
  timestampOrder,
  oneToken,
  noStaleWrite,
]

// Metrics

const entries = counterMetric({
  id: 'entries',
  title: 'Entries into the critical section',
  unit: 'entries',
  step: (count, _event, before, after) => count + Number(classifyStep(before, after).enters),
})

const overlappingEntries: Metric<{ inside: number; count: number }> = {
  id: 'overlappingEntries',
  title: 'Entries while another node was in the critical section',
  unit: 'entries',
  start: () => ({ inside: 0, count: 0 }),
  step(state, _event, before, after) {
    const { enters, exits } = classifyStep(before, after)
    if (enters) return { inside: state.inside + 1, count: state.count + Number(state.inside > 0) }
    return exits ? { ...state, inside: state.inside - 1 } : state
  },
  value: ({ count }) => count,
}

/** Application messages and writes to the resource are not part of the algorithm. */
const messagesPerEntry: Metric<{ messages: number; count: number }> = {
  id: 'messagesPerEntry',
  title: 'Messages per entry',
  unit: 'messages',
  start: () => ({ messages: 0, count: 0 }),
  step(state, _event, before, after, _config, effects = []) {
    const sent = effects.filter(
      ({ type, params }) => type === 'send' && !['app', 'write'].includes(params.message.type),
    )
    const { enters } = classifyStep(before, after)
    return sent.length > 0 || enters
      ? { messages: state.messages + sent.length, count: state.count + Number(enters) }
      : state
  },
  value: ({ messages, count }) => (count === 0 ? null : messages / count),
}

interface Delays {
  /** The time and step of the request of each node that is waiting or inside. */
  readonly requests: Readonly<Record<NodeId, Moment & { readonly wasAlone: boolean }>>
  readonly lastExit?: Moment
  readonly sum: Micros
  readonly count: number
}

interface Moment {
  readonly at: Micros
  readonly step: number
}

/** Averages the time from `getStart` to an entry. `getStart` returns undefined for an entry that does not count. */
const createMeanDelay = (
  id: string,
  title: string,
  getStart: (request: Delays['requests'][NodeId], lastExit: Moment | undefined) => Moment | undefined,
): Metric<Delays> => ({
  id,
  title,
  unit: 'ms',
  start: () => ({ requests: {}, sum: 0, count: 0 }),
  step(state, { node, at, step }, before, after) {
    if (getCorrectPhase(before) === getCorrectPhase(after)) return state
    const { enters, exits } = classifyStep(before, after)
    if (getCorrectPhase(after) === 'released') {
      return { ...state, requests: omit(state.requests, node), ...(exits && { lastExit: { at, step } }) }
    }
    const request = state.requests[node] ?? { at, step, wasAlone: Object.keys(state.requests).length === 0 }
    const start = enters && getStart(request, state.lastExit)
    const requests = { ...state.requests, [node]: request }
    return { ...state, requests, ...(start && { sum: state.sum + at - start.at, count: state.count + 1 }) }
  },
  value: ({ sum, count }) => (count === 0 ? null : microsToMs(sum / count)),
})

export const metrics = [
  entries,
  overlappingEntries,
  messagesPerEntry,
  createMeanDelay(
    'clientDelayMs',
    'Client delay: from request to entry, if no other node is ahead',
    (request, lastExit) => (request.wasAlone && (!lastExit || lastExit.step < request.step) ? request : undefined),
  ),
  createMeanDelay(
    'synchronizationDelayMs',
    'Synchronization delay: from an exit to the next entry',
    (request, lastExit) => (lastExit && request.step < lastExit.step ? lastExit : undefined),
  ),
  createMeanDelay('waitingTimeMs', 'Mean waiting time: from request to entry', (request) => request),
]
