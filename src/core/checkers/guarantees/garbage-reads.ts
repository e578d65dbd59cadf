import { memoizeWeak } from '#lib/memoize.ts'
import type { ReplicaEntry, RunStepReducer } from '#core/engine/protocol.ts'
import type { Checker, CheckerInput, CheckerFinding } from '../checker.ts'
import { isEntryLiveOnReplica } from '../reducers/stored-writes-diff.ts'
import { checkNoGarbageReads } from '../history/garbage-reads.ts'
import { createHistoryChecker } from './history-checker.ts'
import type { OperationHistory } from '../history/history.ts'
import { toComparablePrimitive } from '../sessions/collection-reads.ts'
import { hasFailedWrite } from '../applicability/vacuity.ts'
import { describeOperationRecord, formatValueForVerdict } from '../verdict-text.ts'

const id = 'no-ghosts'
const title = 'Validity: no failed or invented write appears'

/** Checks that every value read was written, and that no running server ends up with a failed write. */
export function createGarbageReadsChecker(
  historyAt: (input: CheckerInput) => OperationHistory,
  initialData: RunStepReducer<readonly ReplicaEntry[]>,
): Checker {
  const valuesOf = memoizeWeak(
    (copies: readonly ReplicaEntry[]) => new Set(copies.map(({ value }) => toComparablePrimitive(value))),
  )
  const reads = createHistoryChecker(id, title, historyAt, (history, input) =>
    checkNoGarbageReads(history, valuesOf(input.stateOf(initialData))),
  )
  return {
    id,
    title,
    check(input) {
      const verdict = reads.check(input)
      if (!verdict.holds || input.at < input.endsAt) return verdict
      const garbage = findGarbageCopy(input, input.stateOf(initialData))
      if (garbage || !hasFailedWrite(input)) return garbage ?? verdict
      return { ...verdict, why: `${verdict.why} No running server stores a value from a failed write.` }
    },
  }
}

function findGarbageCopy(input: CheckerInput, initialData: readonly ReplicaEntry[]): CheckerFinding | undefined {
  const { nodes, operations, protocol } = input
  const recordsById = new Map(operations.map((record) => [record.op.id, record]))
  const initialOps = new Set(initialData.map(({ op }) => op))
  for (const node of nodes) {
    for (const copy of protocol.replica(node)) {
      if (copy.op === undefined || initialOps.has(copy.op) || !isEntryLiveOnReplica(node, copy)) continue
      const record = recordsById.get(copy.op)
      if (record !== undefined && record.outcome !== 'failed') continue
      const entry = `${copy.key} = ${formatValueForVerdict(copy.value)}`
      const held = `${node.id} stores ${entry}`
      const why = record
        ? `${held} at the end of the run, although ${describeOperationRecord(record)} failed.`
        : `${held} at the end of the run, but no client requested that write.`
      const evidence = {
        ...(record && { operations: [copy.op] }),
        nodes: [node.id],
        entries: [entry],
        ...(record && { trace: record.returnId ?? record.callId }),
      }
      const halves = [{ node: node.id, text: `stored ${entry}`, detail: record ? 'a failed write' : 'never requested' }]
      return { holds: false, at: input.endsAt, why, evidence, halves }
    }
  }
  return undefined
}
