import { groupBy } from '#engine/lib/lists.ts'
import { formatSetting } from '../settings.ts'
import { formatHistoryCall } from './calls.ts'
import { findMethod, NIL_VALUE, UNKNOWN_RESULT, type HistoryCall } from './objects.ts'

export { NIL_VALUE }

/** The order of an operation that ends at the time at which another starts. The first is the default. */
export const tieConventions = [
  { value: 'concurrent', label: 'Equal end and start: concurrent' },
  { value: 'ordered', label: 'Equal end and start: ordered' },
] as const

export interface HistoryOperation extends HistoryCall {
  /** The index of the row. */
  readonly client: number
  readonly customName?: string
  /** Both are 0 in a history without times. `end` is `Infinity` for a call that never returned. */
  readonly start: number
  readonly end: number
}

export interface HistoryCase {
  readonly clients: readonly { readonly name: string; readonly line: number }[]
  /** Row by row, left to right. */
  readonly operations: readonly HistoryOperation[]
  readonly isTimed: boolean
  /** The key `''` gives the value of all other keys. */
  readonly initial: readonly (readonly [key: string, value: string])[]
  readonly ties?: (typeof tieConventions)[number]['value'] | undefined
  /** The lines of the operations, if they are written as invocations and responses. */
  readonly eventLines?: readonly number[]
}

export const formatHistoryTime = (time: number): string => (time === Infinity ? 'inf' : String(time))

export function formatHistoryRows({ clients, operations, isTimed }: HistoryCase): string[] {
  const rows = groupBy(operations, ({ client }) => client)
  const format = (operation: HistoryOperation) =>
    (operation.customName === undefined ? '' : `${operation.customName}=`) +
    formatHistoryCall(operation) +
    (isTimed ? ` [${operation.start},${formatHistoryTime(operation.end)}]` : '')
  return clients.map(({ name }, client) => [`${name}:`, ...(rows.get(client) ?? []).map(format)].join(' '))
}

export function serializeHistoryCase(history: HistoryCase): string {
  const initial = history.initial.map(([key, value]) => `initial ${key === '' ? '' : `${key}=`}${value}`)
  return ['history', ...initial, ...formatSetting('ties', history.ties), ...formatHistoryRows(history), ''].join('\n')
}

export function getOperationNames({ clients, operations }: HistoryCase): string[] {
  let position = 0
  return operations.map(({ client, customName }, i) => {
    position = operations[i - 1]?.client === client ? position + 1 : 1
    return customName ?? `${clients[client]?.name}.${position}`
  })
}

export const findStatedInitialValue = ({ initial }: HistoryCase, key: string): string | undefined =>
  (initial.find(([other]) => other === key) ?? initial.find(([other]) => other === ''))?.[1]

const suggestsNil = ({ action, value, expected, result }: HistoryOperation): boolean =>
  action === 'append' || [value, expected, result].includes(NIL_VALUE)

const isBoolean = ({ value }: HistoryOperation): boolean => value === 'true' || value === 'false'

/**
 * By default, a register starts as nil if one of its operations has that value or appends, as false if it has only
 * truth values, and otherwise as 0.
 */
export function getInitialValue(history: HistoryCase, key: string): string {
  const calls = history.operations.filter((other) => other.key === key && other.value !== UNKNOWN_RESULT)
  const unset = calls.length > 0 && calls.every(isBoolean) ? 'false' : '0'
  return findStatedInitialValue(history, key) ?? (calls.some(suggestsNil) ? NIL_VALUE : unset)
}

/** Finds an operation for which causal and PRAM consistency are not defined. */
export const findNonReadWrite = ({ operations }: HistoryCase): HistoryOperation | undefined =>
  operations.find(({ action }) => action !== 'read' && action !== 'write')

export const hasMethods = (operations: readonly HistoryOperation[]): boolean => operations.some(findMethod)

/** Finds the indexes of two operations of different clients whose order depends on `ties`. */
export function findTiedOperations({ operations }: HistoryCase): readonly [number, number] | undefined {
  for (const [first, a] of operations.entries()) {
    const second = operations.findIndex((b) => a.client !== b.client && a.end === b.start && a.start < b.end)
    if (second >= 0) return [first, second]
  }
  return undefined
}
