import { groupBy } from '../../../lib/lists.ts'
import type { Value } from '../../engine/protocol.ts'
import type { Anomaly } from './anomalies.ts'
import { addListEdges, addKnownOrderEdges } from './version-order-edges.ts'
import { inferListOrder } from './list-order.ts'
import { mayHaveCommitted } from './committed-writes.ts'
import { DependencyGraphBuilder, lowerBound, edgeKinds } from './graph.ts'
import type { DependencyGraph } from './graph.ts'
import { buildKnownLineage, inferVersionLineage } from './version-lineage.ts'
import type { VersionLineage } from './version-lineage.ts'
import { createCyclicVersionsAnomaly } from './order-anomalies.ts'
import { addRegisterEdges } from './register-edges.ts'
import { addPredicateEdges } from './predicate-edges.ts'
import type { HistoryAnalysis } from './history-analysis.ts'
import type { Txn } from './transactions.ts'

/** Each key's versions (or list elements), oldest first, without the initial value. */
export type VersionOrders = ReadonlyMap<string, readonly Value[]>

interface Dependencies {
  readonly graph: DependencyGraph
  /** The anomalies found while building the graph: cyclic versions and missing rows. */
  readonly anomalies: readonly Anomaly[]
}

export function buildDependencyGraph(analysis: HistoryAnalysis, versions: VersionOrders | undefined): Dependencies {
  const builder = new DependencyGraphBuilder(analysis.txns.length)
  const anomalies: Anomaly[] = []
  const lineages: VersionLineage[] = []
  for (const key of analysis.keys) {
    const knownOrder = versions?.get(key)
    if (analysis.selects.length > 0)
      lineages.push(knownOrder ? buildKnownLineage(key, knownOrder, analysis) : inferVersionLineage(key, analysis))
    if (knownOrder) addKnownOrderEdges(key, knownOrder, analysis, builder)
    else if (analysis.isListAppend)
      addListEdges(analysis.listOrders.get(key) ?? inferListOrder(key, []), analysis, builder)
    else {
      const cycle = addRegisterEdges(key, analysis, builder)
      if (cycle.length > 0) anomalies.push(createCyclicVersionsAnomaly(key, cycle))
    }
  }
  anomalies.push(...addPredicateEdges(lineages, analysis, builder))
  addTimeEdges(analysis.txns.filter(mayHaveCommitted), builder)
  return { graph: builder.build(), anomalies }
}

function addTimeEdges(txns: readonly Txn[], builder: DependencyGraphBuilder): void {
  const byStart = txns.toSorted((a, b) => a.start - b.start)
  for (const session of groupBy(byStart, ({ process }) => process).values()) {
    for (const [i, txn] of session.entries()) {
      const next = session[i + 1]
      if (next && txn.end < next.start) {
        builder.addEdge(txn.index, next.index, edgeKinds.process, { at: next.start })
      }
    }
  }
  const starts = byStart.map(({ start }) => start)
  const targets = byStart.map(({ index, start }) => ({ to: index, evidence: { at: start } }))
  const hub = builder.addHub(edgeKinds.realtime, targets)
  for (const { index, end } of byStart) {
    const offset = lowerBound(starts, end)
    if (offset < starts.length) builder.addHubEdge(index, hub, offset, { at: end })
  }
}
