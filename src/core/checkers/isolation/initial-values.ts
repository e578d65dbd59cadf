import type { Value } from '../../engine/protocol.ts'
import type { History } from '../history.ts'
import { judgeCalls } from '../linearizability/check.ts'
import { elementsOf } from '../linearizability/problem.ts'
import { literal } from '../literals.ts'
import { known, type Anomaly } from './anomalies.ts'
import { listOf } from './column.ts'
import type { Versions } from './dependencies.ts'
import { mayHaveCommitted } from './effects.ts'
import { tokenOf } from './steps.ts'
import { showValue } from './strings.ts'
import type { Survey } from './survey.ts'

/**
 * Explains why a read cannot be checked if it returns a value that is both initial and written, because its version is then unknown.
 * The dependency graph also omits such a write to a register, even if it is never read. Keys with known `versions` are not affected.
 * Undefined if there is no such read or write.
 */
export function describeRewrittenInitial(
  { isLists, sightings, writers, initial }: Survey,
  versions?: Versions,
): string | undefined {
  // In a simulated run only the writes matter, because a failed write is known not to create a version.
  for (const { key, value, by } of versions ? [] : sightings) {
    const isInitial = isLists
      ? elementsOf(initial(key) ?? null).some((element) => tokenOf(element) === tokenOf(value))
      : writers.mayBeFirst(key, value)
    const [write] = isInitial ? writers.all(key, value) : []
    if (write)
      return `${by.txn.id} read ${showValue(value)} in ${key}, which can come from the initial value or from ${write.txn.id}'s write, so its dependencies are unknown. Write only values that differ from the initial value.`
  }
  if (isLists) return undefined
  const rewrite = [...writers.byKey.values()]
    .flat()
    .find(({ txn, key, value }) => mayHaveCommitted(txn) && !versions?.has(key) && writers.mayBeFirst(key, value))
  return (
    rewrite &&
    `${rewrite.txn.id} wrote the initial value ${showValue(rewrite.value)} to ${rewrite.key} again, so the order of its versions is unknown. Write only values that differ from the initial value.`
  )
}

/** Search budget, in configurations. */
const LIMIT = 20_000

/** Whether a search finds a strictly serializable order of an rw-register history. Unlike the dependency graph, it needs no unique values. */
export function hasSerialOrder({ calls }: History, { txns, keys, initial, selections }: Survey): boolean {
  if (selections.length > 0) return false
  // In a multi-register, a read of null can match any value.
  const explicit = (value: Value | undefined): Value => value ?? literal('nothing')
  const explicitCalls = calls.map((call, i) => {
    const steps = (txns[i]?.steps ?? []).flatMap((step) =>
      step.does === 'select' ? [] : [[step.does, step.key, explicit(step.value)]],
    )
    return { ...call, key: '', input: steps, output: call.outcome === 'ok' ? steps : null }
  })
  const value = [...keys].map((key) => [key, explicit(initial(key))])
  return judgeCalls('multi-register', { value }, explicitCalls, { limit: LIMIT }).holds === true
}

/** The first read of each list that does not begin with the list's initial elements. */
export function missingInitialElements({ isLists, looks, initial }: Survey): readonly Anomaly[] {
  if (!isLists) return []
  return [...looks].flatMap(([key, own]) => {
    const first = elementsOf(initial(key) ?? null)
    const read = own.find((look) =>
      first.some((element, i) => i >= listOf(look).length || tokenOf(element) !== tokenOf(listOf(look)[i] ?? null)),
    )
    if (!read) return []
    return {
      type: 'incompatible-order',
      transactions: [read.txn.id],
      key,
      why: `${read.txn.id} read ${key} as ${showValue(read.saw)}, which does not begin with its initial value ${showValue(first)}.`,
      ...known(read.txn.end),
    }
  })
}
