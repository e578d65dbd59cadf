import type { ExplorationSpec, NodeId, NodeState } from '#kit'
import { classifyStep, findDeadlock, getPhase, getWaitForEdges, type State } from '../invariants.ts'
import type { Config } from '../spec.ts'

interface Entries {
  readonly order: readonly NodeId[]
  /** The number of nodes in the critical section. */
  readonly inside: number
  readonly haveOverlapped: boolean
}

const isWaiting = (server: NodeState): boolean => getPhase(server) === 'wanted'

function describeOrder({ order }: Entries): string {
  if (order.length === 0) return 'No node enters'
  return order.length === 1 ? `Only ${order[0]} enters` : `The order of entry is ${order.join(', ')}`
}

/** In Ricart–Agrawala, the order of the replies does not matter, and a clock matters only for later requests. */
function simplify(node: State, _config: Config, hasRequests: boolean): State {
  if (node.kind !== 'ricart-agrawala') return node
  return { ...node, permissions: node.permissions.toSorted(), clock: hasRequests ? node.clock : 0 }
}

/** The outcome is the order of entry, unless two nodes are inside at once or a request is never granted. */
export const exploration: ExplorationSpec<State, Entries, Config> = {
  whyUnsupported: ({ algorithm, regenerate }) =>
    algorithm === 'token-ring' && regenerate && 'token regeneration depends on time',
  timers: [],
  // Without regeneration, the token timer fires only once, to create the token.
  freeTimers: ['exit', 'token'],
  bounds: {},
  simplify,
  risk: {
    checks: ['mutual-exclusion', 'happened-before-order', 'timestamp-order'],
    isPresent: (nodes) => nodes.filter((node) => getPhase(node) !== 'released').length > 1,
  },
  history: {
    id: 'entry-order',
    start: () => ({ order: [], inside: 0, haveOverlapped: false }),
    step(entries, { node }, before, after) {
      const { order, inside, haveOverlapped } = entries
      const { enters, exits } = classifyStep(before, after)
      if (enters) return { order: [...order, node], inside: inside + 1, haveOverlapped: haveOverlapped || inside > 0 }
      return exits ? { ...entries, inside: inside - 1 } : entries
    },
  },
  findDecision({ servers, history, hasRequestsLeft }) {
    if (history.haveOverlapped) return 'Two nodes are in the critical section at once'
    return hasRequestsLeft || servers.some(isWaiting) ? undefined : describeOrder(history)
  },
  describeEnd({ servers, history }) {
    if (findDeadlock(getWaitForEdges(servers)).length > 0) return 'The nodes deadlock'
    return servers.some(isWaiting) ? 'A request is never granted' : describeOrder(history)
  },
}
