import type { OpKind } from '../checkers/history.ts'
import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { membersOf } from './edn-value.ts'
import { functionNames, isCount, opKindOf } from './functions.ts'
import { keyNamer } from './keys.ts'
import { wrong, type Draft, type Told } from './parsed-history.ts'
import { looksLikeSteps } from './steps.ts'

function inputOf({ f = '', input }: Told): Value {
  if (!isCount(f)) return input
  const by = input ?? 1
  return typeof by === 'number' && f.startsWith('dec') ? -by : by
}

/**
 * What each operation does: by its value where that is a transaction, whatever its name is (Jepsen's long-fork test calls them :read
 * and :write, Elle needs no name), else by its name. Throws a `HistoryError` for a name that is unknown.
 */
export function understood(told: readonly Told[]): readonly Draft[] {
  const areTransactions =
    told.some(({ input }) => looksLikeSteps(input)) &&
    told.every(({ input }) => input === null || (Array.isArray(input) && input.every(isStep)))
  const nameKey = keyNamer(told.map(({ key }) => key))
  return told.flatMap(drained).map((each) => {
    const does = areTransactions ? 'txn' : doesOf(each)
    if (each.f === 'delete' && each.input !== null && !areTransactions)
      throw wrong(
        each,
        'v',
        `found the removal of ${toCanonicalEdn(each.input)}`,
        'no value: a delete writes nil to its key',
      )
    return {
      told: each,
      // Transactions are T27, as they are in papers.
      id: each.id ?? `${does === 'txn' ? 'T' : ''}${each.number}`,
      does,
      key: nameKey(each.key),
      input: inputOf(each),
      output: each.output,
    }
  })
}

/** A drain becomes one dequeue for each element and a last one that finds the queue empty, all within the drain's interval. */
function drained(told: Told): readonly Told[] {
  const { f, outcome, output, start, end, number } = told
  if (f !== 'drain' || outcome === 'failed') return [told]
  const taken = Array.isArray(output) ? (output as readonly Value[]) : membersOf(output)
  if (outcome === 'unknown' || !taken)
    throw wrong(told, 'f', 'found a drain without an answer', 'one that tells what it took out')
  const values = [...taken, null]
  const step = 1 / (4 * (values.length + 1))
  return values.map((value, i) => ({
    ...told,
    id: `${told.id ?? number}.${i + 1}`,
    output: value,
    start: start + i * step,
    end: end - (values.length - 1 - i) * step,
  }))
}

const isStep = (step: Value) => looksLikeSteps([step])

function doesOf(told: Told): OpKind {
  const does = told.f === undefined ? undefined : opKindOf(told.f)
  if (does) return does
  const found = told.f === undefined ? 'no function' : `the unknown function ${told.f}`
  throw wrong(told, 'f', `found ${found}`, `one of ${functionNames.join(', ')}`)
}
