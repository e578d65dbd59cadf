import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { matchesRowPredicate, parseRowPredicate } from '../engine/row-predicate.ts'
import { nameOf } from './edn-value.ts'
import { mismatch, type Told } from './parsed-history.ts'

export type StepName = 'read' | 'write' | 'append' | 'select'

/** What transactions call their steps. */
const kinds = new Map<string | undefined, StepName>([
  ['r', 'read'],
  ['read', 'read'],
  ['w', 'write'],
  ['write', 'write'],
  ['append', 'append'],
  ['rp', 'select'],
  ['select', 'select'],
])

/** Whether a value can be nothing but the steps of a transaction: `[["r", "x", null]]`. */
export const looksLikeSteps = (value: Value): boolean =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every(
    (step: Value) => Array.isArray(step) && (step.length === 2 || step.length === 3) && kinds.has(nameOf(step[0])),
  )

/**
 * The steps of a transaction as [does, key, value], or ['select', predicate, [[key, value], …]]; undefined: they are none, or do
 * something else.
 */
export function stepsOf(value: Value, allowed: readonly StepName[], nameKey: NameKey): readonly Value[] | undefined {
  if (!Array.isArray(value)) return undefined
  const steps = (value as readonly Value[]).map((step) => stepOf(step, allowed, nameKey))
  return steps.every((step) => step !== undefined) ? steps : undefined
}

type NameKey = (key: Value) => string

function stepOf(step: Value, allowed: readonly StepName[], nameKey: NameKey): Value | undefined {
  if (!Array.isArray(step)) return undefined
  const [name = null, key = null, value = null, ...more] = step as readonly Value[]
  const does = kinds.get(nameOf(name))
  if (!does || !allowed.includes(does) || key === null || more.length > 0) return undefined
  if (does === 'select') {
    const predicate = Array.isArray(key) ? [nameOf(key[0]) ?? null, ...(key as readonly Value[]).slice(1)] : key
    const found = rowsOf(predicate, value, nameKey)
    return found === undefined ? undefined : [does, predicate, found]
  }
  // Where lists grow, lists are read.
  const isOfList = does !== 'read' || !allowed.includes('append') || value === null || Array.isArray(value)
  return isOfList ? [does, nameKey(key), value] : undefined
}

/** What was selected, as [key, value] each; of a call that was not answered null. undefined: nobody asked for that. */
function rowsOf(asked: Value, value: Value, nameKey: NameKey): Value | undefined {
  const predicate = parseRowPredicate(asked)
  if (predicate === undefined || (value !== null && !Array.isArray(value))) return undefined
  if (value === null) return null
  const rows = (value as readonly Value[]).map((row) => {
    const [key = null, held = null, ...more] = Array.isArray(row) ? (row as readonly Value[]) : []
    return key === null || more.length > 0 || !matchesRowPredicate(predicate, held) ? undefined : [nameKey(key), held]
  })
  const keys = new Set(rows.map((row) => row?.[0]))
  return rows.every((row) => row !== undefined) && keys.size === rows.length ? rows : undefined
}

const listOf = (value: Value | undefined): readonly Value[] => (Array.isArray(value) ? value : [])

/** The keys that the steps of a transaction read, write or find. */
export const keysInSteps = (steps: Value): readonly Value[] =>
  listOf(steps).flatMap((step) => {
    const [name, key = null, value] = listOf(step)
    return kinds.get(nameOf(name)) === 'select' ? listOf(value).map((row) => listOf(row)[0] ?? null) : [key]
  })

/** Throws a `HistoryError` unless the completion has the steps of the invocation. Only the results of reads may differ. */
export function assertSameSteps(told: Told, invoked: Value, completed: Value): void {
  const request = (step: Value | undefined): string => {
    const [name, key = null, value = null] = listOf(step)
    const does = kinds.get(nameOf(name)) ?? null
    return toCanonicalEdn([does, key, does === 'write' || does === 'append' ? value : null])
  }
  const [asked, answered] = [listOf(invoked), listOf(completed)]
  const longer = asked.length > answered.length ? asked : answered
  const place = longer.findIndex((_, i) => request(asked[i]) !== request(answered[i]))
  if (place < 0) return
  const stepText = (step: Value | undefined) =>
    step === undefined ? `no step ${place + 1}` : `${toCanonicalEdn(step)} as step ${place + 1}`
  throw mismatch(told, stepText(answered[place]), stepText(asked[place]))
}
