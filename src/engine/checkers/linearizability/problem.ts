import type { Value } from '#engine/simulator/protocol.ts'
import {
  isSetOrMultiset,
  isLinearizabilityModel,
  modelSupportsOpKind,
  type HistoryCall,
  type HistoryInitialValue,
  type HistoryModelName,
} from '../history/history.ts'

/** The input of one linearizability check: the calls on one key, or on all keys of a multi-register. */
export interface LinearizabilityProblem {
  readonly model: HistoryModelName
  readonly initial: HistoryInitialValue
  /** The calls in invocation order, without failed calls and incomplete reads, which have no effect. */
  readonly calls: readonly HistoryCall[]
  /** The keys to which some call writes null. The key is `''` for every model except the multi-register. */
  readonly keysWithNullWrites: ReadonlySet<string>
}

/** The result of checking a prefix of the history. Calls are identified by their index in the problem. */
export type PrefixResult =
  | { readonly holds: true; readonly getOrder: () => readonly number[] }
  | {
      readonly holds: false
      /** Inclusive bounds on the position of the first response that makes the history non-linearizable. */
      readonly from: number
      readonly to: number
      /** Calls that cannot be linearized together, if the checker identified them. */
      readonly conflict?: readonly number[]
      /** Returns the longest partial linearization that was found, if any. */
      readonly getOrder?: () => readonly number[]
    }
  | { readonly holds: null; readonly getOrder?: () => readonly number[] }

/** Checks the history up to and including position `until`. Calls that complete later count as pending. */
export type PrefixChecker = (until: number) => PrefixResult

export function createProblem(
  model: HistoryModelName,
  initial: HistoryInitialValue,
  history: readonly HistoryCall[],
): LinearizabilityProblem {
  const calls = history.filter(isRelevant).sort((a, b) => a.start - b.start)
  return { model, initial, calls, keysWithNullWrites: findKeysWithNullWrites(calls) }
}

function findKeysWithNullWrites(calls: readonly HistoryCall[]): ReadonlySet<string> {
  const keys = new Set<string>()
  for (const call of calls) {
    if (call.kind === 'txn') {
      for (const { key, value } of getMultiRegisterOps({ ...call, outcome: 'unknown' }))
        if (value === null) keys.add(key)
    } else if (call.kind === 'cas' ? getCasArgs(call)[1] === null : call.kind === 'write' && call.input === null)
      keys.add('')
  }
  return keys
}

const isRelevant = ({ outcome, kind }: HistoryCall): boolean =>
  outcome !== 'failed' && (outcome === 'ok' || kind !== 'read')

export function whyUncheckable({ model, initial, calls }: LinearizabilityProblem): string | null {
  if (model === 'list-append' || model === 'rw-register')
    return `${model} histories are checked for isolation, not for linearizability.`
  if (!isLinearizabilityModel(model))
    return `The ${model} workload is checked against Maelstrom’s correctness condition, not for linearizability.`
  const unsupported = calls.find(({ kind }) => !modelSupportsOpKind(model, kind))
  if (unsupported !== undefined) return `The ${model} model has no ${unsupported.kind} operation.`
  return isQueueModel(model) && initial === 'any'
    ? 'A queue can be checked only if its initial contents are known.'
    : null
}

export const isQueueModel = (model: HistoryModelName): boolean => model === 'fifo-queue' || model === 'unordered-queue'

export function getCasArgs({ input }: HistoryCall): readonly [expected: Value, next: Value] {
  return Array.isArray(input) ? [input[0] ?? null, input[1] ?? null] : [input, null]
}

/** Returns true if a compare-and-set, acquire or release call completed but was rejected. */
export const isRejectedCasOrLockCall = ({ outcome, output }: HistoryCall): boolean =>
  outcome === 'ok' && output === false

export const isReadCall = ({ kind }: HistoryCall): boolean => kind === 'read'

/** Returns true if a read of `value` reveals the state. In some histories, null only means "result unknown". */
export function doesReadRevealState(
  { model, initial, keysWithNullWrites }: LinearizabilityProblem,
  value: Value,
  key = '',
): boolean {
  if (value !== null) return true
  if (initial === 'any') return false
  if (model === 'list' || isSetOrMultiset(model)) return true
  const initialValue = model === 'multi-register' ? (pairsToMap(initial.value).get(key) ?? null) : initial.value
  return !canNullReadMatchAny({ value: initialValue }, keysWithNullWrites.has(key))
}

/**
 * Returns true if a read of null matches any value: the initial value is unknown, or the object never holds null.
 * Knossos histories use null in this way for a read with an unknown result.
 */
export const canNullReadMatchAny = (initial: HistoryInitialValue, writesNull: boolean): boolean =>
  initial === 'any' || (initial.value !== null && !writesNull)

export const pairsToMap = (pairs: Value): ReadonlyMap<string, Value> =>
  new Map((Array.isArray(pairs) ? pairs : []) as readonly (readonly [string, Value])[])

export interface MultiRegisterOp {
  readonly isRead: boolean
  readonly key: string
  readonly value: Value
}

/** Returns the operations of a multi-register transaction. Omits the reads if there is no response. */
export function getMultiRegisterOps({ outcome, input, output }: HistoryCall): readonly MultiRegisterOp[] {
  const hasOutput = outcome === 'ok' && Array.isArray(output)
  const ops = ((hasOutput ? output : input) ?? []) as readonly (readonly [string, string, Value?])[]
  return ops
    .map(([kind, key, value = null]) => ({
      isRead: kind === 'r' || kind === 'read',
      key,
      value,
    }))
    .filter((op) => hasOutput || !op.isRead)
}

export const valueAsText = (value: Value): string =>
  value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value)

export const valueAsNumber = (value: Value): number => (typeof value === 'number' ? value : 0)

export const valueAsList = (value: Value): readonly Value[] =>
  value === null ? [] : Array.isArray(value) ? (value as readonly Value[]) : [value]

/** Returns an element that occurs twice in a list, or undefined. */
export function findDuplicateElement(list: Value): Value | undefined {
  const seen = new Set<string>()
  return valueAsList(list).find((element) => seen.size === seen.add(JSON.stringify(element)).size)
}

export const isSameCallValue = (a: Value, b: Value): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** Compares lists by content and other values with `===`, so that scalars are never serialized. */
export const isSameScalarOrList = (a: Value | undefined, b: Value): boolean =>
  a === b || (Array.isArray(a) && Array.isArray(b) && isSameCallValue(a, b))

export const toPendingHistoryCall = (call: HistoryCall): HistoryCall => ({
  ...call,
  outcome: 'unknown',
  output: null,
  end: Infinity,
})
