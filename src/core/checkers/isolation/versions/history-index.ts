import { groupBy } from '#lib/lists.ts'
import type { Value } from '#core/engine/protocol.ts'
import type { OperationHistory } from '../../history/history.ts'
import { valueAsList } from '../../linearizability/problem.ts'
import { inferListVersionOrder, getListReadOutput } from './list-order.ts'
import type { ListVersionOrder, ObservedListElement } from './list-order.ts'
import { collectListReads, collectRegisterReads } from './observed-reads.ts'
import type { InconsistentRead, ObservedTxnRead, ObservedPredicateRead } from './observed-reads.ts'
import { parseTransactions, type Txn } from '../transactions.ts'
import { TxnWriteIndex } from './write-index.ts'

export interface TxnHistoryIndex {
  readonly isListAppend: boolean
  readonly txns: readonly Txn[]
  readonly writes: TxnWriteIndex
  readonly reads: ReadonlyMap<string, readonly ObservedTxnRead[]>
  /** The inferred order of each list. Empty for an rw-register history. */
  readonly listOrders: ReadonlyMap<string, ListVersionOrder>
  readonly observed: readonly ObservedListElement[]
  readonly inconsistentReads: readonly InconsistentRead[]
  readonly selects: readonly ObservedPredicateRead[]
  readonly keys: ReadonlySet<string>
  /** Returns the stated or inferred initial value of a key, or undefined if it is unknown. */
  readonly initial: (key: string) => Value | undefined
}

/** Indexes a history's reads and writes. Throws a user-facing error if the history is malformed. */
export function indexTxnHistory(
  history: OperationHistory,
  initialValues?: ReadonlyMap<string, Value>,
  isInitialAssumed = false,
): TxnHistoryIndex {
  const isListAppend = history.model === 'list-append'
  const txns = parseTransactions(history)
  const empty = isListAppend ? [] : null
  const getStated = (key: string): Value | undefined => {
    if (initialValues) return initialValues.get(key) ?? empty
    if (history.initial === 'any') return undefined
    return isListAppend ? valueAsList(history.initial.value) : history.initial.value
  }
  const writes = new TxnWriteIndex(txns, getStated)
  const isSoleWriter = (txn: Txn, key: string, value: Value): boolean => writes.findUnique(key, value)?.txn === txn
  const txnReads = txns.map((txn) =>
    isListAppend ? collectListReads(txn) : collectRegisterReads(txn, (key, value) => isSoleWriter(txn, key, value)),
  )
  const reads = groupBy(
    txnReads.flatMap((result) => result.reads),
    ({ key }) => key,
  )
  const listOrders = new Map(
    isListAppend ? [...reads].map(([key, keyReads]) => [key, inferListVersionOrder(key, keyReads)]) : [],
  )
  const observed = isListAppend
    ? [...listOrders.values()].flatMap(getObservedElements)
    : [...reads.values()].flat().map((read) => ({ key: read.key, value: read.output, read }))
  const initials = new Map(
    [...reads].map(([key, keyReads]) => [key, inferInitial(keyReads, writes, isListAppend, isInitialAssumed)]),
  )
  return {
    isListAppend,
    txns,
    writes,
    reads,
    listOrders,
    observed,
    inconsistentReads: txnReads.flatMap(({ inconsistentReads }) => inconsistentReads),
    selects: txnReads.flatMap(({ selects }) => selects),
    keys: new Set([...writes.byKey.keys(), ...reads.keys(), ...(initialValues?.keys() ?? [])]),
    initial: (key) => {
      const stated = getStated(key)
      return stated === undefined ? initials.get(key) : stated
    },
  }
}

const getObservedElements = ({ key, elements, firstReads, extraValues }: ListVersionOrder): ObservedListElement[] => [
  ...elements.map((value, i) => ({ key, value, read: firstReads[i] as ObservedTxnRead })),
  ...extraValues.values(),
]

/**
 * Infers a key's initial value from the earliest read of a value (or list prefix) that no transaction wrote. A register
 * read that starts after a write has committed is ignored, unless it returns null or `acceptsLateRead` is set.
 * Accepting such a read makes it a stale read, which is less severe than a read of a never-written value.
 */
function inferInitial(
  reads: readonly ObservedTxnRead[],
  writes: TxnWriteIndex,
  isListAppend: boolean,
  acceptsLateRead: boolean,
): Value | undefined {
  const { key } = reads[0] as ObservedTxnRead
  const isUnwritten = (value: Value): boolean => writes.findAll(key, value).length === 0
  const byStart = reads.filter(({ isConsistent }) => isConsistent).toSorted((a, b) => a.txn.start - b.txn.start)
  const witness = isListAppend ? byStart[0] : byStart.find(({ output }) => isUnwritten(output))
  if (witness === undefined) return undefined
  if (isListAppend) {
    const firstWritten = getListReadOutput(witness).findIndex((value) => !isUnwritten(value))
    return firstWritten < 0 ? witness.output : getListReadOutput(witness).slice(0, firstWritten)
  }
  if (acceptsLateRead || witness.output === null) return witness.output
  const followsWrite = (writes.byKey.get(key) ?? []).some(
    ({ txn }) => txn.outcome === 'ok' && txn.end < witness.txn.start,
  )
  return followsWrite ? undefined : witness.output
}
