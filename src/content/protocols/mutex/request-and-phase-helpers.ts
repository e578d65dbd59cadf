import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import type { MutexRequest } from './definitions.ts'

/** Returns the number at the end of a node's id or name, or `NaN`. */
export const getNodeNumber = (name: string): number => Number(/\d+$/.exec(name)?.[0])

/** Returns `3` for `n3`, and any other id unchanged. */
export const shortenNodeId = (id: NodeId): string => id.replace(/^n(?=\d+$)/, '')

/** Orders node ids by their numbers, so that `n2` comes before `n10`. */
const hasLowerId = (a: NodeId, b: NodeId): boolean => {
  const difference = getNodeNumber(a) - getNodeNumber(b)
  return difference ? difference < 0 : a < b
}

/** The total order of requests: by timestamp, and then by node id. */
export const isOlderMutexRequest = (a: MutexRequest, b: MutexRequest, breaksTies = true): boolean =>
  a.timestamp < b.timestamp || (breaksTies && a.timestamp === b.timestamp && hasLowerId(a.node, b.node))

export function insertRequestByTimestamp(queue: readonly MutexRequest[], request: MutexRequest, breaksTies = true) {
  const index = queue.findIndex((other) => isOlderMutexRequest(request, other, breaksTies))
  return queue.toSpliced(index < 0 ? queue.length : index, 0, request)
}

/** Formats a request as `(timestamp, node)`, or as the node alone if it has no timestamp. */
export const formatMutexRequest = ({ timestamp, node }: MutexRequest): string =>
  timestamp === 0 ? node : `(${timestamp}, ${node})`

export const formatNodeList = (items: readonly string[]): string =>
  items.length > 7 ? `${items.slice(0, 5).join(', ')} and ${items.length - 5} more` : items.join(', ') || 'none'

/** Returns the textbook state of a node. A node that is down or does not compete counts as released. */
export const getMutexPhase = ({ leaf: { path } }: NodeState): 'released' | 'wanted' | 'held' =>
  path.endsWith('.held') ? 'held' : path.endsWith('.wanted') ? 'wanted' : 'released'

/** Classifies one step of a node. A node can request and enter in the same step. A crash also ends a critical section. */
export function classifyMutexTransition(before: NodeState, after: NodeState) {
  const [from, to] = [getMutexPhase(before), getMutexPhase(after)]
  return {
    requests: from === 'released' && to !== 'released',
    enters: from !== 'held' && to === 'held',
    exits: from === 'held' && to !== 'held',
  }
}
