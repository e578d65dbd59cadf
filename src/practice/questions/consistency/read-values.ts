import { getOperationNames, NIL_VALUE, type HistoryCase } from '#practice/cases/history/notation.ts'
import { listLegalOrders, storesValue } from './register-history.ts'

/** The values that one read of a history could return. The read is given by its index. */

export const listStoredValues = ({ operations }: HistoryCase): string[] => [
  NIL_VALUE,
  ...operations.flatMap((operation) => (storesValue(operation) ? operation.value : [])).toSorted(),
]

/** Returns nil and the values whose write starts before the read ends. */
export function listStartedValues(history: HistoryCase, read: number): string[] {
  const { operations } = history
  const future = operations.filter((other) => storesValue(other) && other.start > (operations[read]?.end ?? 0))
  return listStoredValues(history).filter((value) => future.every((write) => write.value !== value))
}

/** Returns a linearization for each value that allows one. With `isAlone`, the operations that store nothing are left out. */
function findOrdersByValue(history: HistoryCase, read: number, isAlone = false): Map<string, readonly string[]> {
  return new Map(
    listStartedValues(history, read).flatMap((value) => {
      const operations = history.operations.flatMap((other, i) => {
        if (i === read) return { ...other, value }
        return isAlone && !storesValue(other) ? [] : other
      })
      const [order] = listLegalOrders({ ...history, operations }, true)
      return order ? [[value, order] as const] : []
    }),
  )
}

export const listPossibleValues = (history: HistoryCase, read: number, isAlone = false): string[] => [
  ...findOrdersByValue(history, read, isAlone).keys(),
]

export function explainPossibleValues(history: HistoryCase, read: number): string {
  const orders = [...findOrdersByValue(history, read)].map(
    ([value, order]) => `${value}, in the order ${order.join(', ')}`,
  )
  return `${getOperationNames(history)[read]} could return ${orders.join('; or ')}. With any other value, no order is valid.`
}
