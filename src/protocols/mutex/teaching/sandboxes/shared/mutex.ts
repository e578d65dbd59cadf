import type { NodeState, WorkloadOpSpec, WorldSnapshot } from '#kit'
import type { SandboxRequest, SandboxSetup, TrafficRound, ExplorationCase } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'

/** The parts that the sandboxes of the mutual exclusion algorithms share. */

/** `requests` lists the opening requests by time and node number. Those of nodes that do not exist are left out. */
export const createMutexSetup = (
  algorithm: string,
  processes: number,
  requests: readonly (readonly [atMs: number, node: number])[],
): SandboxSetup => ({
  protocol: 'mutex',
  nodes: processes,
  clients: 0,
  knobs: { algorithm },
  network: { delayMs: [9, 12] },
  pace: 12,
  workload: requests.flatMap(([atMs, node]): WorkloadOpSpec[] =>
    node <= processes ? [{ atMs, node: `n${node}`, op: 'request' }] : [],
  ),
})

/** The critical section is long compared with a message, so that a node is inside most of the time. */
const CRITICAL_SECTION_MS = 60
const TURNS = 8

/**
 * Returns a setup in which the nodes of `order` take turns, and two of them wait while one is inside. `handoverMs` is
 * the time from one node's exit to the next one's entry.
 */
export function createContendedSetup(
  algorithm: string,
  processes: number,
  order: readonly number[],
  handoverMs: number,
): SandboxSetup {
  const turnMs = CRITICAL_SECTION_MS + handoverMs
  const requests = Array.from({ length: TURNS }, (_, turn) => {
    const atMs = turn < 2 ? 4 * turn : 35 + (turn - 2) * turnMs
    return [atMs, order[turn % order.length] ?? 1] as const
  })
  return {
    ...createMutexSetup(algorithm, processes, requests),
    knobs: { algorithm, criticalSectionMs: CRITICAL_SECTION_MS },
  }
}

/** Returns a workload to explore, in which each of these nodes makes one request. */
export const requestOnce = (...nodes: readonly number[]): WorkloadOpSpec[] =>
  nodes.map((node) => ({ node: `n${node}`, op: 'request' }))

/** Small cases in which every node requests, and in which nodes request again. */
export const MORE_MUTEX_CASES: readonly Partial<ExplorationCase>[] = [
  { size: 3, workload: requestOnce(1, 2, 3) },
  { size: 3, workload: requestOnce(1, 1, 2, 2) },
]

/** If no node can make a request, returns a running node, which then explains why it refuses. */
export function getReleasedMutexNodes(world: WorldSnapshot): readonly string[] {
  const ids = world.nodes.flatMap(({ state }) => (state.up === 'up' && state.leaf.path === 'released' ? state.id : []))
  return ids.length > 0 ? ids : [pickRunningServer(world, 0)]
}

/** Returns a node's voting set in Maekawa's algorithm, and otherwise the node itself. */
const getVoters = ({ id, context }: NodeState) => (context as { votingSet?: readonly string[] }).votingSet ?? [id]

/** Such a node would wait forever and keep its other votes, which blocks every later request. */
function needsCrashedVoter(id: string, { nodes }: WorldSnapshot): boolean {
  const voters = nodes.flatMap(({ state }) => (state.id === id ? getVoters(state) : []))
  return nodes.some(({ state }) => state.up === 'down' && voters.includes(state.id))
}

export const oneNodeRequest: SandboxRequest = {
  label: 'Request',
  create(count, world) {
    const released = getReleasedMutexNodes(world)
    const able = released.filter((id) => !needsCrashedVoter(id, world))
    const ids = able.length > 0 ? able : released
    return [{ op: 'request', node: ids[count % ids.length] }]
  },
}

export const allNodesRequest: SandboxRequest = {
  label: 'All request',
  create: (_count, world) => getReleasedMutexNodes(world).map((node) => ({ op: 'request', node })),
}

/** Picks a node that the fault concerns: one that needs a vote from the fault's target, or else the target itself. */
const requestAfterFault: Exclude<TrafficRound, string> = (count, { nodes }, action) => {
  const states = nodes.map(({ state }) => state)
  const released = states.filter(({ up, leaf }) => up === 'up' && leaf.path === 'released')
  const target = action && ('node' in action ? action.node : 'to' in action && action.to)
  const affected = new Set(states.flatMap(({ id, up }) => (id === target || up !== 'up' ? id : [])))

  const isAffected = (state: NodeState) => getVoters(state).some((id) => affected.has(id))
  // After a crash, the request must leave the votes free for the user's own.
  const isSuitable = (state: NodeState) => isAffected(state) !== (action?.do === 'crash')
  const node = released.find(isSuitable) ?? released[count % released.length]
  return node ? [{ op: 'request', node: node.id }] : []
}

/** The loss of a RELEASE shows only at the next request. */
export const mutexTraffic: readonly TrafficRound[] = [
  requestAfterFault,
  (count, world, action) => (action?.do === 'drop' ? requestAfterFault(count, world, action) : []),
]
