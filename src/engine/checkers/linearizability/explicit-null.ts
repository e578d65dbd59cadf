import type { Value } from '#engine/simulator/protocol.ts'
import { encodeEdnLiteral } from '../history/edn-literals.ts'
import type { HistoryCall } from '../history/history.ts'
import { getCasArgs, isReadCall, valueAsList } from './problem.ts'

/** Stands for null as an ordinary value. A read of the real null can match any value; see `canNullReadMatchAny`. */
export const EXPLICIT_NULL = encodeEdnLiteral('nothing')

/** Replaces null with `empty` in the values that a call reads or writes. */
export function withExplicitNull(call: HistoryCall, empty: Value = EXPLICIT_NULL): HistoryCall {
  if (isReadCall(call)) return call.outcome === 'ok' ? { ...call, output: call.output ?? empty } : call
  if (call.kind === 'write') return { ...call, input: call.input ?? empty }
  if (call.kind === 'cas') return { ...call, input: getCasArgs(call).map((value) => value ?? empty) }
  if (call.kind !== 'txn') return call
  const replaceInSteps = (steps: Value): Value =>
    steps &&
    valueAsList(steps)
      .map(valueAsList)
      .map(([kind = null, key = null, value]) => [kind, key, value ?? empty])
  return { ...call, input: replaceInSteps(call.input), output: replaceInSteps(call.output) }
}
