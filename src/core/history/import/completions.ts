import { toCanonicalEdn } from '#core/checkers/history/edn-literals.ts'
import type { Value } from '#core/engine/protocol.ts'
import { getEdnMapEntries, getEdnName, isSameEdnValue } from '../edn/value.ts'
import { isIncrementOrDecrement } from './operation-names.ts'
import { buildImportNote } from './notes.ts'
import { completionMismatchError, type ClassifiedHistoryOp, type RawHistoryOp } from '../raw-operation.ts'

export const isAcknowledgement = (value: Value): boolean =>
  value === null || value === true || /^(?:ok|done|success|\w+_ok)$/i.test(getEdnName(value) ?? '')

/**
 * Interprets the values of `:ok` completions. In Jepsen's format, a write's completion repeats the value of its
 * invocation. Throws `HistoryParseError` if they differ, because the written value is then ambiguous.
 */
export function interpretOkCompletions(ops: readonly ClassifiedHistoryOp[]): {
  readonly drafts: readonly ClassifiedHistoryOp[]
  readonly notes: readonly string[]
} {
  const adopted: RawHistoryOp[] = []
  const acknowledged: RawHistoryOp[] = []
  const ignoredResults: RawHistoryOp[] = []
  const ignoredArguments: RawHistoryOp[] = []
  const drafts = ops.map((draft): ClassifiedHistoryOp => {
    const { raw, kind, input, output } = draft
    if (raw.outcome !== 'ok' || kind === 'txn') return draft
    if (kind === 'echo') return withValues(draft, input, getEchoPayload(output))
    if (kind === 'read' || kind === 'dequeue' || kind === 'generate') {
      if (input !== null && !isSameEdnValue(input, output)) ignoredArguments.push(raw)
      return draft
    }
    const isLock = kind === 'acquire' || kind === 'release'
    if (output === false && (kind === 'cas' || isLock)) return draft
    const done = withValues(draft, input, kind === 'cas' ? true : null)
    if (isLock && input !== null) ignoredArguments.push(raw)
    if (isSameEdnValue(raw.input, output)) return done
    const lacksInput = input === null && raw.f !== 'delete' && !isLock
    if (isAcknowledgement(output) && !(lacksInput && output === true)) {
      // After a write of "a", "ok" could also be a conflicting value, so add a note.
      if (input !== null && typeof output === typeof input && !Array.isArray(input) && kind !== 'cas')
        acknowledged.push(raw)
      return done
    }
    if (lacksInput) {
      adopted.push(raw)
      return withValues(draft, output, done.output)
    }
    if (!isLock && !isIncrementOrDecrement(raw.f) && raw.f !== 'delete')
      throw completionMismatchError(raw, toCanonicalEdn(output), toCanonicalEdn(input))
    ignoredResults.push(raw)
    return done
  })
  return {
    drafts,
    notes: [
      ...buildImportNote(adopted, 'An invocation without a value takes the value of its completion'),
      ...buildImportNote(
        acknowledged,
        'A completion value such as true or "ok" is treated as an acknowledgement, so the invocation’s value is used',
      ),
      ...buildImportNote(ignoredArguments, 'The value in the invocation of a read or a lock operation is ignored'),
      ...buildImportNote(
        ignoredResults,
        'The value in the completion of a counter, lock or delete operation is ignored',
      ),
    ],
  }
}

const withValues = ({ raw, id, kind, key }: ClassifiedHistoryOp, input: Value, output: Value): ClassifiedHistoryOp => ({
  raw,
  id,
  kind,
  key,
  input,
  output,
})

/** Unwraps an echo result. Maelstrom records the whole response body: `{:type "echo_ok", :echo "hi"}`. */
function getEchoPayload(response: Value): Value {
  const field = getEdnMapEntries(response)?.find(([name]) => getEdnName(name) === 'echo')
  return field ? field[1] : response
}
