import type { MembershipChange, MembershipSpec, NodeId } from '#kit'

const add = (node: NodeId): MembershipChange => ({ kind: 'add', server: node, steps: [{ do: 'add', node }] })
const remove = (node: NodeId): MembershipChange => ({ kind: 'remove', server: node, steps: [{ do: 'remove', node }] })

/** SWIM has no message for leaving. The other members detect the removal as a failure. */
export const membership: MembershipSpec = {
  offer({ servers, unusedId }) {
    const additions = unusedId === undefined ? [] : [add(unusedId)]
    const removals = servers.length > 2 ? servers.map(remove) : []
    return { changes: [...additions, ...removals] }
  },
}
