import type { Value } from '../../engine/protocol.ts'
import type { OperationHistory } from '../history/history.ts'
import { checkObjectLinearizability } from '../linearizability/check.ts'
import { valueAsList } from '../linearizability/problem.ts'
import { encodeEdnLiteral } from '../history/edn-literals.ts'
import { optionalAnomalyTime, type IsolationAnomaly } from './anomalies.ts'
import { commonPrefixLength, getListReadOutput } from './versions/list-order.ts'
import type { VersionOrderByKey } from './graph/construction.ts'
import { mayHaveCommitted } from './versions/unaborted-writes.ts'
import { toComparableValueKey } from './transactions.ts'
import { formatTxnValue } from './text.ts'
import type { TxnHistoryIndex } from './versions/history-index.ts'

/**
 * Returns a warning if a transaction writes a key's initial value again, or undefined. The isolation check is then
 * incomplete, because it cannot tell the two versions apart. Skips the keys whose order is given in `versions`.
 */
export function describeAmbiguousInitialValue(
  { isListAppend, observed, writes, initial }: TxnHistoryIndex,
  versions?: VersionOrderByKey,
): string | undefined {
  // With known version orders only the writes matter, because a failed write is known not to create a version.
  for (const { key, value, read } of versions ? [] : observed) {
    const isInitial = isListAppend
      ? valueAsList(initial(key) ?? null).some(
          (element) => toComparableValueKey(element) === toComparableValueKey(value),
        )
      : writes.mayBeInitial(key, value)
    const [write] = isInitial ? writes.findAll(key, value) : []
    if (write)
      return `${read.txn.id} read ${formatTxnValue(value)} from ${key}. That could be the initial value or ${write.txn.id}’s write, so the read’s dependencies are unknown. Write only values that differ from the initial value.`
  }
  if (isListAppend) return undefined
  const rewrite = [...writes.byKey.values()]
    .flat()
    .find(({ txn, key, value }) => mayHaveCommitted(txn) && !versions?.has(key) && writes.mayBeInitial(key, value))
  return (
    rewrite &&
    `${rewrite.txn.id} wrote the initial value ${formatTxnValue(rewrite.value)} to ${rewrite.key} again, so the key’s version order is unknown. Write only values that differ from the initial value.`
  )
}

/** The maximum number of states to visit when searching for a serial order. */
const LIMIT = 20_000

/**
 * Returns true if a bounded search finds a strictly serializable order of an rw-register history. Unlike the dependency
 * graph, the search does not need unique values.
 */
export function canProveStrictSerializable(
  { calls }: OperationHistory,
  { txns, keys, initial, selects }: TxnHistoryIndex,
): boolean {
  if (selects.length > 0) return false
  // Replace null with a placeholder, because the multi-register model lets a read of null match any value.
  const explicit = (value: Value | undefined): Value => value ?? encodeEdnLiteral('nothing')
  const explicitCalls = calls.map((call, i) => {
    const ops = (txns[i]?.ops ?? []).flatMap((op) =>
      op.kind === 'select' ? [] : [[op.kind, op.key, explicit(op.value)]],
    )
    return { ...call, key: '', input: ops, output: call.outcome === 'ok' ? ops : null }
  })
  const value = [...keys].map((key) => [key, explicit(initial(key))])
  return checkObjectLinearizability('multi-register', { value }, explicitCalls, { limit: LIMIT }).holds === true
}

export function findMissingInitialLists(analysis: TxnHistoryIndex): readonly IsolationAnomaly[] {
  const { isListAppend, reads, initial } = analysis
  if (!isListAppend) return []
  return [...reads].flatMap(([key, keyReads]) => {
    const initialList = valueAsList(initial(key) ?? null)
    const read = keyReads.find(
      (other) => commonPrefixLength(initialList, getListReadOutput(other)) < initialList.length,
    )
    if (!read) return []
    return {
      type: 'incompatible-order',
      transactions: [read.txn.id],
      key,
      why: `${read.txn.id} read ${key} = ${formatTxnValue(read.output)}, which does not start with the initial value ${formatTxnValue(initialList)}.`,
      ...optionalAnomalyTime(read.txn.end),
    }
  })
}
