import type { Value } from '#core/engine/protocol.ts'
import type { HistoryCall, HistoryInitialValue } from '../../history/history.ts'
import { valueAsList, isReadCall } from '../problem.ts'
import { ValueInterner } from '../value-interner.ts'
import { OMITTABLE_CLUSTER, ANY_VALUE_CLUSTER, CALL_KIND_UPDATE, CALL_KIND_READ_ALL } from './cluster-assignment.ts'
import type { NonLinearizableCalls, ClusterAssignment } from './cluster-assignment.ts'
import { groupBy } from '#lib/lists.ts'

/**
 * Ranks the calls on a grow-only set in the order in which they must be linearized, or returns a conflict.
 * Sorted by size, each set that was read must contain the previous one. The adds that are new in the j-th set get rank
 * 2j, and the reads of that set rank 2j + 1. Repeated adds of an element are marked redundant.
 */
export function buildSetClusters(
  calls: readonly HistoryCall[],
  initial: HistoryInitialValue,
  until: number,
): ClusterAssignment | NonLinearizableCalls {
  const values = new ValueInterner()
  const ends = Float64Array.from(calls, ({ end }) => (end > until ? Infinity : end))
  const sets = new Map<number, ReadonlySet<number>>()
  const clusters = new Int32Array(calls.length).fill(OMITTABLE_CLUSTER)
  for (const [read, { kind, output, end }] of calls.entries()) {
    if (kind !== 'read' || end > until) continue
    if (output === null && initial === 'any') clusters[read] = ANY_VALUE_CLUSTER
    else sets.set(read, toIds(output, values))
  }
  const reads = [...sets.keys()].sort((a, b) => sizeOf(sets, a) - sizeOf(sets, b))
  const initialIds =
    initial !== 'any' ? toIds(initial.value, values) : reads[0] === undefined ? [] : (sets.get(reads[0]) ?? [])

  const addIndexes = calls.flatMap(({ kind, start }, call) => (kind !== 'add' || start > until ? [] : [call]))
  const adds = groupBy(addIndexes, (call) => values.idOf((calls[call] as HistoryCall).input))

  const ranks = new Int32Array(calls.length)
  const levels = new Map([...initialIds].map((id) => [id, 0]))
  const conflict = (...indexes: readonly number[]): NonLinearizableCalls => ({
    calls: indexes.toSorted((a, b) => a - b),
    knownAt: Math.max(...indexes.map((call) => calls[call]?.end ?? 0)),
  })
  let level = 0
  let previous: number | null = null
  for (const read of reads) {
    const set = sets.get(read) as ReadonlySet<number>
    if (set.size < valueAsList(calls[read]?.output ?? null).length) return conflict(read)
    if (previous === null && [...initialIds].some((id) => !set.has(id))) return conflict(read)
    if (previous !== null && [...(sets.get(previous) as ReadonlySet<number>)].some((id) => !set.has(id)))
      return conflict(previous, read)
    if (previous === null || set.size > sizeOf(sets, previous)) level++
    for (const id of set) {
      if (levels.has(id)) continue
      if (!adds.has(id)) return conflict(read)
      levels.set(id, level)
    }
    clusters[read] = 0
    ranks[read] = 2 * level + 1
    previous = read
  }

  const isRedundant = new Uint8Array(calls.length)
  for (const [id, duplicates] of adds) {
    const firstLevel = levels.get(id)
    for (const [i, call] of duplicates.entries()) {
      const isNeeded = i === 0 && firstLevel !== undefined && firstLevel > 0
      if (!isNeeded && ends[call] === Infinity) continue
      clusters[call] = 0
      ranks[call] = 2 * (firstLevel ?? level + 1)
      isRedundant[call] = Number(!isNeeded)
    }
  }
  return {
    starts: Float64Array.from(calls, ({ start }) => start),
    ends,
    clusters,
    clusterCount: 1,
    ranks,
    kinds: Uint8Array.from(calls, (call) => (isReadCall(call) ? CALL_KIND_READ_ALL : CALL_KIND_UPDATE)),
    isRedundant,
    // The order is proved by a read that does not yet contain the element added at rank `higher`.
    witnessRanks: (lower, higher) => [lower, higher],
    supportingCalls: (call) =>
      isReadCall(calls[call] as HistoryCall) ? [] : (adds.get(values.idOf((calls[call] as HistoryCall).input)) ?? []),
  }
}

const toIds = (value: Value, values: ValueInterner): ReadonlySet<number> =>
  new Set(valueAsList(value).map((element) => values.idOf(element)))

const sizeOf = (sets: ReadonlyMap<number, ReadonlySet<number>>, read: number): number => sets.get(read)?.size ?? 0
