import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import type { Visual } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { isDrone } from './definitions.ts'
import type { Member, SwarmMessage } from './definitions.ts'

export function view({ context: member, leaf }: NodeState<Member>): View {
  const { term } = member.disk
  switch (leaf.path) {
    case 'alive.commanding':
      return { kind: 'leader', epoch: term, label: `LEADS T${term}` }
    case 'alive.standing': {
      const votes = `${member.backers.length}/${majorityOf(member.members.length)}`
      return { kind: 'candidate', epoch: term, label: doing(member), badge: votes }
    }
    case 'alive.carryingOn':
      return { kind: 'follower', label: 'ALONE' }
    default:
      return { kind: 'follower', label: doing(member), ...lastOrder(member) }
  }
}

/** How long its last order is good for. */
export const marks = ({ context }: NodeState<Member>): readonly Visual[] =>
  isDrone(context) && context.acts ? [{ is: 'dial', key: 'order', timer: 'expiry', text: 'order' }] : []

function doing(member: Member): string {
  if (!isDrone(member)) return 'STANDBY'
  if (member.acts) return 'ACTS'
  return member.order === null ? 'READY' : 'IDLE'
}

/** By its number; or that there is none any more. */
function lastOrder(member: Member): Pick<View, 'badge'> {
  const { order, acts } = member
  if (order === null || !isDrone(member)) return {}
  return { badge: acts ? `#${order.round}` : '?' }
}

export function label(sent: SwarmMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'order':
      return { text: 'order', routine: false }
    case 'ready':
      return { text: 'orders?', routine: false }
    case 'ack':
      return { text: 'ack', routine: true }
    case 'candidacy':
      return { text: `vote? T${sent.term}`, routine: false }
    case 'vote':
      return { text: `yes T${sent.term}`, routine: false }
    case 'newerTerm':
      return { text: `now T${sent.term}`, routine: false }
    default:
      return undefined
  }
}
