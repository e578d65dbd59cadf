import { groupBy } from '../../lib/lists.ts'
import type { OpSemantics, Outcome, Value } from '../engine/protocol.ts'

/** What clients asked and were answered, whoever recorded it: a run, a Jepsen test, a file. Plain data. */
export interface History {
  readonly model: ModelName
  readonly initial: Initial
  /** In the order of their starts. */
  readonly calls: readonly Call[]
  readonly faults: readonly FaultBand[]
}

/**
 * The models and their operations. The first ten are checked for linearizability, the next two for isolation, and the rest by
 * Maelstrom's rule for the workload of that name.
 */
export const opKindsByModel = {
  register: ['read', 'write'],
  'cas-register': ['read', 'write', 'cas'],
  'multi-register': ['txn'],
  kv: ['read', 'write', 'append'],
  mutex: ['acquire', 'release'],
  list: ['read', 'append'],
  set: ['read', 'add'],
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
} as const satisfies Readonly<Record<string, readonly OpKind[]>>
export type ModelName = keyof typeof opKindsByModel
export const modelNames = Object.keys(opKindsByModel) as readonly ModelName[]

export const isLinearizabilityModel = (model: ModelName): boolean =>
  modelNames.indexOf(model) < modelNames.indexOf('list-append')

export const takes = (model: ModelName, does: OpKind): boolean =>
  (opKindsByModel[model] as readonly OpKind[]).includes(does)

/**
 * What every key holds at first. `any`: nobody says, so the first that is seen tells it, and a read that answered nothing (null)
 * may have seen anything. Of a multi-register a list of [key, value] pairs.
 */
export type Initial = { readonly value: Value } | 'any'

/** What a call does: all that a protocol may offer, and what only files tell of. */
export type OpKind = OpSemantics | 'enqueue' | 'dequeue' | 'echo' | 'generate' | 'broadcast'

/** One operation of one client. */
export interface Call {
  readonly id: string
  /** Who asked, one call at a time. After an unknown outcome a client goes on as another process. */
  readonly process: string
  readonly does: OpKind
  /** Empty where there is only one object. */
  readonly key: string
  readonly input: Value
  readonly output: Value
  /** failed: certainly no effect. unknown: it may take effect at any time from `start` on, or never. */
  readonly outcome: Outcome
  /** Places in the history: a clock that never shows a time twice. `end` is Infinity unless the outcome is known. */
  readonly start: number
  readonly end: number
  readonly when: When
  /** The call's lines or event numbers in its file, if `when` is a time. Explanations prefer these, because times are rounded. */
  readonly location?: When
  /** Maelstrom's `:final?`: a read that was issued after the faults had ended. */
  readonly isFinal?: true
}

/** When a call began and was answered, as people look it up; `end` is left out where no answer is known. */
export interface When {
  /** Microseconds of virtual or recorded time; lines of a file that tells none; or events of a history that has neither. */
  readonly unit: 'us' | 'line' | 'event'
  readonly start: number
  readonly end?: number
}

/** Something went wrong for a while: drawn across the history. */
export interface FaultBand {
  readonly text: string
  /** In the unit of the calls' `when`; Infinity: to the end. */
  readonly from: number
  readonly to: number
}

/** The calls on each object, in their order. */
export const byKey = (calls: readonly Call[]): ReadonlyMap<string, readonly Call[]> => groupBy(calls, ({ key }) => key)
