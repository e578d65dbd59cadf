import type { Value } from '#engine/simulator/protocol.ts'
import type { HistoryCall, HistoryInitialValue, HistoryModelName } from '../../history/history.ts'

export interface BruteForceModelSpec {
  readonly model: HistoryModelName
  readonly initial: HistoryInitialValue
  /** The keys to which some call writes null. The key is `''` for every model except the multi-register. */
  readonly keysWithNullWrites: ReadonlySet<string>
}

export const createBruteForceModelSpec = (
  model: HistoryModelName,
  initial: HistoryInitialValue,
  calls: readonly HistoryCall[],
): BruteForceModelSpec => ({
  model,
  initial,
  keysWithNullWrites: new Set(calls.filter(({ outcome }) => outcome !== 'failed').flatMap(getNullWriteKeys)),
})

function getNullWriteKeys({ kind, input }: HistoryCall): readonly string[] {
  const parts = (input ?? []) as readonly Value[]
  if (kind === 'cas') return parts[1] === null ? [''] : []
  if (kind !== 'txn') return kind === 'write' && input === null ? [''] : []
  const steps = parts as readonly (readonly [string, string, Value])[]
  return steps.filter(([stepKind, , value]) => stepKind === 'w' && value === null).map(([, key]) => key)
}

/** A test oracle that tries every order, every subset of the pending calls and every initial state. */
export function isLinearizableByBruteForce(object: BruteForceModelSpec, calls: readonly HistoryCall[]): boolean {
  const remaining = calls.filter(({ outcome }) => outcome !== 'failed')
  return getInitialStates(object).some((state) => canFinish(object, remaining, state))
}

/** Returns the calls as of position `end`. Calls that complete later get an unknown outcome. */
export const truncateHistoryCalls = (calls: readonly HistoryCall[], end: number): readonly HistoryCall[] =>
  calls
    .filter(({ start }) => start < end)
    .map((call) =>
      call.end <= end || call.outcome === 'failed'
        ? call
        : { ...call, outcome: 'unknown', output: null, end: Infinity },
    )

/** Returns true if `order` respects real time, includes every completed call and explains every response. */
export function isValidLinearization(
  object: BruteForceModelSpec,
  calls: readonly HistoryCall[],
  order: readonly string[],
): boolean {
  const byId = new Map(calls.map((call) => [call.id, call]))
  const ordered = order.map((id) => byId.get(id) as HistoryCall)
  const isComplete =
    new Set(order).size === order.length &&
    calls.every(({ id, outcome }) => outcome !== 'ok' || order.includes(id)) &&
    ordered.every(({ outcome }) => outcome !== 'failed')
  const respectsRealTime = ordered.every((call, i) => ordered.slice(i).every(({ end }) => end >= call.start))
  return (
    isComplete && respectsRealTime && getInitialStates(object).some((first) => isLegalSequence(object, ordered, first))
  )
}

function isLegalSequence(object: BruteForceModelSpec, order: readonly HistoryCall[], first: Value): boolean {
  let state: Value | undefined = first
  for (const call of order) if (state !== undefined) state = applyCallIfLegal(object, state, call)
  return state !== undefined
}

function canFinish(object: BruteForceModelSpec, remaining: readonly HistoryCall[], state: Value): boolean {
  if (remaining.every(({ end }) => end === Infinity)) return true
  return remaining.some((next) => {
    if (remaining.some((other) => other.end < next.start)) return false
    const after = applyCallIfLegal(object, state, next)
    const rest = remaining.filter((other) => other !== next)
    return after !== undefined && canFinish(object, rest, after)
  })
}

const lists: readonly Value[] = [
  [],
  [1],
  [2],
  [3],
  [1, 2],
  [2, 1],
  [1, 1],
  [1, 3],
  [2, 3],
  [1, 2, 3],
  [9],
  [9, 1],
  [9, 1, 2],
]

function getInitialStates({ model, initial }: BruteForceModelSpec): readonly Value[] {
  const isAny = initial === 'any'
  const initialValue = isAny ? null : initial.value
  switch (model) {
    case 'kv':
      return isAny ? ['', 'a', 'b', 'c', 'ab', 'ba', 'aa', 'bc', 'abc', 'z', 'za'] : [initialValue ?? '']
    case 'fifo-queue':
    case 'unordered-queue':
    case 'list':
    case 'set':
    case 'multiset':
      return isAny ? lists : [initialValue ?? []]
    case 'counter':
      return isAny ? Array.from({ length: 30 }, (_, i) => i - 15) : [initialValue ?? 0]
    case 'mutex':
      return [false]
    case 'multi-register':
      return isAny
        ? values.flatMap((x) => values.map((y) => [x, y]))
        : [['x', 'y'].map((key) => getInitialValue(initialValue, key))]
    default:
      return isAny ? values : [initialValue]
  }
}

const values: readonly Value[] = [null, 0, 1, 2, 3, 4, 99]

/** Returns the state after a call, or undefined if the call's response is illegal in `state`. */
export function applyCallIfLegal(
  { model, initial, keysWithNullWrites }: BruteForceModelSpec,
  state: Value,
  { kind, input, output, outcome }: HistoryCall,
): Value | undefined {
  const initialValue = initial === 'any' ? null : initial.value
  const isNullWildcard = (key: string, first: Value): boolean =>
    initial === 'any' || (first !== null && !keysWithNullWrites.has(key))
  const matchesAny = output === null && isNullWildcard('', initialValue)
  const list = Array.isArray(state) ? (state as readonly Value[]) : []
  const response = outcome === 'ok' ? output : null
  switch (`${model} ${kind}`) {
    case 'register read':
    case 'cas-register read':
      return matchesAny || isEqual(state, output) ? state : undefined
    case 'kv read':
      return matchesAny || state === (output ?? '') ? state : undefined
    case 'register write':
    case 'cas-register write':
    case 'kv write':
      return input ?? (model === 'kv' ? '' : null)
    case 'cas-register cas': {
      const [expected, next] = input as readonly [Value, Value]
      if (response === false) return isEqual(state, expected) ? undefined : state
      return isEqual(state, expected) ? next : undefined
    }
    case 'kv append':
      return `${String(state)}${String(input)}`
    case 'list append':
      return [...list, input]
    case 'list read':
      if (initial === 'any' && output === null) return state
      if (output === null || Array.isArray(output)) return isEqual(list, output ?? []) ? state : undefined
      return list.length > 0 && isEqual(list.at(-1) as Value, output) ? state : undefined
    case 'set add':
      return list.includes(input) ? list : [...list, input]
    case 'set read':
      if (initial === 'any' && output === null) return state
      if (Array.isArray(output) && new Set(output).size < output.length) return undefined
      return isEqual(toSortedSet(list), toSortedSet((output ?? []) as readonly Value[])) ? state : undefined
    case 'multiset add':
      return [...list, input]
    case 'multiset read':
      if (initial === 'any' && output === null) return state
      return isEqual(list.map(String).sort(), ((output ?? []) as readonly Value[]).map(String).sort())
        ? state
        : undefined
    case 'counter add':
      return Number(state) + Number(input)
    case 'counter read':
      return output === null || state === output ? state : undefined
    case 'fifo-queue enqueue':
    case 'unordered-queue enqueue':
      return [...list, input]
    case 'fifo-queue dequeue':
    case 'unordered-queue dequeue': {
      // A pending dequeue removes the first element. If it has an output, it removes that element instead.
      if (outcome === 'unknown' && output === null) return list.slice(1)
      if (output === null) return list.length === 0 ? list : undefined
      const i = list.findIndex((item) => isEqual(item, output))
      return i < 0 || (i > 0 && model === 'fifo-queue') ? undefined : list.toSpliced(i, 1)
    }
    case 'mutex acquire':
      return state === (response === false) ? true : undefined
    case 'mutex release':
      return state === (response !== false) ? false : undefined
    case 'multi-register txn': {
      const registers = [...list]
      const steps = (outcome === 'ok' ? output : input) as readonly (readonly [string, string, Value])[]
      for (const [stepKind, key, value] of steps) {
        const i = key === 'x' ? 0 : 1
        const isWrite = stepKind === 'write' || stepKind === 'w'
        if (isWrite) registers[i] = value
        else if (outcome === 'ok' && !(value === null && isNullWildcard(key, getInitialValue(initialValue, key)))) {
          if (!isEqual(registers[i] as Value, value)) return undefined
        }
      }
      return registers
    }
    default:
      throw new RangeError(`${model} ${kind}`)
  }
}

const getInitialValue = (pairs: Value, key: string): Value =>
  new Map((pairs ?? []) as readonly (readonly [string, Value])[]).get(key) ?? null

const isEqual = (a: Value, b: Value): boolean => JSON.stringify(a) === JSON.stringify(b)

const toSortedSet = (list: readonly Value[]): Value => [...new Set(list)].sort((a, b) => Number(a) - Number(b))
