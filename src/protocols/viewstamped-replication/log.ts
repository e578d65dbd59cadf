import { formatFlatValue, chunkedListAt, toChunkedList, type ChunkedList, type NodeId, type Value } from '#kit'

/** A client request in the log. Unlike a Raft entry, it does not record the view in which it was added. */
export interface Entry {
  /** The operation id. Retries reuse it. */
  readonly id: string
  /** The client that gets the REPLY. It is null in an entry of an initial log. */
  readonly client: NodeId | null
  /** The paper's client-id and request-number. */
  readonly session: string
  readonly serial: number
  readonly op: string
  readonly key: string
  readonly value: Value
}

/** A replica's log. Op-numbers start at 1, so the replica's op-number is the length of its log. */
export type Log = ChunkedList<Entry>

export const getEntry = (log: Log, opNumber: number): Entry | undefined => chunkedListAt(log, opNumber - 1)

/** Formats an entry as `x = 1` or `read x`. An entry of an initial log is shown by its name. */
export function formatEntry({ client, op, key, value }: Entry): string {
  if (client === null) return key
  return op === 'read' ? `read ${key}` : `${key} = ${formatFlatValue(value)}`
}

/**
 * Returns the first op-number up to `last` at which two logs have different requests, or `last + 1`. Searches backwards
 * and stops at the first entry object that both share, because it was appended to the same prefix.
 */
export function findFirstDifferentOpNumber(a: Log, b: Log, last: number): number {
  let first = last + 1
  for (let opNumber = last; opNumber > 0 && getEntry(a, opNumber) !== getEntry(b, opNumber); opNumber--) {
    if (getEntry(a, opNumber)?.id !== getEntry(b, opNumber)?.id) first = opNumber
  }
  return first
}

/** Parses a text such as `0: a b; 1: a c; 1:` into each replica's view and log. Returns undefined if it is malformed. */
export function parseInitialLogs(text: string): readonly { view: number; log: Log }[] | undefined {
  if (text.trim() === '') return []
  const replicas = text.split(';').map((part) => {
    const [, view, names = ''] = /^\s*(\d{1,6})\s*:([\s\w]*)$/.exec(part) ?? []
    const entries = (names.match(/\w+/g) ?? []).map((name): Entry => {
      const id = `initial-${name}`
      return { id, client: null, session: id, serial: 1, op: 'write', key: name, value: 1 }
    })
    return view === undefined ? undefined : { view: Number(view), log: toChunkedList(entries) }
  })
  return replicas.every((replica) => replica !== undefined) ? replicas : undefined
}
