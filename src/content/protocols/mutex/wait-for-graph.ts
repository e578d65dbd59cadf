import type { InvariantViolation, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import type { MutexNodeState } from './definitions.ts'
import { formatNodeList, getMutexPhase } from './request-and-phase-helpers.ts'

type Node = NodeState<MutexNodeState>

/** In Maekawa's algorithm, `from` is queued at `voter`, whose vote `to` holds. */
interface VoteWait {
  readonly from: NodeId
  readonly voter: NodeId
  readonly to: NodeId
}

/** After a crash or a duplicate, a queue can hold a request that no node is waiting for. */
const isWaiting = (nodes: readonly Node[], id: NodeId): boolean =>
  nodes.some((node) => node.id === id && getMutexPhase(node) === 'wanted')

/** Returns edges from waiting nodes to vote holders. A vote in flight is omitted, as it could close a false cycle. */
export const getMaekawaWaitForEdges = (nodes: readonly Node[]): readonly VoteWait[] =>
  nodes.flatMap(({ id: voter, context: { votedFor, queue } }) => {
    const holder = votedFor && nodes.find(({ id }) => id === votedFor.node)
    return holder?.context.permissions.includes(voter)
      ? queue.flatMap(({ node }) =>
          node !== holder.id && isWaiting(nodes, node) ? { from: node, voter, to: holder.id } : [],
        )
      : []
  })

/** Returns the edges of one cycle in order, or no edges. */
export function findMaekawaDeadlock(waits: readonly VoteWait[]): readonly VoteWait[] {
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
  const listMissing = (needed: readonly NodeId[]) =>
    formatNodeList(needed.filter((id) => !node.permissions.includes(id)))
  switch (node.algorithm) {
    case 'central':
      return `GRANT from ${node.coordinator}`
    case 'token-ring':
      return 'the token'
    case 'maekawa':
      return `GRANT from ${listMissing(node.votingSet)}`
    case 'ricart-agrawala':
      return `REPLY from ${listMissing(node.others)}`
    case 'lamport':
      return node.permissions.length < node.others.length
        ? `a message with a later timestamp from ${listMissing(node.others)}`
        : `RELEASE from ${node.queue[0]?.node}`
  }
}

const MAX_WAITS_DESCRIBED = 3

/** Returns a violation that names the nodes in state WANTED and the reason, or undefined if there are none. */
export function findStarvedMutexRequests(nodes: readonly Node[]): InvariantViolation | undefined {
  const waiting = nodes.filter((node) => getMutexPhase(node) === 'wanted')
  const [first] = waiting
  if (!first) return undefined
  // With deadlock handling, a cycle lasts only until a node relinquishes a vote.
  const cycle = first.context.hasClock ? [] : findMaekawaDeadlock(getMaekawaWaitForEdges(nodes))
  if (cycle.length > 0) {
    const steps = cycle.map(
      ({ from, voter, to }) =>
        `${from} waits for ${voter === to ? `${to}’s vote` : `${voter}’s vote, which ${to} holds`}`,
    )
    return { why: `Deadlock: ${steps.join('; ')}.`, nodes: cycle.map(({ from }) => from), isCycle: true }
  }
  const sentences = waiting
    .slice(0, MAX_WAITS_DESCRIBED)
    .map((node) => `${node.id} is waiting for ${describeWait(node)}.`)
  if (waiting.length > MAX_WAITS_DESCRIBED) sentences.push(`In total, ${waiting.length} nodes are waiting.`)
  return { why: sentences.join(' '), nodes: waiting.map(({ id }) => id) }
}
