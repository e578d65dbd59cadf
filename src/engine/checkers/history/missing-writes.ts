/**
 * An excerpt lacks the writes that began and ended before it. One of them may have overwritten a write that was still
 * open, and one that timed out may take effect at any later time.
 */
import type { Value } from '#engine/simulator/protocol.ts'
import { getCasArgs, getMultiRegisterOps, isRejectedCasOrLockCall, valueAsList } from '../linearizability/problem.ts'
import { toJsonWithEdn } from './edn-literals.ts'
import { isSetOrMultiset, type HistoryCall, type HistoryModelName, type OperationHistory } from './history.ts'

/** Returns true if a call of the excerpt can have written the value before the reader's response. */
type IsWritten = (key: string, value: Value, reader: HistoryCall) => boolean

/** Removes from an excerpt every observation that a missing write could explain. The result is not fit for display. */
export function allowMissingWrites(history: OperationHistory): OperationHistory {
  const { model } = history
  const isWritten = indexWrites(history)

  const calls = history.calls.map((call) => {
    if (call.outcome === 'failed') return call

    const mayBeOverwritten = call.start < 0 && !isSetOrMultiset(model)
    return forgetForeignValues(mayBeOverwritten ? withUnknownOutcome(call) : call, model, isWritten)
  })
  return { ...history, calls }
}

export const withUnknownOutcome = (call: HistoryCall): HistoryCall => ({
  ...call,
  outcome: 'unknown',
  output: null,
  end: Infinity,
})

/** A value is foreign if no call of the excerpt wrote it. */
function forgetForeignValues(call: HistoryCall, model: HistoryModelName, isWritten: IsWritten): HistoryCall {
  const isForeign = (value: Value, key = call.key) => value !== null && value !== '' && !isWritten(key, value, call)

  switch (call.kind) {
    case 'read':
      // A sum does not show which increments it contains.
      if (model === 'counter') return withUnknownOutcome(call)
      if (model === 'list' || isSetOrMultiset(model))
        return { ...call, output: call.output && valueAsList(call.output).filter((element) => !isForeign(element)) }
      return isForeign(call.output) ? withUnknownOutcome(call) : call
    case 'dequeue':
      return isForeign(call.output) ? { ...call, outcome: 'failed' } : call
    case 'cas': {
      if (isRejectedCasOrLockCall(call)) return { ...call, outcome: 'failed' }

      const [expected, next] = getCasArgs(call)
      return isForeign(expected) ? { ...call, kind: 'write', input: next, output: null } : call
    }
    case 'txn': {
      const readsForeign = getMultiRegisterOps(call).some(({ isRead, key, value }) => isRead && isForeign(value, key))
      return readsForeign ? withUnknownOutcome(call) : call
    }
    default:
      return call
  }
}

function indexWrites({ calls, initial }: OperationHistory): IsWritten {
  const toId = (key: string, value: Value) => toJsonWithEdn([key, value])
  const initialValues = new Set(
    initial === 'any' ? [] : valueAsList(initial.value).map((value) => toJsonWithEdn(value)),
  )

  const firstStarts = new Map<string, number>()
  for (const call of calls) {
    for (const { key, value } of listWrites(call)) {
      const id = toId(key, value)
      firstStarts.set(id, Math.min(call.start, firstStarts.get(id) ?? call.start))
    }
  }

  return (key, value, reader) => {
    const start = firstStarts.get(toId(key, value))
    return start === undefined ? initialValues.has(toJsonWithEdn(value)) : start < reader.end
  }
}

function listWrites(call: HistoryCall): readonly { readonly key: string; readonly value: Value }[] {
  const { kind, key, input, outcome } = call
  if (outcome === 'failed' || kind === 'read' || kind === 'dequeue') return []
  if (kind === 'txn') return getMultiRegisterOps(call).filter(({ isRead }) => !isRead)
  if (kind === 'cas') return isRejectedCasOrLockCall(call) ? [] : [{ key, value: getCasArgs(call)[1] }]
  return [{ key, value: input }]
}
