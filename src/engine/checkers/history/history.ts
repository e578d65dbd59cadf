import { groupBy } from '#engine/lib/lists.ts'
import type { OpOutcome, Value } from '#engine/simulator/protocol.ts'
import type { OpSemantics } from '#engine/simulator/protocol/op-semantics.ts'

/** A history of client operations as plain data, recorded by a simulation or imported from a file such as Jepsen's. */
export interface OperationHistory {
  readonly model: HistoryModelName
  readonly initial: HistoryInitialValue
  /** The operations, in invocation order. */
  readonly calls: readonly HistoryCall[]
  readonly faults: readonly FaultBand[]
  /** Set if the history lacks its beginning. A call that began before it has a negative `start`. */
  readonly excerpt?: HistoryExcerpt
}

export interface HistoryExcerpt {
  /** Whether a call was left out, because only its missing invocation says what it did. */
  readonly hasUnknownCalls: boolean
}

/**
 * The data types ("models") that a history can have, with the operations of each. The first eleven are checked for
 * linearizability, the next two for isolation, and the rest like the Maelstrom workload of that name.
 */
export const opKindsByModel = {
  register: ['read', 'write'],
  'cas-register': ['read', 'write', 'cas'],
  'multi-register': ['txn'],
  kv: ['read', 'write', 'append'],
  mutex: ['acquire', 'release'],
  list: ['read', 'append'],
  set: ['read', 'add'],
  multiset: ['read', 'add'],
  counter: ['read', 'add'],
  'fifo-queue': ['enqueue', 'dequeue'],
  'unordered-queue': ['enqueue', 'dequeue'],
  'list-append': ['txn'],
  'rw-register': ['txn'],
  echo: ['echo'],
  'unique-ids': ['generate'],
  broadcast: ['read', 'broadcast'],
  'g-set': ['read', 'add'],
  'g-counter': ['read', 'add'],
  'pn-counter': ['read', 'add'],
  kafka: ['send', 'poll', 'assign', 'subscribe', 'crash'],
} as const satisfies Readonly<Record<string, readonly HistoryOpKind[]>>
export type HistoryModelName = keyof typeof opKindsByModel
export const historyModelNames = Object.keys(opKindsByModel) as readonly HistoryModelName[]

export const isLinearizabilityModel = (model: HistoryModelName): boolean =>
  historyModelNames.indexOf(model) < historyModelNames.indexOf('list-append')

/** Returns true for a set, and for a multiset, which keeps every copy of an element that is added again. */
export const isSetOrMultiset = (model: string | null): boolean => model === 'set' || model === 'multiset'

export const modelIgnoresInitialValue = (model: HistoryModelName): boolean =>
  ['mutex', 'echo', 'unique-ids', 'kafka'].includes(model)

export const modelSupportsOpKind = (model: HistoryModelName, kind: HistoryOpKind): boolean =>
  (opKindsByModel[model] as readonly HistoryOpKind[]).includes(kind)

/**
 * The value of every key before the first operation; for a multi-register, a list of [key, value] pairs. `any` means
 * unknown: the first value observed decides it, and a read of null matches any value.
 */
export type HistoryInitialValue = { readonly value: Value } | 'any'

/** The kind of a client operation, such as `read` or `enqueue`. Jepsen calls it `:f`. */
export type HistoryOpKind =
  | OpSemantics
  | 'enqueue'
  | 'dequeue'
  | 'echo'
  | 'generate'
  | 'broadcast'
  | 'send'
  | 'poll'
  | 'assign'
  | 'subscribe'
  | 'crash'

/** One client operation in a history, from invocation to completion. */
export interface HistoryCall {
  readonly id: string
  /** The caller, which runs one operation at a time. After a timeout, a client continues as a new process. */
  readonly process: string
  readonly kind: HistoryOpKind
  /** The key that the operation accesses, or `''` if the history has no keys. */
  readonly key: string
  readonly input: Value
  readonly output: Value
  /** `failed`: had no effect. `unknown` (Jepsen's `:info`): may take effect at any time after `start`, or never. */
  readonly outcome: OpOutcome
  /** Unique logical times of invocation and completion. `end` is `Infinity` if the outcome is unknown. */
  readonly start: number
  readonly end: number
  readonly when: CallTimeSpan
  /** Where the operation is in its file, as line or event numbers. Set only if `when` holds timestamps. */
  readonly location?: CallTimeSpan
  /** Maelstrom's `:final?`: a read that was issued after the faults had ended. Also an assign that seeks to the beginning. */
  readonly isFinal?: true
}

/** The invocation and completion of a call, as shown to users. `end` is undefined if there was no response. */
export interface CallTimeSpan {
  /** Microseconds if the history has times, otherwise line numbers of the file, otherwise event numbers. */
  readonly unit: 'us' | 'line' | 'event'
  readonly start: number
  readonly end?: number
}

/** An interval during which a fault was active, drawn as a band across the history. */
export interface FaultBand {
  readonly text: string
  /** The fault's start, in the history's time unit. `to` is `Infinity` if the fault lasts to the end. */
  readonly from: number
  readonly to: number
}

export const groupCallsByKey = (calls: readonly HistoryCall[]): ReadonlyMap<string, readonly HistoryCall[]> =>
  groupBy(calls, ({ key }) => key)

/** Returns true if a value is added to the same key twice. Only then does a multiset differ from a set. */
export function hasRepeatedAdd(calls: readonly HistoryCall[]): boolean {
  const adds = calls.filter(({ kind }) => kind === 'add').map(({ key, input }) => JSON.stringify([key, input]))
  return new Set(adds).size < adds.length
}
