import { groupBy } from '../../lib/lists.ts'
import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { entriesOf, nameOf } from './edn-value.ts'
import { opKindOf } from './functions.ts'
import { noteOnTold } from './notes.ts'
import { mismatch, type Told } from './parsed-history.ts'
import { looksLikeSteps } from './steps.ts'

/** Names keys: `:x` and `"x"` are called x, and 1 is called 1. Different keys that would share a name are written in full. */
export function keyNamer(keys: readonly Value[]): (key: Value) => string {
  const shortName = (key: Value): string => (key === null ? '' : (nameOf(key) ?? toCanonicalEdn(key)))
  const distinct = new Map(keys.map((key) => [toCanonicalEdn(key), key]))
  const byName = groupBy(distinct.values(), shortName)
  return (key) => {
    const name = shortName(key)
    return name !== '' && (byName.get(name)?.length ?? 0) > 1 ? toCanonicalEdn(key) : name
  }
}

/** The usual field names for the parts of an operation, both in its map and in a map that is its value. */
export const fieldNames = {
  key: ['key', 'k'],
  value: ['value', 'val', 'v'],
  from: ['from', 'expected', 'expect', 'old'],
  to: ['to', 'new'],
} as const

type Part = keyof typeof fieldNames

/** The parts in a map that has no other fields. */
function partsIn(value: Value): Partial<Record<Part, Value>> | undefined {
  const entries = entriesOf(value)?.map(([field, held]) => {
    const name = nameOf(field)?.toLowerCase()
    return [Object.entries(fieldNames).find(([, names]) => names.some((each) => each === name))?.[0], held] as const
  })
  if (!entries?.every(([part]) => part !== undefined)) return undefined
  const parts = Object.fromEntries(entries) as Partial<Record<Part, Value>>
  return Object.keys(parts).length === entries.length ? parts : undefined
}

/** The arguments of a compare-and-set as `[expected, new]`, if they are written as a map. */
function casPair(value: Value, parts = partsIn(value)): Value {
  const next = parts?.to === undefined ? parts?.value : parts.to
  return parts?.from === undefined || next === undefined ? value : [parts.from, next]
}

interface Keyed {
  readonly key: Value
  readonly value: Value
  /** A field named it as the key. */
  readonly isNamed?: true
}

/** Splits `[k v]`, `{:key k, :value v}` or `{k v}`, and for a compare-and-set also `[k old new]` or `{:key k, :from old, :to new}`. */
function split(whole: Value, isCas: boolean): Keyed | undefined {
  const parts = partsIn(whole)
  const keyed = (key: Value, value: Value) => ({ key, value: isCas ? casPair(value) : value })
  if (parts?.key !== undefined) {
    const value = isCas && parts.from !== undefined ? casPair(whole, parts) : (parts.value ?? null)
    return { ...keyed(parts.key, value), isNamed: true }
  }
  const entries = entriesOf(whole)
  const [key = null, ...rest] = Array.isArray(whole)
    ? (whole as readonly Value[])
    : entries?.length === 1
      ? (entries[0] ?? [])
      : []
  if (key === null || looksLikeSteps([key])) return undefined
  if (rest.length === 1) return keyed(key, rest[0] ?? null)
  return isCas && rest.length === 2 ? keyed(key, rest) : undefined
}

const kindOf = ({ f }: Told) => opKindOf(f ?? '')

const takesNoValue = (told: Told): boolean =>
  told.f === 'delete' || ['read', 'dequeue', 'acquire', 'release'].includes(kindOf(told) ?? '')

/** The key and argument in an invocation's value. An operation without an argument may give only its key: `k` or `[k]`. */
function splitInput(told: Told): Keyed | undefined {
  const { input } = told
  const keyed = split(input, kindOf(told) === 'cas')
  if (keyed || !takesNoValue(told) || input === null || looksLikeSteps(input)) return keyed
  if (!Array.isArray(input)) return { key: input, value: null }
  return input.length === 1 ? { key: input[0] as Value, value: null } : undefined
}

/** Whether the operation's value contains its key. Undefined if this operation does not show it. `writtenKeys` are in EDN. */
function showsKey(told: Told, writtenKeys: ReadonlySet<string>): boolean | undefined {
  const kind = kindOf(told)
  const keyed = splitInput(told)
  if (kind === 'echo' || kind === 'generate' || kind === 'broadcast') return false
  if (!keyed) {
    const mayLearnKey = takesNoValue(told) && told.input === null
    return mayLearnKey && (told.outcome !== 'ok' || split(told.output, false)) ? undefined : false
  }
  if (looksLikeSteps(keyed.value)) return true
  if (takesNoValue(told)) {
    if (split(told.input, false)) return keyed.value === null
    // Some clients copy a read's result into its invocation, and a lock may be called with a token.
    const isCopy =
      toCanonicalEdn(told.input) === toCanonicalEdn(told.output) && !writtenKeys.has(toCanonicalEdn(keyed.key))
    return kind === 'read' && told.outcome === 'ok' && !isCopy ? true : undefined
  }
  if (kind !== 'cas') return undefined
  if (!Array.isArray(keyed.value) || keyed.value.length !== 2) return false
  return keyed.isNamed || !Array.isArray(keyed.key) || undefined
}

/**
 * Finds keys inside the values of operations. `jepsen.independent` pairs every value with its key and prints the pair as a plain vector,
 * so a pair is a key and a value only if a read or a compare-and-set shows it, and no operation contradicts it. Throws a `HistoryError`
 * if a completion names another key than its invocation.
 */
export function withKeys(all: readonly Told[]): {
  readonly told: readonly Told[]
  readonly notes: readonly string[]
} {
  // An operation with a key field may repeat that key in its value.
  const open = all.filter(
    (each) => each.key === null || toCanonicalEdn(splitInput(each)?.key ?? null) === toCanonicalEdn(each.key),
  )
  const writes = open.flatMap((each) => (takesNoValue(each) ? [] : (splitInput(each) ?? [])))
  const writtenKeys = new Set(writes.map(({ key }) => toCanonicalEdn(key)))
  const clues = open.map((each) => showsKey(each, writtenKeys))
  const isKeyed = clues.includes(true) && !clues.includes(false)
  const keyed = new Set(isKeyed ? open : [])
  const bare = readsWithoutKeyInResult([...keyed])
  const told = all.map((each) => withCasPairs(keyed.has(each) ? withKey(each, bare.has(each)) : each))
  const pairs = open.filter((each) => !takesNoValue(each) && kindOf(each) !== 'cas' && kindOf(each) !== 'echo')
  const isAmbiguous =
    !isKeyed && pairs.every(({ input }) => split(input, false) && (Array.isArray(input) || partsIn(input)))
  return {
    told: qualifySteps(told),
    notes: [
      ...noteOnTold([...keyed], 'Each :value is read as a key and a value'),
      ...noteOnTold(
        isAmbiguous ? pairs : [],
        'Each :value is read as one value, not as a key and a value. For keys, invoke each read with [key nil] or add a :key field',
      ),
    ],
  }
}

/**
 * A read that is invoked with only its key may complete with `[key value]` or with only the value. If values can be pairs themselves, the
 * completions contain keys only if every one of them starts with the key that was read.
 */
function readsWithoutKeyInResult(all: readonly Told[]): ReadonlySet<Told> {
  const reads = all.filter(
    (told) => takesNoValue(told) && told.input !== null && told.output !== null && !split(told.input, false),
  )
  const holdsPairs = all.some(
    (told) =>
      kindOf(told) === 'append' ||
      kindOf(told) === 'add' ||
      (kindOf(told) !== 'cas' && split(splitInput(told)?.value ?? null, false)),
  )
  const repeatsKey = (told: Told) =>
    toCanonicalEdn(split(told.output, false)?.key ?? null) === toCanonicalEdn(splitInput(told)?.key ?? null)
  return new Set(
    holdsPairs && !reads.every(repeatsKey)
      ? reads.filter((told) => kindOf(told) === 'read' || kindOf(told) === 'dequeue')
      : [],
  )
}

function withKey(told: Told, isResultBare: boolean): Told {
  const asked = splitInput(told)
  const answered = isResultBare ? undefined : split(told.output, kindOf(told) === 'cas')
  if (asked && answered && toCanonicalEdn(asked.key) !== toCanonicalEdn(answered.key))
    throw mismatch(told, `the key ${toCanonicalEdn(answered.key)}`, `the key ${toCanonicalEdn(asked.key)}`)
  const repeatsInput = kindOf(told) !== 'read' && toCanonicalEdn(told.input) === toCanonicalEdn(told.output)
  const output = answered ? answered.value : repeatsInput ? null : told.output
  return { ...told, key: (asked ?? answered)?.key ?? null, input: asked?.value ?? null, output }
}

const withCasPairs = (told: Told): Told =>
  kindOf(told) === 'cas' ? { ...told, input: casPair(told.input), output: casPair(told.output) } : told

/** Transactions on different independent keys share no data, so the keys of their steps become `[independent key, step key]`. */
function qualifySteps(all: readonly Told[]): readonly Told[] {
  const keys = new Set(all.filter(({ input }) => looksLikeSteps(input)).map(({ key }) => toCanonicalEdn(key)))
  if (keys.size < 2) return all
  return all.map((told) => {
    const qualify = (steps: Value): Value =>
      looksLikeSteps(steps)
        ? (steps as readonly (readonly Value[])[]).map(([does = null, key = null, value = null]) => [
            does,
            [told.key, key],
            value,
          ])
        : steps
    return { ...told, input: qualify(told.input), output: qualify(told.output) }
  })
}
