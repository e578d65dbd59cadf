import { emptyChunkedList, chunkedPush, chunkedSlice } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Value } from '../../../core/engine/protocol.ts'
import { parseCasArgs } from './log.ts'
import type { RaftCommand } from './log.ts'

/** The latest response to a client session, cached to answer retries (thesis §6.3). */
export interface SessionResponse {
  readonly serial: number
  /** `failed` means that the command definitely had no effect. */
  readonly outcome: 'ok' | 'failed'
  readonly value?: Value
}

/** The replicated state machine. Determined by the log alone, including the client sessions. */
export interface KeyValueStore {
  readonly registers: Readonly<Record<string, Value>>
  readonly lists: Readonly<Record<string, ChunkedList<Value>>>
  readonly sessions: Readonly<Record<string, SessionResponse>>
  /** The indexes of entries that changed nothing: duplicates, failed `cas` commands and unknown operations. */
  readonly noEffectIndexes: readonly number[]
}

export const EMPTY_STORE: KeyValueStore = { registers: {}, lists: {}, sessions: {}, noEffectIndexes: [] }

/** Returns a key's value: its list if it has one, otherwise its register, otherwise `null`. */
export function readKey(store: KeyValueStore, key: string): Value {
  const list = store.lists[key]
  return list ? chunkedSlice(list) : (store.registers[key] ?? null)
}

export interface ApplyResult {
  readonly store: KeyValueStore
  /** `null` if the client has since started a later operation. */
  readonly response: SessionResponse | null
  /** True if this operation was already applied for the session. */
  readonly isDuplicate: boolean
}

/**
 * Applies the command at `index`. With `deduplicate`, a repeated command gets its cached response, and a command older
 * than the session's latest one has no effect.
 */
export function applyCommand(
  store: KeyValueStore,
  index: number,
  command: RaftCommand,
  deduplicate: boolean,
): ApplyResult {
  const isCached =
    store === cache?.store && index === cache.index && command === cache.command && deduplicate === cache.deduplicate
  if (!isCached)
    cache = { store, index, command, deduplicate, result: applyUncached(store, index, command, deduplicate) }
  return (cache as ApplyCache).result
}

/** The last call of `applyCommand`, cached because servers apply the same entry in turn and can share the result. */
interface ApplyCache {
  readonly store: KeyValueStore
  readonly index: number
  readonly command: RaftCommand
  readonly deduplicate: boolean
  readonly result: ApplyResult
}
let cache: ApplyCache | undefined

function applyUncached(store: KeyValueStore, index: number, command: RaftCommand, deduplicate: boolean): ApplyResult {
  const { session, serial } = command
  const lastResponse = store.sessions[session]
  const isDuplicate = serial === lastResponse?.serial
  if (deduplicate && lastResponse && serial <= lastResponse.serial) {
    return {
      store: { ...store, noEffectIndexes: [...store.noEffectIndexes, index] },
      response: isDuplicate ? lastResponse : null,
      isDuplicate,
    }
  }
  const { response, changed = {} } = execute(store, index, command)
  const { registers = store.registers, lists = store.lists, noEffectIndexes = store.noEffectIndexes } = changed
  const sessions = put(store.sessions, session, response)
  return { store: { registers, lists, sessions, noEffectIndexes }, response, isDuplicate }
}

/** Equivalent to `{ ...record, [key]: value }`, but twice as fast. */
function put<T>(record: Readonly<Record<string, T>>, key: string, value: T): Readonly<Record<string, T>> {
  const changed = { ...record }
  changed[key] = value
  return changed
}

interface Execution {
  readonly response: SessionResponse
  readonly changed?: Partial<KeyValueStore>
}

function execute(store: KeyValueStore, index: number, { serial, op, key, value }: RaftCommand): Execution {
  const { registers, lists, noEffectIndexes } = store
  const ok: SessionResponse = { serial, outcome: 'ok' }
  switch (op) {
    case 'write':
      return { changed: { registers: put(registers, key, value) }, response: ok }
    case 'append':
      return {
        changed: { lists: put(lists, key, chunkedPush(lists[key] ?? emptyChunkedList<Value>(), value)) },
        response: ok,
      }
    case 'cas': {
      const [expected, next] = parseCasArgs(value)
      if ((registers[key] ?? null) === expected)
        return { changed: { registers: put(registers, key, next) }, response: ok }
      return { changed: { noEffectIndexes: [...noEffectIndexes, index] }, response: { ...ok, value: false } }
    }
    case 'read':
      return { response: { ...ok, value: readKey(store, key) } }
    default:
      return { changed: { noEffectIndexes: [...noEffectIndexes, index] }, response: { ...ok, outcome: 'failed' } }
  }
}
