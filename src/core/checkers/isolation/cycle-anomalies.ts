import type { Anomaly, CycleName, CycleType, CycleSuffix } from './anomalies.ts'
import { cycleFamilies, getViolatedLevels, levelsForbidding } from './anomalies.ts'
import { createCycleAnomaly } from './describe-cycle.ts'
import type { CycleEdge } from './shortest-cycle.ts'
import { findCycleAtLeastAsSevere, findUnavoidableCycle } from './unavoidable-cycles.ts'
import { SubgraphExtractor, edgeKinds } from './graph.ts'
import type { DependencyGraph } from './graph.ts'
import { isLevelRuledOut } from './levels.ts'
import { edgeKindsBySuffix, findFirstCycle } from './cycle-patterns.ts'
import type { Txn } from './transactions.ts'
import type { HistoryAnalysis } from './history-analysis.ts'
import type { UnorderedVersion } from './unordered-versions.ts'
import { stronglyConnectedComponents } from './traversal.ts'

const suffixes: readonly CycleSuffix[] = ['', '-process', '-realtime']

/**
 * Returns `others` plus, for each strongly connected component and cycle family, the shortest cycle of the most severe
 * type. A `-process` or `-realtime` cycle is reported only if it rules out a further level, so it always depends on
 * session or real-time edges.
 */
export function findCycleAnomalies(
  graph: DependencyGraph,
  analysis: HistoryAnalysis,
  unordered: readonly (readonly UnorderedVersion[])[],
  others: readonly Anomaly[],
  onProgress: (fraction: number) => void,
): readonly Anomaly[] {
  const extractor = new SubgraphExtractor(graph)
  const found = [...others]
  const cache = new Map<CycleName, boolean>()
  /** A version order that is valid with real-time edges is also valid without them. */
  const hasRealtimeOrder = (name: CycleName): boolean => {
    const spec = { name, suffix: '-realtime' } as const
    const result =
      cache.get(name) ??
      (!findCycleAtLeastAsSevere(graph, spec) && !findUnavoidableCycle(graph, analysis, unordered, spec))
    cache.set(name, result)
    return result
  }
  for (const [stage, suffix] of suffixes.entries()) {
    const isNew = (name: CycleName): boolean => {
      const ruledOut = getViolatedLevels(found)
      return !levelsForbidding[`${name}${suffix}`].every((level) => isLevelRuledOut(level, ruledOut))
    }
    const wanted = cycleFamilies.map((family) => family.filter((name) => suffix === '' || isNew(name)))
    if (wanted.flat().length === 0) continue
    const { order, rw } = edgeKindsBySuffix[suffix]
    const components = stronglyConnectedComponents(
      graph,
      edgeKinds.ww | edgeKinds.wr | rw | edgeKinds.rwPredicate | order,
    )
    for (const [i, nodes] of components.entries()) {
      const subgraph = extractor.extract(nodes)
      for (const family of wanted) {
        const cycle = findFirstCycle(subgraph, family, suffix)
        if (cycle) reportCycle(cycle.type, cycle.edges, analysis, found)
      }
      onProgress((stage + (i + 1) / components.length) / suffixes.length)
    }
    for (const name of cycleFamilies[1]) {
      if (!isNew(name) || hasRealtimeOrder(name)) continue
      const unavoidable = findUnavoidableCycle(graph, analysis, unordered, { name, suffix })
      if (unavoidable) found.push(unavoidable)
    }
  }
  return found
}

/** Adds a cycle to `found`. A cycle that rests only on an inconsistent read is merged into that read's anomaly. */
function reportCycle(type: CycleType, edges: readonly CycleEdge[], analysis: HistoryAnalysis, found: Anomaly[]): void {
  const anomaly = createCycleAnomaly(type, edges, analysis)
  const [first, ...more] = new Set(edges.map(({ evidence }) => evidence.inconsistentReader))
  const reader = first === undefined || more.length > 0 ? undefined : analysis.txns[first]
  const index = reader === undefined ? -1 : found.findIndex((other) => isInconsistentReadBy(reader, other))
  const existing = found[index]
  if (existing === undefined) found.push(anomaly)
  else
    found[index] = {
      ...existing,
      cycle: anomaly.cycle,
      why: `${existing.why} With it, ${anomaly.why}`,
      cycleType: type,
    }
}

const isInconsistentReadBy = (reader: Txn, { type, transactions, cycle }: Anomaly): boolean =>
  (type === 'internal' || type === 'future-read') && transactions[0] === reader.id && cycle === undefined
