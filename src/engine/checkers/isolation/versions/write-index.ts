import { groupBy } from '#engine/lib/lists.ts'
import type { Value } from '#engine/simulator/protocol.ts'
import { toComparableValueKey, type ComparableValueKey, type Txn } from '../transactions.ts'

export interface TxnWrite {
  readonly txn: Txn
  readonly key: string
  readonly value: Value
  /** True for a transaction's last write to the key, the only one that other transactions may see. */
  readonly isFinal: boolean
}

/** An index of writes by key and value. A read can be traced to a write only if the value is unique. */
export class TxnWriteIndex {
  readonly byKey: ReadonlyMap<string, readonly TxnWrite[]>
  readonly #byValue: ReadonlyMap<string, ReadonlyMap<ComparableValueKey, readonly TxnWrite[]>>
  readonly #unkeyed: ReadonlySet<ComparableValueKey>
  /** For each key, an increment whose resulting value is unknown because it is not known to have committed. */
  readonly increments: ReadonlyMap<string, TxnWrite>

  readonly mayBeInitial: (key: string, value: Value) => boolean

  /** Indexes the writes of `txns`. `getInitial` returns a key's initial value, or undefined if it is unknown. */
  constructor(txns: readonly Txn[], getInitial: (key: string) => Value | undefined) {
    this.mayBeInitial = (key, value) => toComparableValueKey(getInitial(key) ?? null) === toComparableValueKey(value)
    this.byKey = groupBy(txns.flatMap(getWrites), ({ key }) => key)
    this.#byValue = new Map(
      [...this.byKey].map(([key, writes]) => [key, groupBy(writes, ({ value }) => toComparableValueKey(value))]),
    )
    this.#unkeyed = new Set(txns.flatMap(({ unkeyedWrites }) => unkeyedWrites.map(toComparableValueKey)))
    const increments = [...this.byKey.values()]
      .flat()
      .filter(({ txn, value }) => txn.outcome !== 'ok' && isIncrement(value))
    this.increments = new Map(increments.map((write) => [write.key, write]))
  }

  /** Returns true if any write may have produced `value`, including writes with an unknown key or result. */
  mayHaveWritten(key: string, value: Value): boolean {
    if (typeof value === 'number' && this.increments.has(key)) return true
    return this.findAll(key, value).length > 0 || this.#unkeyed.has(toComparableValueKey(value))
  }

  /** Returns all writes of `value` to `key`, including those of aborted transactions. */
  findAll(key: string, value: Value): readonly TxnWrite[] {
    return this.#byValue.get(key)?.get(toComparableValueKey(value)) ?? []
  }

  /** Returns the write of `value` to `key`, if there is exactly one and `value` cannot be the initial value. */
  findUnique(key: string, value: Value): TxnWrite | undefined {
    const writes = this.findAll(key, value)
    return writes.length === 1 && !this.mayBeInitial(key, value) ? writes[0] : undefined
  }

  /** Returns true if a read of `value` has at most one possible source: one write or the initial value. */
  isUnambiguous(key: string, value: Value): boolean {
    return this.findAll(key, value).length === 0 || this.findUnique(key, value) !== undefined
  }

  findFinal(txn: Txn, key: string): TxnWrite | undefined {
    return this.byKey.get(key)?.find((write) => write.txn === txn && write.isFinal)
  }

  ambiguousKeys(): readonly string[] {
    const isAmbiguous = (values: ReadonlyMap<ComparableValueKey, readonly TxnWrite[]>): boolean =>
      [...values.values()].some((writes) => writes.length > 1)
    return [...this.#byValue].filter(([, values]) => isAmbiguous(values)).map(([key]) => key)
  }
}

/** Matches an increment request, `['+', 1]` or `['step', 0, '+', 1]`. The response has a number instead. */
const isIncrement = (value: Value): boolean =>
  Array.isArray(value) && value.at(-2) === '+' && typeof value.at(-1) === 'number'

function getWrites(txn: Txn): readonly TxnWrite[] {
  const writes = txn.ops.filter((op) => op.kind === 'write')
  const last = new Map(writes.map((write) => [write.key, write]))
  return writes.map((write) => ({ txn, key: write.key, value: write.value, isFinal: last.get(write.key) === write }))
}
