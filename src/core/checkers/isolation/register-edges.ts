import { groupBy } from '../../../lib/lists.ts'
import type { Value } from '../../engine/protocol.ts'
import { getTraceableWrites, toHubTargets } from './committed-writes.ts'
import { lowerBound, edgeKinds } from './graph.ts'
import type { DependencyGraphBuilder, EdgeKind } from './graph.ts'
import type { ObservedRead } from './observed-reads.ts'
import { toValueToken } from './transactions.ts'
import type { ValueToken, Txn } from './transactions.ts'
import type { HistoryAnalysis } from './history-analysis.ts'
import type { TxnWrite } from './write-index.ts'

/** The versions of one register and their partial order (Kingsbury & Alvaro 2020, §5.2). */
interface RegisterVersions {
  readonly key: string
  /** The writes that other transactions may observe, by value. */
  readonly writes: ReadonlyMap<ValueToken, TxnWrite>
  /** Maps each version to the version that its transaction read before writing (writes follow reads). */
  readonly predecessors: ReadonlyMap<ValueToken, ValueToken>
  readonly initial: Value | undefined
  readonly reads: readonly ObservedRead[]
}

/**
 * Adds the dependency edges of a register. If its version order is cyclic, omits the edges that follow from that order
 * and returns the transactions on the cycle. Otherwise returns an empty list.
 */
export function addRegisterEdges(
  key: string,
  analysis: HistoryAnalysis,
  builder: DependencyGraphBuilder,
): readonly Txn[] {
  const versions = inferRegisterVersions(key, analysis)
  const { writes, predecessors, reads } = versions
  for (const { txn, output } of reads) {
    const source = writes.get(toValueToken(output))?.txn
    if (source) builder.addEdge(source.index, txn.index, edgeKinds.wr, { key, seen: output, at: txn.end })
  }
  const cycle = findVersionCycle(predecessors)
  if (cycle.length === 0) addOrderEdges(versions, builder)
  addTimeOrderEdges(versions, edgeKinds.rwRealtime, () => '', builder)
  addTimeOrderEdges(versions, edgeKinds.rwProcess, ({ process }) => process, builder)
  return cycle.flatMap((token) => writes.get(token)?.txn ?? [])
}

export function inferRegisterVersions(key: string, analysis: HistoryAnalysis): RegisterVersions {
  const initial = analysis.initial(key)
  const visible = getTraceableWrites(key, analysis).filter(
    ({ isFinal, value }) => isFinal && (initial === undefined || toValueToken(value) !== toValueToken(initial)),
  )
  const writes = new Map(visible.map((write) => [toValueToken(write.value), write]))
  const reads = (analysis.reads.get(key) ?? []).filter(({ output }) => analysis.writes.isUnambiguous(key, output))
  const isKnown = (token: ValueToken): boolean =>
    writes.has(token) || (initial !== undefined && token === toValueToken(initial))
  const tokenReadBy = new Map(
    reads
      .filter(({ isConsistent, output }) => isConsistent && isKnown(toValueToken(output)))
      .map(({ txn, output }) => [txn, toValueToken(output)]),
  )
  const predecessors = new Map(
    visible.flatMap(({ txn, value }): readonly (readonly [ValueToken, ValueToken])[] => {
      const seen = tokenReadBy.get(txn)
      return seen === undefined || seen === toValueToken(value) ? [] : [[toValueToken(value), seen]]
    }),
  )
  return { key, writes, predecessors, initial, reads }
}

/** Returns the versions on a cycle of `predecessors`, or an empty list. */
function findVersionCycle(predecessors: ReadonlyMap<ValueToken, ValueToken>): readonly ValueToken[] {
  const done = new Set<ValueToken>()
  for (const first of predecessors.keys()) {
    const path: ValueToken[] = []
    let token: ValueToken | undefined = first
    while (token !== undefined && !done.has(token)) {
      done.add(token)
      path.push(token)
      token = predecessors.get(token)
    }
    if (token !== undefined && path.includes(token)) return path.slice(path.indexOf(token)).toReversed()
  }
  return []
}

/** Adds ww and rw edges for the known order: each version follows its predecessor, or else the initial version. */
function addOrderEdges(
  { key, writes, predecessors, initial, reads }: RegisterVersions,
  builder: DependencyGraphBuilder,
): void {
  const first = initial === undefined ? undefined : toValueToken(initial)
  const successors = groupBy(writes.values(), ({ value }) => predecessors.get(toValueToken(value)) ?? first)
  const readers = groupBy(reads, ({ output }) => toValueToken(output))
  for (const [token, next] of successors) {
    if (token === undefined) continue
    const overwritten = writes.get(token)
    const targets = toHubTargets(next)
    const hub = builder.addHub(edgeKinds.rw, targets)
    for (const { txn, output } of readers.get(token) ?? []) {
      builder.addHubEdge(txn.index, hub, 0, { key, seen: output, at: txn.end })
    }
    for (const { to, evidence } of overwritten ? targets : []) {
      const { txn, value } = overwritten as TxnWrite
      builder.addEdge(txn.index, to, edgeKinds.ww, { key, overwritten: value, ...evidence })
    }
  }
}

/**
 * Adds rw edges from each reader of a version to the writers in the same group that started after its writer ended. Any
 * other order of those writes would be a G0 cycle with time edges, which is at least as severe.
 */
function addTimeOrderEdges(
  { key, writes, reads }: RegisterVersions,
  kind: EdgeKind,
  groupOf: (txn: Txn) => string,
  builder: DependencyGraphBuilder,
): void {
  const groups = groupBy(writes.values(), ({ txn }) => groupOf(txn))
  const hubs = new Map(
    [...groups].map(([name, group]) => {
      const byStart = group.toSorted((a, b) => a.txn.start - b.txn.start)
      const hub = builder.addHub(kind, toHubTargets(byStart))
      return [name, { hub, starts: byStart.map(({ txn }) => txn.start) }]
    }),
  )
  for (const { txn, output } of reads) {
    const source = writes.get(toValueToken(output))?.txn
    const timed = source && source.end < Infinity ? hubs.get(groupOf(source)) : undefined
    if (source === undefined || timed === undefined) continue
    builder.addHubEdge(txn.index, timed.hub, lowerBound(timed.starts, source.end), { key, seen: output, at: txn.end })
  }
}
