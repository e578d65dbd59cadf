import { chunkedListPush, chunkedListSlice, emptyChunkedList, type ChunkedList, type NodeId, type Value } from '#kit'

export interface Command {
  /** The operation id. Retries reuse it. */
  readonly id: string
  /** The client that the leader responds to after applying the entry. `null` for entries from an initial disk. */
  readonly client: NodeId | null
  readonly session: string
  readonly serial: number
  readonly op: string
  readonly key: string
  readonly value: Value
}

export function parseCasArgs(value: Value): readonly [expected: Value, next: Value] {
  const [expected = null, next = null] = Array.isArray(value) ? (value as readonly Value[]) : []
  return [expected, next]
}

/** The latest response to a client session, cached to answer retries (thesis §6.3). */
export interface CachedSessionResponse {
  readonly serial: number
  /** `failed` means that the command definitely had no effect. */
  readonly outcome: 'ok' | 'failed'
  readonly value?: Value
}

/** The replicated state machine. Determined by the log alone, including the client sessions. */
export interface KeyValueStore {
  readonly registers: Readonly<Record<string, Value>>
  readonly lists: Readonly<Record<string, ChunkedList<Value>>>
  readonly sessions: Readonly<Record<string, CachedSessionResponse>>
  /** The indexes of entries that changed nothing: duplicates, failed `cas` commands and unknown operations. */
  readonly noEffectIndexes: readonly number[]
}

export const EMPTY_KEY_VALUE_STORE: KeyValueStore = { registers: {}, lists: {}, sessions: {}, noEffectIndexes: [] }

/** Returns a key's value: its list if it has one, otherwise its register, otherwise `null`. */
export function readStateMachineKey(store: KeyValueStore, key: string): Value {
  const list = store.lists[key]
  return list ? chunkedListSlice(list) : (store.registers[key] ?? null)
}

interface CommandApplyResult {
  readonly store: KeyValueStore
  /** The response for the client, or `null` if the client has since started a later operation. */
  readonly response: CachedSessionResponse | null
  readonly isDuplicate: boolean
}

/**
 * Applies the command at `index`. With `deduplicate`, a repeated command gets its cached response, and a command older
 * than the session's latest one has no effect.
 */
export function applyCommand(
  store: KeyValueStore,
  index: number,
  command: Command,
  deduplicate: boolean,
): CommandApplyResult {
  if (
    store === cache?.store &&
    index === cache.index &&
    command === cache.command &&
    deduplicate === cache.deduplicate
  ) {
    return cache.result
  }

  const result = applyUncached(store, index, command, deduplicate)
  cache = { store, index, command, deduplicate, result }
  return result
}

interface CachedCall {
  readonly store: KeyValueStore
  readonly index: number
  readonly command: Command
  readonly deduplicate: boolean
  readonly result: CommandApplyResult
}

/** The last call of `applyCommand`. Servers apply the same entry in turn, so they can share its result. */
let cache: CachedCall | undefined

function applyUncached(
  store: KeyValueStore,
  index: number,
  command: Command,
  deduplicate: boolean,
): CommandApplyResult {
  const { session, serial } = command
  const lastResponse = store.sessions[session]
  const isDuplicate = serial === lastResponse?.serial

  const wasApplied = lastResponse !== undefined && serial <= lastResponse.serial
  if (deduplicate && wasApplied) {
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
  readonly response: CachedSessionResponse
  readonly changed?: Partial<KeyValueStore>
}

function execute(store: KeyValueStore, index: number, { serial, op, key, value }: Command): Execution {
  const { registers, lists, noEffectIndexes } = store
  const ok: CachedSessionResponse = { serial, outcome: 'ok' }

  switch (op) {
    case 'write':
      return { changed: { registers: put(registers, key, value) }, response: ok }
    case 'append': {
      const list = chunkedListPush(lists[key] ?? emptyChunkedList<Value>(), value)
      return { changed: { lists: put(lists, key, list) }, response: ok }
    }
    case 'cas': {
      const [expected, next] = parseCasArgs(value)
      const current = registers[key] ?? null
      if (current === expected) return { changed: { registers: put(registers, key, next) }, response: ok }
      return { changed: { noEffectIndexes: [...noEffectIndexes, index] }, response: { ...ok, value: false } }
    }
    case 'read':
      return { response: { ...ok, value: readStateMachineKey(store, key) } }
    default:
      return { changed: { noEffectIndexes: [...noEffectIndexes, index] }, response: { ...ok, outcome: 'failed' } }
  }
}
