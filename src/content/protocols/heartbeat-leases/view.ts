import { countWithNoun } from '../../../lib/format-text.ts'
import type { MessageLabel, NodeId, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { HeartbeatMessage, LeasedTaskAssignment, HeartbeatState } from './definitions.ts'

/** Returns the members that a node has not declared dead, including itself. */
export const getMembershipView = ({ self, members, peers }: HeartbeatState): readonly NodeId[] =>
  members.filter((id) => id === self || peers[id]?.status !== 'dropped')

export function viewHeartbeatNode({ leaf, context }: NodeState<HeartbeatState>): NodeRoleDisplay {
  switch (leaf.path) {
    case 'member':
      return { kind: 'other', label: `${getMembershipView(context).length} in view`, timer: 'silence' }
    case 'monitor':
      return {
        kind: 'other',
        label: `${Object.keys(context.peers).length} workers`,
        timer: 'silence',
        ...getDroppedBadge(context),
      }
    case 'worker':
      return { kind: 'other', label: formatTaskCount(context), timer: 'lease' }
    default:
      return { kind: 'other', label: 'starting' }
  }
}

function getDroppedBadge({ peers }: HeartbeatState): Pick<NodeRoleDisplay, 'badge'> {
  const count = Object.values(peers).filter(({ status }) => status === 'dropped').length
  return count === 0 ? {} : { badge: `${count} suspected` }
}

const getAssignments = ({ lease }: HeartbeatState): readonly LeasedTaskAssignment[] => lease?.assignments ?? []

function formatTaskCount(context: HeartbeatState): string {
  const count = getAssignments(context).length
  return count === 0 ? 'no task' : countWithNoun(count, 'task')
}

/** Draws what a node knows: its live peers or tasks, the task owners, and the work that it has done. */
export function getHeartbeatVisuals({ leaf, context }: NodeState<HeartbeatState>): readonly ProtocolVisual[] {
  const { self, work, peers } = context
  const owners = [
    ...Object.entries(context.disk ?? {}).map(([task, owner]) => ({ task, ...owner })),
    ...getAssignments(context).map((assignment) => ({ ...assignment, node: self })),
  ].map(({ task, node, term }) => ({
    at: `task ${task}`,
    text: node,
    description: `According to ${self}, task ${task} is assigned to ${node} (assignment ${term}).`,
  }))
  const workDone = Object.entries(work).map(([task, { pieces, term }]) => ({
    at: `task ${task}`,
    text: String(pieces),
    description: `Units of work that this node has completed on task ${task}: ${pieces}, most recently under assignment number ${term}.`,
  }))
  const reached = Object.entries(peers).flatMap(([id, { via }]): CollectionVisualItem[] => {
    const description = `No heartbeats are arriving from ${id}, but ${via} was able to reach it.`
    return via === null ? [] : [{ at: id, text: via, state: 'open', description }]
  })
  return [
    leaf.path === 'member'
      ? createCollectionRowVisual('members', 'Membership view', getMemberItems(context))
      : createCollectionRowVisual('tasks', 'Tasks', getTaskItems(context)),
    createCollectionRowVisual('owners', 'Owners', owners),
    createCollectionRowVisual('work', 'Work done', workDone),
    createCollectionRowVisual('reached', 'Reached via', reached),
  ]
}

const getTaskItems = (state: HeartbeatState): readonly CollectionVisualItem[] =>
  getAssignments(state).map(({ task, term }) => ({
    at: Number(task),
    text: `task ${task}`,
    description: `Working on task ${task} (assignment ${term}). Units of work done: ${state.work[task]?.pieces ?? 0}.`,
  }))

/** Returns a display item for each live member. Columns are fixed, so a dead member leaves a gap. */
const getMemberItems = (state: HeartbeatState): readonly CollectionVisualItem[] =>
  getMembershipView(state).map((id) => {
    const { status = 'trusted', via = null } = state.peers[id] ?? {}
    if (status === 'probed')
      return { at: id, text: id, state: 'doubt', description: `${id} is suspected and being probed indirectly.` }
    const route = via === null ? '' : `, reached via ${via}`
    return { at: id, text: id, state: 'plain', description: `${id} is a member${route}.` }
  })

export function labelHeartbeatMessage(message: HeartbeatMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'beat':
      return { text: 'heartbeat', routine: true }
    case 'grant':
      return {
        text: message.loans.length === 0 ? 'no task' : `lease ${message.loans.map(({ task }) => `T${task}`).join(' ')}`,
        routine: true,
      }
    case 'invite':
      return { text: 'new task', routine: false }
    case 'probe':
      return { text: `probe ${message.target}`, routine: false }
    case 'ping':
    case 'pong':
      return { text: message.type, routine: false }
    case 'reached':
      return { text: `${message.target} is alive`, routine: false }
    case 'forward':
      return { text: `request for ${message.owner}`, routine: false }
    case 'answer':
      return { text: 'response', routine: false }
    default:
      return undefined
  }
}
