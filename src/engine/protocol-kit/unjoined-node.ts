import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { NodeState, Protocol, NodeKind, NodeRoleDisplay } from '#engine/simulator/protocol.ts'
import type { ProtocolOperationSpec } from '#engine/simulator/protocol/operations.ts'
import { createNodeKind } from './node-kind.ts'
import { ProtocolNode, setup } from './node.ts'
import { defineSpec, type EventOf } from './spec.ts'

/**
 * A server that was added at run time and has not joined the cluster. It takes no part in the protocol: if it counted
 * itself as a member, its majorities might not overlap with those of the real members.
 */
export const unjoinedNodeSpec = defineSpec({
  messages: {},
  timers: [],
  settings: {},
  safety: {},
  sentences: {
    belongsNowhere: '{node} is a new machine that has not joined a cluster yet, so it stays idle.',
    newcomerAsked: '{node} has not joined a cluster yet, so it rejects {client}’s request.',
    newcomerOrdered: '{node} has not joined a cluster yet, so the command has no effect.',
  },
})

class Newcomer extends ProtocolNode<typeof unjoinedNodeSpec> {
  stayIdle() {
    this.note('belongsNowhere')
  }

  rejectRequest({ from, message }: EventOf<typeof unjoinedNodeSpec, 'request'>) {
    this.send(from, { type: 'redirect', id: message.id })
    this.note('newcomerAsked', { client: from })
  }

  ignoreCommand() {
    this.note('newcomerOrdered')
  }
}

export const unjoinedNodeKind: NodeKind = createNodeKind(
  setup(unjoinedNodeSpec, Newcomer).createMachine({
    id: 'newcomer',
    initial: 'outside',
    states: {
      outside: {
        on: { start: { actions: 'stayIdle' }, request: { actions: 'rejectRequest' }, op: { actions: 'ignoreCommand' } },
      },
    },
  }),
)

export const unjoinedRoleDisplay: NodeRoleDisplay = { kind: 'other', label: 'not in a cluster' }

export const hasJoinedCluster = (node: NodeState): boolean => node.role !== 'newcomer'

/** The result of each per-node query for a node that does not belong to the protocol. */
const DEFAULT_RESULTS = {
  visuals: [],
  replica: [],
  replicaChange: undefined,
  estimateStepCost: 1,
  isHarmedBySlowClock: false,
  replicationFactor: 0,
  pendingPeers: [],
  acceptsWrites: false,
  clusterOf: undefined,
} as const

type NodeQuery = keyof typeof DEFAULT_RESULTS

/** Makes a protocol's per-node methods return `DEFAULT_RESULTS` if a node has not joined or fails `isOwnNode`. */
export function withUnjoinedDefaults(
  protocol: Protocol,
  isOwnNode: (node: NodeState, query?: NodeQuery) => boolean,
): Protocol {
  const isMember = (node: NodeState, query?: NodeQuery) => hasJoinedCluster(node) && isOwnNode(node, query)

  const guardedQueries = Object.entries(DEFAULT_RESULTS).flatMap(([name, fallback]) => {
    const query = name as NodeQuery
    const original = protocol[query] as ((node: NodeState, argument: unknown) => unknown) | undefined
    if (!original) return []

    const guarded = (node: NodeState, argument: unknown) =>
      isMember(node, query) ? original(node, argument) : fallback
    return [[name, guarded]]
  })

  return {
    ...protocol,
    ...(Object.fromEntries(guardedQueries) as Partial<Protocol>),
    view: (node) => (hasJoinedCluster(node) ? protocol.view(node) : unjoinedRoleDisplay),
    isReplica(node, key, servers) {
      if (!isMember(node)) return false
      return protocol.isReplica?.(node, key, servers && getJoinedServers(servers)) ?? true
    },
    operations: protocol.operations.map(forJoinedNodesOnly),
  }
}

/** Makes an operation's `isOffered` and `candidates` offer nothing for a node that has not joined. */
function forJoinedNodesOnly(original: ProtocolOperationSpec): ProtocolOperationSpec {
  const isOffered = (node: NodeState) => hasJoinedCluster(node) && original.isOffered?.(node) === true
  const operation: ProtocolOperationSpec = { ...original, ...(original.isOffered && { isOffered }) }

  const { serverArgument } = operation
  if (!serverArgument?.candidates) return operation

  const candidates = (node: NodeState) => (hasJoinedCluster(node) ? (serverArgument.candidates?.(node) ?? []) : [])
  return { ...operation, serverArgument: { ...serverArgument, candidates } }
}

/** Memoized, because `isReplica` is called with the same list for each server. */
const getJoinedServers = memoizeWeak((servers: readonly NodeState[]) => servers.filter(hasJoinedCluster))
