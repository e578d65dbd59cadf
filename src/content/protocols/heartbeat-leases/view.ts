import type { MessageLabel, NodeId, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { HeartbeatMessage, Loan, Node } from './definitions.ts'

/** Whom a member counts as in, itself too. */
export const viewOf = ({ self, members, peers }: Node): readonly NodeId[] =>
  members.filter((id) => id === self || peers[id]?.standing !== 'dropped')

// ---------------------------------------------------------------- nodes

export function view({ leaf, context }: NodeState<Node>): View {
  switch (leaf.path) {
    case 'member':
      return { kind: 'other', label: `${viewOf(context).length} in view` }
    case 'monitor':
      return { kind: 'other', label: `${Object.keys(context.peers).length} watched`, ...silent(context) }
    case 'worker':
      return { kind: 'other', label: tasksText(context) }
    default:
      return { kind: 'other', label: 'starts' }
  }
}

function silent({ peers }: Node): Pick<View, 'badge'> {
  const count = Object.values(peers).filter(({ standing }) => standing === 'dropped').length
  return count === 0 ? {} : { badge: `${count} silent` }
}

const loansOf = ({ lease }: Node): readonly Loan[] => lease?.loans ?? []

function tasksText(context: Node): string {
  const count = loansOf(context).length
  return count === 0 ? 'no task' : `${count} task${count === 1 ? '' : 's'}`
}

/** Who is in, or what it works on; whose each task is, as it has it; what has been done; who is in by hearsay. */
export function marks({ leaf, context }: NodeState<Node>): readonly Visual[] {
  const { self, work, peers } = context
  return [
    leaf.path === 'member'
      ? createRow('members', 'Members in view', viewOf(context).map(memberThing(context)))
      : createRow('tasks', 'Tasks', loansOf(context).map(taskThing(context))),
    createRow(
      'owners',
      'Owners',
      ownersOf(context).map(([task, node, term]) => ({
        at: `task ${task}`,
        text: node,
        description: `Task ${task} is lent to ${node}, as ${self} has it; loan ${term}.`,
      })),
    ),
    createRow(
      'work',
      'Work done',
      Object.entries(work).map(([task, { pieces, term }]) => ({
        at: `task ${task}`,
        text: String(pieces),
        description: `Pieces of task ${task} done here: ${pieces}, the last of them under loan ${term}.`,
      })),
    ),
    createRow(
      'reached',
      'Reached through',
      Object.entries(peers).flatMap(([id, { via }]): readonly Item[] =>
        via === null
          ? []
          : [{ at: id, text: via, state: 'open', description: `${id} is not heard; ${via} has reached it.` }],
      ),
    ),
  ]
}

const taskThing =
  ({ work }: Node) =>
  ({ task, term }: Loan): Item => ({
    at: Number(task),
    text: `task ${task}`,
    description: `Works on task ${task}, loan ${term}; pieces done: ${work[task]?.pieces ?? 0}.`,
  })

/** One column a member: who is not in leaves a hole. */
const memberThing =
  ({ peers }: Node) =>
  (id: NodeId): Item => {
    const { standing = 'trusted', via = null } = peers[id] ?? {}
    const isProbed = standing === 'probed'
    const how = isProbed ? 'silent, others are asked' : via === null ? 'in' : `in, reached through ${via}`
    return { at: id, text: id, state: isProbed ? 'doubt' : 'plain', description: `${id} is ${how}.` }
  }

type Owned = readonly [task: string, node: NodeId, term: number]

const ownersOf = (context: Node): readonly Owned[] => [
  ...Object.entries(context.disk ?? {}).map(([task, { node, term }]): Owned => [task, node, term]),
  ...loansOf(context).map(({ task, term }): Owned => [task, context.self, term]),
]

// ---------------------------------------------------------------- messages

export function label(sent: HeartbeatMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'beat':
      return { text: 'beat', routine: true }
    case 'grant':
      return {
        text: sent.loans.length === 0 ? 'no task' : `lease ${sent.loans.map(({ task }) => `T${task}`).join(' ')}`,
        routine: true,
      }
    case 'invite':
      return { text: 'ask me', routine: false }
    case 'probe':
      return { text: `try ${sent.target}`, routine: false }
    case 'ping':
    case 'pong':
      return { text: sent.type, routine: false }
    case 'reached':
      return { text: `${sent.target} lives`, routine: false }
    case 'forward':
      return { text: `ask ${sent.owner}`, routine: false }
    case 'answer':
      return { text: 'answer', routine: false }
    default:
      return undefined
  }
}
