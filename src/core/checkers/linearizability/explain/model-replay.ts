import { joinWithAnd } from '#lib/format-text.ts'
import type { Value } from '#core/engine/protocol.ts'
import type { HistoryCall } from '../../history/history.ts'
import {
  getCasArgs,
  valueAsList,
  pairsToMap,
  isReadCall,
  valueAsNumber,
  doesReadRevealState,
  valueAsText,
  getMultiRegisterOps,
  isRejectedCasOrLockCall,
} from '../problem.ts'
import type { LinearizabilityProblem } from '../problem.ts'
import { formatDifferingValues, abbreviateValue } from '../../history/call-text.ts'

/**
 * Returns the initial state as a plain value (key-value pairs for a multi-register, a boolean for a lock). Returns null
 * if the state is unknown.
 */
export function getInitialModelState(
  { model, initial, calls }: LinearizabilityProblem,
  order: readonly HistoryCall[],
): Value {
  if (model === 'mutex') return false
  if (initial !== 'any') return model === 'kv' ? valueAsText(initial.value) : initial.value
  const first = order[0] ?? calls[0]
  return first !== undefined && isReadCall(first) ? first.output : null
}

/** Returns the state after `call`, without checking that the call is legal. */
export function applyCallToState(model: LinearizabilityProblem['model'], state: Value, call: HistoryCall): Value {
  switch (call.kind) {
    case 'write':
      return model === 'kv' ? valueAsText(call.input) : call.input
    case 'cas':
      return isRejectedCasOrLockCall(call) ? state : getCasArgs(call)[1]
    case 'append':
      return model === 'kv' ? `${valueAsText(state)}${valueAsText(call.input)}` : [...valueAsList(state), call.input]
    case 'add':
      if (model === 'counter') return state === null ? null : valueAsNumber(state) + valueAsNumber(call.input)
      if (model === 'multiset') return [...valueAsList(state), call.input]
      return [...valueAsList(state).filter((item) => item !== call.input), call.input]
    case 'acquire':
    case 'release':
      return isRejectedCasOrLockCall(call) ? state : call.kind === 'acquire'
    case 'enqueue':
      return [...valueAsList(state), call.input]
    case 'dequeue': {
      const contents = valueAsList(state)
      const index =
        call.outcome === 'ok' ? contents.findIndex((item) => matchesState('register', item, call.output)) : 0
      return index < 0 ? contents : contents.toSpliced(index, 1)
    }
    case 'txn': {
      const contents = new Map(pairsToMap(state))
      for (const op of getMultiRegisterOps(call)) if (!op.isRead) contents.set(op.key, op.value)
      return [...contents]
    }
    default:
      return state
  }
}

/** Explains why `call` is illegal in `state`, such as `x is 2 at that point, not 1`. Returns null if it may be legal. */
export function explainIllegalCall(problem: LinearizabilityProblem, state: Value, call: HistoryCall): string | null {
  const { model } = problem
  const object = call.key === '' ? 'it' : call.key
  switch (call.kind) {
    case 'read':
      return !doesReadRevealState(problem, call.output) || matchesState(model, state, call.output)
        ? null
        : `${object} is ${formatDifferingValues(state, call.output).join(' at that point, not ')}`
    case 'cas': {
      const [expected] = getCasArgs(call)
      const matches = matchesState(model, state, expected)
      if (matches === !isRejectedCasOrLockCall(call)) return null
      return `${object} is ${abbreviateValue(state)} at that point${matches ? ', so it would have matched' : `, not ${abbreviateValue(expected)}`}`
    }
    case 'acquire':
    case 'release': {
      const needsHeld = (call.kind === 'release') !== isRejectedCasOrLockCall(call)
      return (state === true) === needsHeld ? null : `the lock is ${state === true ? 'held' : 'free'} at that point`
    }
    case 'dequeue': {
      const contents = valueAsList(state)
      if (call.outcome !== 'ok') return null
      if (call.output === null)
        return contents.length === 0 ? null : `${object} contains ${abbreviateValue(contents)} at that point`
      const index = contents.findIndex((item) => matchesState('register', item, call.output))
      if (index === 0 || (index > 0 && model === 'unordered-queue')) return null
      return contents.length === 0
        ? `${object} is empty at that point`
        : `${object} contains ${abbreviateValue(contents)} at that point${index < 0 ? '' : `, and ${abbreviateValue(contents[0] ?? null)} comes first`}`
    }
    case 'txn': {
      const contents = new Map(pairsToMap(state))
      const mismatches: string[] = []
      for (const { isRead: reads, key, value } of getMultiRegisterOps(call)) {
        if (!reads) contents.set(key, value)
        else if (doesReadRevealState(problem, value, key) && !matchesState(model, contents.get(key) ?? null, value))
          mismatches.push(
            `${key} is ${abbreviateValue(contents.get(key) ?? null)} at that point, not ${abbreviateValue(value)}`,
          )
      }
      return mismatches.length === 0 ? null : joinWithAnd(mismatches)
    }
    default:
      return null
  }
}

/** Returns true if a read may return `output` in `state`. A read of a list may return only its last element. */
function matchesState(model: LinearizabilityProblem['model'], state: Value, output: Value): boolean {
  const toJson = (value: Value): string => JSON.stringify(value)
  switch (model) {
    case 'kv':
      return valueAsText(state) === valueAsText(output)
    case 'set':
    case 'multiset':
      return toJson(valueAsList(state).map(toJson).sort()) === toJson(valueAsList(output).map(toJson).sort())
    case 'list':
      if (output !== null && !Array.isArray(output)) return toJson(valueAsList(state).at(-1) ?? null) === toJson(output)
      return toJson(valueAsList(state)) === toJson(valueAsList(output))
    default:
      return toJson(state) === toJson(output)
  }
}
