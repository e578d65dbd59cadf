import { groupBy } from '../../../lib/lists.ts'
import type { Micros, NodeId, Protocol } from '../../../core/engine/protocol.ts'
import { toIntervals, type RoleChange } from '../../../core/engine/role-history.ts'

/** A stretch of a server's lane: who leads, who stands for election, and who does neither. */
export interface Band {
  readonly from: Micros
  /** Infinity while it lasts. */
  readonly to: Micros
  readonly role: 'leads' | 'stands' | 'up' | 'paused' | 'down'
}

/** Of each node, oldest first. */
export function bandsOf(
  changes: readonly RoleChange[],
  { leaderTitle: office }: Protocol,
): ReadonlyMap<NodeId, readonly Band[]> {
  const roleOf = ({ up, kind }: RoleChange): Band['role'] => {
    if (up !== 'up') return up
    if (kind === 'leader') return 'leads'
    // Where nobody is elected, that look means something else.
    return kind === 'candidate' && office !== null ? 'stands' : 'up'
  }
  return new Map(
    [...groupBy(changes, ({ node }) => node)].map(([node, own]) => [
      node,
      toIntervals(
        own.map((change) => ({ from: change.at, role: roleOf(change) })),
        (a, b) => a.role === b.role,
      ),
    ]),
  )
}
