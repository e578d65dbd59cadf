import { groupBy } from '../../../lib/lists.ts'
import type { Value } from '../../engine/protocol.ts'
import type { IsolationAnomaly } from './anomalies.ts'
import { addListAppendDependencies, addKnownVersionOrderEdges } from './version-order-edges.ts'
import { inferListVersionOrder } from './list-version-order.ts'
import { mayHaveCommitted } from './possibly-committed-writes.ts'
import {
  DependencyGraphBuilder,
  lowerBound,
  txnDependencyBitFlags,
  type TxnDependencyGraph,
} from './dependency-graph.ts'
import {
  buildKnownVersionGraph,
  inferRegisterVersionGraph,
  type RegisterVersionGraph,
} from './register-version-graph.ts'
import { createCyclicVersionsAnomaly } from './version-order-anomalies.ts'
import { addRegisterDependencies } from './register-edges.ts'
import { addPredicateDependencies } from './predicate-edges.ts'
import type { TxnHistoryIndex } from './txn-history-index.ts'
import type { Txn } from './transactions.ts'

/** Each key's versions (or list elements), oldest first, without the initial value. */
export type VersionOrderByKey = ReadonlyMap<string, readonly Value[]>

interface Dependencies {
  readonly graph: TxnDependencyGraph
  readonly anomalies: readonly IsolationAnomaly[]
}

export function buildTxnDependencyGraph(
  analysis: TxnHistoryIndex,
  versions: VersionOrderByKey | undefined,
): Dependencies {
  const builder = new DependencyGraphBuilder(analysis.txns.length)
  const anomalies: IsolationAnomaly[] = []
  const lineages: RegisterVersionGraph[] = []
  for (const key of analysis.keys) {
    const knownOrder = versions?.get(key)
    if (analysis.selects.length > 0)
      lineages.push(
        knownOrder ? buildKnownVersionGraph(key, knownOrder, analysis) : inferRegisterVersionGraph(key, analysis),
      )
    if (knownOrder) addKnownVersionOrderEdges(key, knownOrder, analysis, builder)
    else if (analysis.isListAppend)
      addListAppendDependencies(analysis.listOrders.get(key) ?? inferListVersionOrder(key, []), analysis, builder)
    else {
      const cycle = addRegisterDependencies(key, analysis, builder)
      if (cycle.length > 0) anomalies.push(createCyclicVersionsAnomaly(key, cycle))
    }
  }
  anomalies.push(...addPredicateDependencies(lineages, analysis, builder))
  addTimeEdges(analysis.txns.filter(mayHaveCommitted), builder)
  return { graph: builder.build(), anomalies }
}

function addTimeEdges(txns: readonly Txn[], builder: DependencyGraphBuilder): void {
  const byStart = txns.toSorted((a, b) => a.start - b.start)
  for (const session of groupBy(byStart, ({ process }) => process).values()) {
    for (const [i, txn] of session.entries()) {
      const next = session[i + 1]
      if (next && txn.end < next.start) {
        builder.addEdge(txn.index, next.index, txnDependencyBitFlags.process, { at: next.start })
      }
    }
  }
  const starts = byStart.map(({ start }) => start)
  const targets = byStart.map(({ index, start }) => ({ to: index, evidence: { at: start } }))
  const hub = builder.addHub(txnDependencyBitFlags.realtime, targets)
  for (const { index, end } of byStart) {
    const offset = lowerBound(starts, end)
    if (offset < starts.length) builder.addHubEdge(index, hub, offset, { at: end })
  }
}
