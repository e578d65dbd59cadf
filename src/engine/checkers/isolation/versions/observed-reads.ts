import type { Value } from '#engine/simulator/protocol.ts'
import { matchesRowPredicate } from '#engine/simulator/protocol/row-predicate.ts'
import { toComparableValueKey, type PredicateRead, type Txn } from '../transactions.ts'

export interface ObservedTxnRead {
  readonly txn: Txn
  readonly key: string
  readonly output: Value
  readonly isConsistent: boolean
  readonly followsOwnWrite: boolean
}

/** A read that contradicts an earlier or later operation of its own transaction. */
export interface InconsistentRead {
  readonly type: 'internal' | 'future-read'
  readonly txn: Txn
  readonly key: string
  readonly output: Value
  /** The select that should have returned this key but did not. `output` then holds the rows it returned. */
  readonly select?: PredicateRead
  /** The value that the transaction should have read or, for a `future-read`, the value it wrote only later. */
  readonly expected: Value
  readonly followsOwnWrite: boolean
}

export interface ObservedPredicateRead extends PredicateRead {
  readonly txn: Txn
  /** The keys that the select returned, or that its transaction already knew do not match the predicate. */
  readonly knownKeys: ReadonlySet<string>
}

interface TxnReads {
  readonly reads: readonly ObservedTxnRead[]
  readonly selects: readonly ObservedPredicateRead[]
  readonly inconsistentReads: readonly InconsistentRead[]
}

/**
 * Collects a transaction's register reads and checks the INT axiom (Cerone, Bernardi & Gotsman, CONCUR 2015): a read
 * returns the transaction's own latest write or read of that key.
 */
export function collectRegisterReads(txn: Txn, isSoleWriter: (key: string, value: Value) => boolean): TxnReads {
  const reads: ObservedTxnRead[] = []
  const selects: ObservedPredicateRead[] = []
  const inconsistentReads: InconsistentRead[] = []
  const known = new Map<string, { readonly value: Value; readonly followsOwnWrite: boolean }>()

  const addRead = (index: number, key: string, value: Value): void => {
    const before = known.get(key)
    if (before !== undefined && toComparableValueKey(before.value) === toComparableValueKey(value)) return
    const followsOwnWrite = before?.followsOwnWrite ?? false
    known.set(key, { value, followsOwnWrite })
    const isFuture = getLaterWrites(txn, index, key).includes(toComparableValueKey(value)) && isSoleWriter(key, value)
    const base = { txn, key, output: value, followsOwnWrite }
    if (before !== undefined) inconsistentReads.push({ ...base, type: 'internal', expected: before.value })
    else if (isFuture) inconsistentReads.push({ ...base, type: 'future-read', expected: value })
    reads.push({ txn, key, output: value, isConsistent: before === undefined && !isFuture, followsOwnWrite })
  }
  const addSelect = (index: number, op: PredicateRead): void => {
    const { predicate, rows } = op
    for (const [key, value] of rows) addRead(index, key, value)
    const knownKeys = new Set(rows.map(([key]) => key))
    const missed = { type: 'internal', txn, output: rows, select: op } as const
    for (const [key, { value, followsOwnWrite }] of known) {
      if (knownKeys.has(key) || !matchesRowPredicate(predicate, value)) knownKeys.add(key)
      else inconsistentReads.push({ ...missed, key, expected: value, followsOwnWrite })
    }
    selects.push({ ...op, txn, knownKeys })
  }

  for (const [index, op] of txn.ops.entries()) {
    if (op.kind === 'write') known.set(op.key, { value: op.value, followsOwnWrite: true })
    else if (op.kind === 'read') addRead(index, op.key, op.value)
    else addSelect(index, op)
  }
  return { reads, selects, inconsistentReads }
}

export function collectListReads(txn: Txn): TxnReads {
  const reads: ObservedTxnRead[] = []
  const inconsistentReads: InconsistentRead[] = []
  const known = new Map<string, KnownList>()
  for (const [index, op] of txn.ops.entries()) {
    if (op.kind === 'select') continue
    const { kind, key, value } = op
    const before = known.get(key) ?? { suffix: [], isComplete: false, followsOwnWrite: false }
    if (kind === 'write') {
      known.set(key, { ...before, suffix: [...before.suffix, value], followsOwnWrite: true })
      continue
    }
    const list = value as readonly Value[]
    const isExpected = endsWith(list, before)
    const future = getLaterWrites(txn, index, key).find((later) =>
      list.some((element) => toComparableValueKey(element) === later),
    )
    known.set(key, { suffix: list, isComplete: true, followsOwnWrite: before.followsOwnWrite })
    const base = { txn, key, output: list, followsOwnWrite: before.followsOwnWrite }
    const expected = before.isComplete ? before.suffix : ['…', ...before.suffix]
    if (!isExpected) inconsistentReads.push({ ...base, type: 'internal', expected })
    if (future !== undefined) inconsistentReads.push({ ...base, type: 'future-read', expected: future })
    reads.push({ ...base, isConsistent: isExpected && future === undefined })
  }
  return { reads, selects: [], inconsistentReads }
}

interface KnownList {
  readonly suffix: readonly Value[]
  /** True if `suffix` is the entire list. Appends without a read reveal only the end of a list. */
  readonly isComplete: boolean
  readonly followsOwnWrite: boolean
}

function endsWith(list: readonly Value[], { suffix, isComplete }: KnownList): boolean {
  const offset = list.length - suffix.length
  if (offset < 0 || (isComplete && offset > 0)) return false
  return suffix.every(
    (value, index) => toComparableValueKey(value) === toComparableValueKey(list[offset + index] ?? null),
  )
}

const getLaterWrites = (txn: Txn, index: number, key: string) =>
  txn.ops
    .slice(index)
    .filter((op) => op.kind === 'write')
    .filter((op) => op.key === key)
    .map((op) => toComparableValueKey(op.value))
