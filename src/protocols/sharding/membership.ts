import type { MembershipChange, MembershipSpec } from '#kit'

const operations = { add: 'join', remove: 'leave' }

/** A shard joins from the spare servers, and becomes a spare again when it has handed over its keys. */
export const membership: MembershipSpec = {
  offer({ leader: controller, getCandidates }) {
    if (controller === undefined)
      return { changes: [], obstacle: 'The controller must be running to add or remove a server' }

    const listChanges = (kind: MembershipChange['kind']): MembershipChange[] => {
      const op = operations[kind]
      const servers = getCandidates(op).filter((id) => id !== controller)
      return servers.map((key) => ({ kind, server: key, steps: [{ do: 'op', node: controller, op, key }] }))
    }

    const removals = listChanges('remove')
    const isLastShard = removals.length <= 1
    return { changes: [...listChanges('add'), ...(isLastShard ? [] : removals)] }
  },
}
