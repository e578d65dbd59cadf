import type { HistoryCall } from '../../history/history.ts'
import { isReadCall } from '../problem.ts'
import {
  OMITTABLE_CLUSTER,
  ANY_VALUE_CLUSTER,
  CALL_KIND_UPDATE,
  CALL_KIND_READ_ALL,
  CALL_KIND_READ_LAST,
} from './cluster-assignment.ts'
import type { NonLinearizableCalls, ClusterAssignment } from './cluster-assignment.ts'
import {
  ANY_VALUE_READ_VERSION,
  IMPOSSIBLE_READ_VERSION,
  NO_WRITER_CALL,
  LAST_ELEMENT_READ_VERSION_BASE,
} from './version-tree.ts'
import type { VersionsByRead } from './version-tree.ts'

/**
 * Groups each write with the reads and appends that build on it (a "cluster"), or returns a conflict. Requires a
 * register, string or list whose written values are unique.
 * Call c starts cluster c + 1, and the initial value starts cluster 0. In a cluster, the write has rank 0 and its reads
 * rank 1, the first append has rank 2 and its reads rank 3, and so on. An unread update is its own cluster.
 */
export function buildVersionClusters(
  calls: readonly HistoryCall[],
  decoded: VersionsByRead,
  until: number,
): ClusterAssignment | NonLinearizableCalls {
  const { versions, readVersions } = decoded
  const starts = Float64Array.from(calls, ({ start }) => start)
  const ends = Float64Array.from(calls, ({ end }) => (end > until ? Infinity : end))
  const hasStarted = (call: number): boolean => call === NO_WRITER_CALL || (starts[call] as number) <= until
  const isObservedRead = (call: number): boolean =>
    isReadCall(calls[call] as HistoryCall) && ends[call] !== Infinity && readVersions[call] !== ANY_VALUE_READ_VERSION
  const getWriters = (version: number): readonly number[] => {
    const writers: number[] = []
    for (let ancestor = version; ancestor >= 0; ancestor = versions.parent[ancestor] as number)
      writers.push(versions.writer[ancestor] as number)
    return writers.filter((writer) => writer !== NO_WRITER_CALL && hasStarted(writer))
  }
  const conflictOf = (...reads: readonly number[]): NonLinearizableCalls => ({
    calls: [...new Set(reads.flatMap((read) => [read, ...getWriters(readVersions[read] as number)]))].sort(
      (a, b) => a - b,
    ),
    knownAt: Math.max(...reads.map((read) => ends[read] as number)),
  })

  // The longest read in each cluster determines the order of its appends.
  const longest = new Int32Array(calls.length + 1).fill(-1)
  for (let read = 0; read < calls.length; read++) {
    const version = readVersions[read] as number
    if (!isObservedRead(read) || version <= LAST_ELEMENT_READ_VERSION_BASE) continue
    if (version === IMPOSSIBLE_READ_VERSION) return conflictOf(read)
    const cluster = versions.cluster[version] as number
    const best = longest[cluster] as number
    if (best === -1 || (versions.depth[version] as number) > (versions.depth[readVersions[best] as number] as number)) {
      longest[cluster] = read
    }
  }

  const clusters = new Int32Array(calls.length).fill(OMITTABLE_CLUSTER)
  const ranks = new Int32Array(calls.length)
  const isOrdered = new Uint8Array(versions.writer.length)
  for (const read of longest) {
    for (let version = read === -1 ? -1 : (readVersions[read] as number); version !== -1;) {
      const writer = versions.writer[version] as number
      if (writer !== NO_WRITER_CALL) {
        const other = clusters[writer] as number
        if (other !== OMITTABLE_CLUSTER) return conflictOf(read, longest[other] as number)
        clusters[writer] = versions.cluster[version] as number
        ranks[writer] = 2 * (versions.depth[version] as number)
      }
      isOrdered[version] = 1
      version = versions.parent[version] as number
    }
  }

  for (let call = 0; call < calls.length && hasStarted(call); call++) {
    const version = readVersions[call] as number
    if (!isReadCall(calls[call] as HistoryCall)) {
      if (clusters[call] === OMITTABLE_CLUSTER && ends[call] !== Infinity) clusters[call] = call + 1
    } else if (version === ANY_VALUE_READ_VERSION && ends[call] !== Infinity) {
      clusters[call] = ANY_VALUE_CLUSTER
    } else if (isObservedRead(call)) {
      if (version <= LAST_ELEMENT_READ_VERSION_BASE) {
        const writer = LAST_ELEMENT_READ_VERSION_BASE - version
        if (clusters[writer] === OMITTABLE_CLUSTER) clusters[writer] = writer + 1
        clusters[call] = clusters[writer] as number
        ranks[call] = (ranks[writer] as number) + 1
      } else {
        const cluster = versions.cluster[version] as number
        if (isOrdered[version] === 0) return conflictOf(call, longest[cluster] as number)
        clusters[call] = cluster
        ranks[call] = 2 * (versions.depth[version] as number) + 1
      }
    }
  }

  return {
    starts,
    ends,
    clusters,
    clusterCount: calls.length + 1,
    ranks,
    kinds: Uint8Array.from(calls, (call, i) =>
      !isReadCall(call)
        ? CALL_KIND_UPDATE
        : (readVersions[i] as number) <= LAST_ELEMENT_READ_VERSION_BASE
          ? CALL_KIND_READ_LAST
          : CALL_KIND_READ_ALL,
    ),
    // Only a read that contains both updates proves their order.
    witnessRanks: (_, higher) => [higher, Infinity],
    supportingCalls(call) {
      const found: number[] = []
      for (const [other, cluster] of clusters.entries()) {
        const isBefore = cluster === clusters[call] && (ranks[other] as number) <= (ranks[call] as number)
        if (isBefore && !isReadCall(calls[other] as HistoryCall)) found.push(other)
      }
      return found
    },
  }
}
