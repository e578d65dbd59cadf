import { emptyChunkedList, chunkedPush, chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Value } from '../../../core/engine/protocol.ts'
import { expectedAndNext } from './log.ts'
import type { Command } from './log.ts'

/** What a session was told last (thesis §6.3). */
export interface Answer {
  readonly serial: number
  /** `failed`: certainly without effect. */
  readonly outcome: 'ok' | 'failed'
  readonly value?: Value
}

/** The replicated state machine: it follows from the log alone, sessions included. */
export interface Store {
  readonly registers: Readonly<Record<string, Value>>
  readonly lists: Readonly<Record<string, ChunkedList<Value>>>
  readonly sessions: Readonly<Record<string, Answer>>
  /** Indexes of entries that asked for a change and made none: repetitions, and a `cas` that found something else. */
  readonly idle: readonly number[]
}

export const emptyStore: Store = { registers: {}, lists: {}, sessions: {}, idle: [] }

/** A key's present value: its list if something was appended to it, else its register, else null. */
export function read(store: Store, key: string): Value {
  const list = store.lists[key]
  return list ? chunkedSlice(list) : (store.registers[key] ?? null)
}

export interface Applied {
  readonly store: Store
  /** null: the client has moved on since. */
  readonly answer: Answer | null
  /** The session had been answered for this very operation before. */
  readonly again: boolean
}

/**
 * Applies the entry at `index`. With `once`, an operation that was applied before gets its old answer, and one that its client has
 * given up since has no effect any more.
 */
export function apply(store: Store, index: number, command: Command, once: boolean): Applied {
  const isKnown =
    store === latest?.store && index === latest.index && command === latest.command && once === latest.once
  if (!isKnown) latest = { store, index, command, once, applied: applied(store, index, command, once) }
  return (latest as Latest).applied
}

/** Each server applies the same entry to the same store in its turn: they share what comes of it. */
interface Latest {
  readonly store: Store
  readonly index: number
  readonly command: Command
  readonly once: boolean
  readonly applied: Applied
}
let latest: Latest | undefined

function applied(store: Store, index: number, command: Command, once: boolean): Applied {
  const { session, serial } = command
  const known = store.sessions[session]
  const again = serial === known?.serial
  if (once && known && serial <= known.serial) {
    return { store: { ...store, idle: [...store.idle, index] }, answer: again ? known : null, again }
  }
  const { answer, changed = {} } = perform(store, index, command)
  const { registers = store.registers, lists = store.lists, idle = store.idle } = changed
  const sessions = put(store.sessions, session, answer)
  return { store: { registers, lists, sessions, idle }, answer, again }
}

/** As `{ ...record, [key]: value }`, in half the time. */
function put<T>(record: Readonly<Record<string, T>>, key: string, value: T): Readonly<Record<string, T>> {
  const changed = { ...record }
  changed[key] = value
  return changed
}

interface Performed {
  readonly answer: Answer
  readonly changed?: Partial<Store>
}

function perform(store: Store, index: number, { serial, op, key, value }: Command): Performed {
  const { registers, lists, idle } = store
  const done: Answer = { serial, outcome: 'ok' }
  switch (op) {
    case 'write':
      return { changed: { registers: put(registers, key, value) }, answer: done }
    case 'append':
      return {
        changed: { lists: put(lists, key, chunkedPush(lists[key] ?? emptyChunkedList<Value>(), value)) },
        answer: done,
      }
    case 'cas': {
      const [expected, next] = expectedAndNext(value)
      if ((registers[key] ?? null) === expected)
        return { changed: { registers: put(registers, key, next) }, answer: done }
      return { changed: { idle: [...idle, index] }, answer: { ...done, value: false } }
    }
    case 'read':
      return { answer: { ...done, value: read(store, key) } }
    default:
      return { changed: { idle: [...idle, index] }, answer: { ...done, outcome: 'failed' } }
  }
}
