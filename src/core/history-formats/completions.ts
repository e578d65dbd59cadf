import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import type { Value } from '../engine/protocol.ts'
import { entriesOf, nameOf } from './edn-value.ts'
import { isCount } from './functions.ts'
import { noteOnTold } from './notes.ts'
import { mismatch, type Draft } from './parsed-history.ts'

const isSame = (a: Value, b: Value): boolean => toCanonicalEdn(a) === toCanonicalEdn(b)

/** A completion value that only says "done". */
const isAcknowledgement = (value: Value): boolean =>
  value === null || value === true || /^(?:ok|done|success|\w+_ok)$/i.test(nameOf(value) ?? '')

/**
 * Interprets the values of `:ok` completions. In Jepsen's format, the completion of a write repeats the value of its invocation. Throws a
 * `HistoryError` if it has another value, because it is then unknown which of the two was written.
 */
export function withResults(all: readonly Draft[]): {
  readonly drafts: readonly Draft[]
  readonly notes: readonly string[]
} {
  const adopted: Draft[] = []
  const acknowledged: Draft[] = []
  const ignoredResults: Draft[] = []
  const ignoredArguments: Draft[] = []
  const drafts = all.map((draft): Draft => {
    const { told, does, input, output } = draft
    if (told.outcome !== 'ok' || does === 'txn') return draft
    if (does === 'echo') return { ...draft, output: payloadOf(output) }
    if (does === 'read' || does === 'dequeue' || does === 'generate') {
      if (input !== null && !isSame(input, output)) ignoredArguments.push(draft)
      return draft
    }
    const isLock = does === 'acquire' || does === 'release'
    if (output === false && (does === 'cas' || isLock)) return draft
    const done = { ...draft, output: does === 'cas' ? true : null }
    if (isLock && input !== null) ignoredArguments.push(draft)
    if (isSame(told.input, output)) return done
    const isLate = input === null && told.f !== 'delete' && !isLock
    if (isAcknowledgement(output) && !(isLate && output === true)) {
      // "ok" after a write of "a" could also be another value.
      if (input !== null && typeof output === typeof input && !Array.isArray(input) && does !== 'cas')
        acknowledged.push(draft)
      return done
    }
    if (isLate) {
      adopted.push(draft)
      return { ...done, input: output }
    }
    if (!isLock && !isCount(told.f) && told.f !== 'delete')
      throw mismatch(told, toCanonicalEdn(output), toCanonicalEdn(input))
    ignoredResults.push(draft)
    return done
  })
  const noteOn = (affected: readonly Draft[], text: string) =>
    noteOnTold(
      affected.map(({ told }) => told),
      text,
    )
  return {
    drafts,
    notes: [
      ...noteOn(adopted, 'An invocation without a value takes the value of its completion'),
      ...noteOn(
        acknowledged,
        'A completion with a value such as true or "ok" only acknowledges the value of its invocation',
      ),
      ...noteOn(ignoredArguments, 'The value in the invocation of a read or a lock operation is ignored'),
      ...noteOn(ignoredResults, 'The value in the completion of a counter, lock or delete operation is ignored'),
    ],
  }
}

/** Maelstrom records the whole response body, such as `{:type "echo_ok", :echo "hi"}`. */
function payloadOf(response: Value): Value {
  const field = entriesOf(response)?.find(([name]) => nameOf(name) === 'echo')
  return field ? field[1] : response
}
