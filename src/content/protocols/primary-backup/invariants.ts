import { microsToMs, type Metric, type Micros, type NodeId, type NodeState } from '../../../core/engine/protocol.ts'
import { electionSafetyInvariant } from '../../../core/protocol-kit/election-safety.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { sum } from '../../../lib/lists.ts'
import type { PrimaryBackupServer } from './definitions.ts'

export const isPrimaryServer = ({ leaf }: NodeState): boolean => leaf.path === 'primary'

const onePrimaryPerEpoch = electionSafetyInvariant<PrimaryBackupServer>({
  id: 'one-primary-per-epoch',
  title: 'Election Safety: each term has at most one primary',
  getClaimedTerm: (before, after) =>
    after.leaf !== before.leaf && isPrimaryServer(after) ? after.context.disk.epoch : undefined,
  verbPhrase: 'been primary in term',
  prefix: 'E',
  isResolved: ({ entries }, before, after) =>
    entries?.[0] === `E${before.context.disk.epoch}` &&
    isPrimaryServer(before) &&
    (!isPrimaryServer(after) || after.context.disk.epoch !== before.context.disk.epoch),
})

export const primaryBackupInvariants = [onePrimaryPerEpoch]

const rolledBack: Metric<Readonly<Record<NodeId, number>>> = {
  id: 'rolledBack',
  title: 'Writes rolled back',
  unit: 'writes',
  start: () => ({}),
  step(counts, _event, _before, after) {
    const count = (after.context as Partial<PrimaryBackupServer>).disk?.rollback?.length ?? 0
    return count === (counts[after.id] ?? 0) ? counts : { ...counts, [after.id]: count }
  },
  value: (counts) => sum(Object.values(counts)),
}

/** The number of times that a snapshot restored a value that had since been overwritten or lost. */
const snapshotRestores = counterMetric({
  id: 'olderGivenBack',
  title: 'Values recovered from a snapshot',
  unit: 'times',
  step(count, { type }, before) {
    const { primaryState, disk } = before.context as Partial<PrimaryBackupServer>
    if (type !== 'unpackTimeout' || !primaryState?.pendingRestore) return count
    const { key } = primaryState.pendingRestore
    return disk?.snapshot?.values[key] === primaryState.database.values[key] ? count : count + 1
  },
})

/** Tracks how long two servers appear to be primary at once, by the wall-clock times in their logs. */
interface OverlapState {
  readonly lastServedAt: Readonly<Record<NodeId, Micros>>
  readonly takeover?: { readonly node: NodeId; readonly wall: Micros }
  readonly longest: Micros
  /** Whether any primary's clock was wrong. The apparent overlap of primaries is reported only then. */
  readonly hasSkew: boolean
}

/** The longest time for which two servers appear to be primary at once, according to their own clocks. */
const overlapByClocksMs: Metric<OverlapState> = {
  id: 'overlapByClocksMs',
  title: 'Apparent overlap of two primaries (by log timestamps)',
  unit: 'ms',
  start: () => ({ lastServedAt: {}, longest: 0, hasSkew: false }),
  step(state, { type, at, wall }, before, after) {
    if (!isPrimaryServer(after)) return state
    const hasSkew = state.hasSkew || wall !== at
    if (!isPrimaryServer(before)) return updateLongest({ ...state, hasSkew, takeover: { node: after.id, wall } })
    return type === 'request'
      ? updateLongest({ ...state, hasSkew, lastServedAt: { ...state.lastServedAt, [after.id]: wall } })
      : state
  },
  value: ({ longest, hasSkew }) => (hasSkew ? microsToMs(longest) : null),
}

function updateLongest(state: OverlapState): OverlapState {
  const { takeover, lastServedAt } = state
  const overlaps = Object.entries(lastServedAt).flatMap(([node, last]) =>
    takeover && node !== takeover.node ? [last - takeover.wall] : [],
  )
  return { ...state, longest: Math.max(state.longest, ...overlaps) }
}

const failovers: Metric<number, PrimaryBackupServer> = {
  id: 'takeovers',
  title: 'Failovers',
  unit: 'times',
  start: () => 0,
  step: (latest, _event, before, after) =>
    after.leaf === before.leaf || !isPrimaryServer(after) ? latest : Math.max(latest, after.context.disk.epoch),
  value: (latest) => Math.max(0, latest - 1),
}

export const primaryBackupMetrics = [rolledBack, snapshotRestores, overlapByClocksMs, failovers]
