import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Metric, Micros, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { electionSafetyInvariant } from '../../../core/protocol-kit/election-safety.ts'
import type { Server } from './definitions.ts'

export const isPrimary = ({ leaf }: NodeState): boolean => leaf.path === 'primary'

const onePrimaryPerEpoch = electionSafetyInvariant<Server>({
  id: 'one-primary-per-epoch',
  title: 'Each term has at most one primary',
  getClaimedTerm: (before, after) =>
    after.leaf !== before.leaf && isPrimary(after) ? after.context.disk.epoch : undefined,
  verbPhrase: 'been primary of term',
  prefix: 'E',
  isResolved: ({ entries }, before, after) =>
    entries?.[0] === `E${before.context.disk.epoch}` &&
    isPrimary(before) &&
    (!isPrimary(after) || after.context.disk.epoch !== before.context.disk.epoch),
})

export const invariants = [onePrimaryPerEpoch]

/** How many writes lie in each server's rollback. */
type Rollbacks = Readonly<Record<NodeId, number>>

const rollbackOf = ({ context }: NodeState): number => (context as Partial<Server>).disk?.rollback?.length ?? 0

const rolledBack: Metric<Rollbacks> = {
  id: 'rolledBack',
  title: 'Writes rolled back',
  unit: 'writes',
  start: () => ({}),
  step(h, _event, _before, after) {
    const count = rollbackOf(after)
    return count === (h[after.id] ?? 0) ? h : { ...h, [after.id]: count }
  },
  value: (h) => Object.values(h).reduce((sum, count) => sum + count, 0),
}

/** How often somebody got out of a snapshot what was no longer there. */
const olderGivenBack: Metric<number> = {
  id: 'olderGivenBack',
  title: 'Times that a snapshot gave back what was gone',
  unit: 'times',
  start: () => 0,
  step(count, { type }, before) {
    const { office, disk } = before.context as Partial<Server>
    if (type !== 'unpackTimeout' || !office?.recovery) return count
    const { key } = office.recovery
    return disk?.snapshot?.values[key] === office.database.values[key] ? count : count + 1
  },
  value: (count) => count,
}

/** By the clocks of those concerned, which is how their logs tell it. */
interface Offices {
  /** When each primary last took a request. */
  readonly served: Readonly<Record<NodeId, Micros>>
  readonly takeover?: { readonly node: NodeId; readonly wall: Micros }
  readonly longest: Micros
  /** Some clock was wrong; else the logs tell what happened. */
  readonly isAskew: boolean
}

/** How long two were primary at once, if their logs are read by the times in them. */
const overlapByClocksMs: Metric<Offices> = {
  id: 'overlapByClocksMs',
  title: 'Two primaries at once, by the times in their logs',
  unit: 'ms',
  start: () => ({ served: {}, longest: 0, isAskew: false }),
  step(h, { type, at, wall }, before, after) {
    if (!isPrimary(after)) return h
    const isAskew = h.isAskew || wall !== at
    if (!isPrimary(before)) return longer({ ...h, isAskew, takeover: { node: after.id, wall } })
    return type === 'request' ? longer({ ...h, isAskew, served: { ...h.served, [after.id]: wall } }) : h
  },
  value: ({ longest, isAskew }) => (isAskew ? microsToMs(longest) : null),
}

function longer(h: Offices): Offices {
  const { takeover, served } = h
  const overlaps = Object.entries(served).flatMap(([node, last]) =>
    takeover && node !== takeover.node ? [last - takeover.wall] : [],
  )
  return { ...h, longest: Math.max(h.longest, ...overlaps) }
}

/** How often a server became the primary after the first one. */
const takeovers: Metric<number, Server> = {
  id: 'takeovers',
  title: 'Times that the primary was replaced',
  unit: 'times',
  start: () => 0,
  step: (latest, _event, before, after) =>
    after.leaf === before.leaf || !isPrimary(after) ? latest : Math.max(latest, after.context.disk.epoch),
  value: (latest) => Math.max(0, latest - 1),
}

export const measures = [rolledBack, olderGivenBack, overlapByClocksMs, takeovers]
