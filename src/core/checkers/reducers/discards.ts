import type { ReplicaEntry, Reducer, StepInfo, Micros, NodeState } from '../../engine/protocol.ts'
import { liveOnlyIn } from './replica.ts'
import type { ReplicaChanges } from './replica.ts'

type Arrival = Required<Pick<ReplicaEntry, 'op' | 'key'>>

/** One step after which a node served its copies of some operations no longer, or those of others for the first time. */
export interface Change {
  readonly event: Pick<StepInfo, 'at' | 'node' | 'type' | 'from' | 'traceId' | 'isRemoval'>
  readonly gone: readonly string[]
  readonly fresh: readonly Arrival[]
  readonly earlier: Change | undefined
}

export interface Discards {
  /** When a disk, or who holds what, last changed. */
  readonly changedAt: Micros
  readonly latest: Change | undefined
}

/** Remembers who let go of which write, and by which event: what a loss is later traced back to. */
export function discardsFold(changeOf: ReplicaChanges): Reducer<Discards> {
  return {
    id: 'checks/discards',
    start: () => ({ changedAt: 0, latest: undefined }),
    step(h, { at, node, type, from, traceId: trace, isRemoval }, before, after) {
      const change = changeOf(before, after) ?? NOTHING
      const gone = liveOnlyIn(change.gone, change.fresh)
      const arrived = new Set(liveOnlyIn(change.fresh, change.gone))
      const fresh = change.fresh.flatMap(({ op = '', key, state: fate }) =>
        fate !== 'undone' && arrived.has(op) ? [{ op, key }] : [],
      )
      if (gone.length + fresh.length > 0 || type === 'wipe') {
        const event = {
          at,
          node,
          type,
          traceId: trace,
          ...(from !== undefined && { from }),
          ...(isRemoval && { isRemoval }),
        }
        return { changedAt: at, latest: { event, gone: kept(gone), fresh: kept(fresh), earlier: h.latest } }
      }
      return diskOf(before) === diskOf(after) ? h : { changedAt: at, latest: h.latest }
    },
  }
}

const NONE: readonly never[] = []
const NOTHING = { gone: NONE, fresh: NONE }

/** Changes are remembered as long as the run: in no more room than they need. */
const kept = <T>(list: readonly T[]): readonly T[] => (list.length === 0 ? NONE : list.slice())

const diskOf = ({ context }: NodeState): unknown =>
  typeof context === 'object' && context !== null && 'disk' in context ? context.disk : undefined

const STOPPED: ReadonlySet<string> = new Set(['crash', 'wipe', 'restart'])

/** From the first to the last. */
export function changesIn({ latest }: Discards): readonly Change[] {
  const changes: Change[] = []
  for (let change = latest; change !== undefined; change = change.earlier) changes.push(change)
  return changes.toReversed()
}

/**
 * Operations of which some server has let go, and the place in the trace where one last did so by what it was told; 'stopped': each did
 * only because it was stopped.
 */
export function partedWith({ latest }: Discards): ReadonlyMap<string, number | 'stopped'> {
  const found = new Map<string, number | 'stopped'>()
  for (let change = latest; change !== undefined; change = change.earlier) {
    const why = STOPPED.has(change.event.type) ? 'stopped' : change.event.traceId
    for (const op of change.gone) if (typeof found.get(op) !== 'number') found.set(op, why)
  }
  return found
}

/** For each of these operations the last event that took a served copy of it away. */
export function lastDiscards(h: Discards, ops: Iterable<string>): ReadonlyMap<string, Change['event']> {
  const wanted = new Set(ops)
  const found = new Map<string, Change['event']>()
  for (let change = h.latest; change !== undefined && wanted.size > 0; change = change.earlier) {
    for (const op of change.gone) if (wanted.delete(op)) found.set(op, change.event)
  }
  return found
}
