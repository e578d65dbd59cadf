import { isSetOrMultiset } from '../history/history.ts'
import { getReadElements, isCollectionRead } from '../sessions/collection-reads.ts'
import type { PrecedenceGraph } from './precedence-graph.ts'
import type { ReadsFromRelation } from './reads-from.ts'
import type { SequentialCall } from './problem.ts'
import { partitionPoint } from '#lib/lists.ts'

export interface ReadsFromPairs {
  readonly writes: ReadsFromRelation['writes']
  readonly reads: readonly (readonly [read: SequentialCall, write: SequentialCall])[]
  /** For each write, the last read in each process that observed it. */
  readonly readersOf: ReadonlyMap<SequentialCall, ReadonlyMap<number, SequentialCall>>
}

/** Orders each read after the write that it observed, or before all writes if it returned the initial value. */
export function addReadsFromEdges(readsFrom: ReadsFromRelation, precedence: PrecedenceGraph): ReadsFromPairs {
  const { writes, object, reads: all, writerOf } = readsFrom
  const reads: (readonly [SequentialCall, SequentialCall])[] = []
  const readersOf = new Map<SequentialCall, Map<number, SequentialCall>>()
  for (const read of isSetOrMultiset(object.kind) ? [] : all) {
    const isList = object.kind === 'list' && isCollectionRead(read.call)
    const value = isList ? getReadElements(read.call).at(-1) : read.call.output
    if (value === undefined || readsFrom.isInitialOnly(value))
      for (const [to] of writes) if (to) precedence.add({ from: read, to })
    const write = value === undefined ? undefined : writerOf(value)
    if (write === undefined) continue
    precedence.add({ from: write, to: read })
    reads.push([read, write])
    const readers = readersOf.get(write) ?? new Map<number, SequentialCall>()
    readersOf.set(write, readers.set(read.process, laterOf(readers.get(read.process), read)))
  }
  return { writes, reads, readersOf }
}

const laterOf = (a: SequentialCall | undefined, b: SequentialCall): SequentialCall => (a && a.index > b.index ? a : b)

/**
 * Adds edges so that no write falls between a read and the write W that it observed: a write before the read must
 * precede W, and a write after W must follow the read. Returns true if an edge was added.
 */
export function addNoInterveningWriteEdges(
  { writes, reads, readersOf }: ReadsFromPairs,
  precedence: PrecedenceGraph,
): boolean {
  let changed = false
  const lastBefore = (step: SequentialCall, process: number): SequentialCall | undefined =>
    lastUpTo(writes[process] ?? [], precedence.clocks[step.id]?.[process] ?? 0)
  for (const [read, write] of reads) {
    for (let process = 0; process < writes.length; process++) {
      const other = lastBefore(read, process)
      if (other === undefined || other === write) continue
      const edge = { from: other, to: write, witness: read, premise: [other, read] } as const
      if (precedence.add(edge)) changed = true
    }
  }
  for (const processWrites of writes) {
    for (const write of processWrites) {
      for (let process = 0; process < writes.length; process++) {
        const other = lastBefore(write, process)
        if (other === undefined || other === write) continue
        for (const read of readersOf.get(other)?.values() ?? [])
          if (precedence.add({ from: read, to: write, premise: [other, write] })) changed = true
      }
    }
  }
  return changed
}

/** Returns the last call in `steps` (the calls of one process, in program order) with an index below `count`. */
const lastUpTo = (steps: readonly SequentialCall[], count: number): SequentialCall | undefined =>
  steps[partitionPoint(steps, ({ index }) => index < count) - 1]
