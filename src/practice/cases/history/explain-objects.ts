import { groupBy } from '#engine/lib/lists.ts'
import type { WorksheetAnswer } from '../case-kind.ts'
import { formatHistoryCall } from './calls.ts'
import { EMPTY_RESULT, findMethod, formatObjectState, hasUnknownResult, runCall, type ObjectState } from './objects.ts'
import { getInitialState, mustPrecede, type NilFreeOperation } from './solve.ts'

/** Explanations that replay an order against the objects' sequential specifications. */

type Operations = readonly NilFreeOperation[]

function replay(operations: Operations, order: readonly number[]) {
  const states = new Map<string, ObjectState>()
  const getState = (operation: NilFreeOperation) => states.get(operation.key) ?? getInitialState(operation)
  const steps = order.map((index) => {
    const operation = operations[index] as NilFreeOperation
    const { next } = runCall(getState(operation), operation)
    states.set(operation.key, next)
    return { operation, next }
  })
  return { steps, getState }
}

/** Lists a legal order with the state after each operation. The first row is the header. */
export const tabulateOrder = (operations: Operations, order: readonly number[]): string[][] => [
  ['Operation', 'Call', 'State afterwards'],
  ...replay(operations, order).steps.map(({ operation, next }) => [
    operation.name,
    formatHistoryCall(operation),
    `${operation.key}: ${formatObjectState(operation.type, next)}`,
  ]),
]

/** Says why no operation can follow the longest legal beginning of an order. */
export function explainDeadEnd(operations: Operations, prefix: readonly number[], keepsRealTime = false): string {
  const { getState } = replay(operations, prefix)
  const rest = operations.filter(({ index }) => !prefix.includes(index))
  const sentences = rest
    .filter((next) => !rest.some((other) => mustPrecede(other, next, keepsRealTime)))
    .map((next) => {
      const state = getState(next)
      const { result } = runCall(state, next)
      const outcome = result === undefined ? 'it cannot complete' : `it would return ${result}`
      return `The call ${formatHistoryCall(next)} (${next.name}) cannot come next: ${next.key} is ${formatObjectState(next.type, state)}, so ${outcome}.`
    })
  const others = sentences.length < rest.length ? ['The other operations must come later.'] : []
  return [...sentences, ...others].join(' ')
}

/** States the specification of each object that has methods other than read, write and compare-and-set. */
export function explainSpecifications(operations: Operations): WorksheetAnswer[] {
  return [...groupBy(operations, ({ key }) => key)].flatMap(([key, calls]) => {
    const meanings = new Set(
      calls.flatMap((call) => (findMethod(call) ? `${call.action} ${findMethod(call)?.meaning}.` : [])),
    )
    const [first] = calls
    if (!first || meanings.size === 0) return []
    const { type } = first
    const start = type === 'register' ? '' : ` that starts ${formatObjectState(type, getInitialState(first))}`
    return {
      statement: `${key} is a ${type === 'queue' ? 'FIFO queue' : type}${start}`,
      reason: [...meanings].join(' '),
    }
  })
}

/** Courses write an empty queue's result in many ways, such as -1 or fail, so an item that nobody adds may mean that. */
export function explainUnknownItems(operations: Operations): WorksheetAnswer[] {
  return operations.flatMap((call) => {
    const { name, key, result = EMPTY_RESULT } = call
    const isAdded = operations.some((other) => other.key === key && other.value === result)
    if (findMethod(call)?.resultKind !== 'item' || result === EMPTY_RESULT || isAdded || hasUnknownResult(call))
      return []
    return {
      statement: `In ${name}, ${result} is an item, although no operation adds it`,
      reason: `If it means that ${key} is empty, write empty instead.`,
    }
  })
}
