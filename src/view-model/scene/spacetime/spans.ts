import type { Micros, NodeId, NodeState, View } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { iterateLeaders, toIntervals, type RoleChange } from '../../../core/engine/role-history.ts'
import { getHighestEpochLeader } from '../../../core/engine/latest-leader.ts'

/** What a node is, as its lane shows it. */
export interface LaneLook {
  readonly kind: View['kind']
  readonly up: NodeState['up']
  readonly label: string
  /** A leader whom another has outrun: it does not know. */
  readonly stale: boolean
}

/** A stretch of a lane along which its node is the same. */
export interface Span {
  readonly from: Micros
  /** Infinity while it lasts. */
  readonly to: Micros
  readonly look: LaneLook
}

/** The lanes of a run, oldest first. */
export const spansOf = memoizeWeak((changes: readonly RoleChange[]): ReadonlyMap<NodeId, readonly Span[]> => {
  const turns = new Map<NodeId, Omit<Span, 'to'>[]>()
  for (const [change, leaders] of iterateLeaders(changes)) {
    const highest = getHighestEpochLeader(leaders.values())?.epoch ?? 0
    // A new leader makes another one stale.
    for (const { node, kind, up, label, epoch = highest } of new Set([change, ...leaders.values()])) {
      const stale = leaders.has(node) && epoch < highest
      const own = turns.get(node) ?? []
      turns.set(node, own)
      own.push({ from: change.at, look: { kind, up, label, stale } })
    }
  }
  return new Map([...turns].map(([node, own]) => [node, toIntervals(own, isAlike)]))
})

const isAlike = ({ look: a }: Pick<Span, 'look'>, { look: b }: Pick<Span, 'look'>): boolean =>
  a.kind === b.kind && a.up === b.up && a.label === b.label && a.stale === b.stale

/** What a node was at a moment. */
export const lookAt = (spans: readonly Span[] | undefined, at: Micros): LaneLook | undefined =>
  spans?.findLast(({ from }) => from <= at)?.look
