import type { ReplicaEntry, MessageLabel, Message, View } from '../engine/protocol.ts'
import { isRecord } from '../engine/errors.ts'
import { createRow, type Visual, type Item } from '../engine/visuals.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { labelClientMessage, type ClientMessage } from '../protocol-kit/client-messages.ts'
import type { ProgramDeclaration } from './guest-output.ts'
import {
  getProgramField,
  getProgramState,
  stringifyProgramData,
  toClientValue,
  type ProgramServer,
} from './definitions.ts'
import { toDisplayLine } from './error-messages.ts'

/** Generic views of a program's servers, whose fields are not known in advance. */

/** Limits that fit the stage: characters per item, rows per server, and latest items per row. */
const [MAX_CHARS, MAX_ROWS, MAX_ITEMS] = [60, 12, 200]

const formatShort = (data: unknown): string => toDisplayLine(stringifyProgramData(data), MAX_CHARS)

export function getProgramView(server: ProgramServer): View {
  if (server.died) return { kind: 'other', label: `died, line ${server.died.line}`, isBadgeError: true }
  const state = getProgramState(server)
  const term = getProgramField(server, 'term')
  const role = toDisplayLine(stringifyProgramData(server.state?.['role']), 20).toUpperCase()
  return {
    kind: state === 'running' || state === 'died' ? 'other' : state,
    label:
      state === 'running' || term === undefined ? role : `${role} T${toDisplayLine(stringifyProgramData(term), 12)}`,
    ...(typeof term === 'number' && { epoch: term }),
  }
}

export function labelProgramMessage(message: Message): MessageLabel {
  if (!['request', 'response', 'redirect'].includes(message.type)) return { text: message.type, routine: false }
  const label = labelClientMessage(message as ClientMessage)
  return { ...label, text: formatShort(label.text) }
}

interface StoredRequest {
  readonly id: string
  readonly op?: unknown
  readonly key?: unknown
  readonly value?: unknown
}

/** Whether a value has a request id, which is a client and a time such as `c1@250`. */
const isStoredRequest = (value: unknown): value is StoredRequest =>
  isRecord(value) && typeof value['id'] === 'string' && /^[^@]+@[\d.]+$/.test(value['id'])

const findNestedRequests = memoizeWeak((entry: object): readonly StoredRequest[] => {
  const nested = getOrderedValues(entry).flatMap(findStoredRequests)
  // A wrapper can have an id and an op too, but it has no key or value.
  if (isStoredRequest(entry) && entry.op !== undefined && (entry.key ?? entry.value) !== undefined) {
    // Put the entry before its nested requests. If they include a copy of it, put it last to replace that copy.
    if (nested.some(({ id, op }) => id === entry.id && op !== undefined)) nested.push(entry)
    else nested.unshift(entry)
  }
  // An id next to a whole request, as in `replyTo: { id }`, does not count as another copy of it.
  const whole = nested.filter(({ op }) => op !== undefined)
  const byId = new Map((whole.length > 0 ? whole : nested).map((request) => [request.id, request]))
  return byId.size === 0 && isStoredRequest(entry) ? [entry] : [...byId.values()]
})

/** Returns the requests in a log entry, including nested ones, as in `{ term, command }` or a batch. */
export const findStoredRequests = (entry: unknown): readonly StoredRequest[] =>
  typeof entry === 'object' && entry !== null ? findNestedRequests(entry) : []

/** Returns an array's items, or an object's values sorted by key so that insertion order does not matter. */
function getOrderedValues(collection: unknown): readonly unknown[] {
  if (!isRecord(collection)) return Array.isArray(collection) ? collection : []
  // Keys that are log indexes sort as numbers.
  const indexOf = (name: string) => (/^\d+$/.test(name) ? Number(name) : Number.MAX_VALUE)
  return Object.keys(collection)
    .sort()
    .sort((a, b) => indexOf(a) - indexOf(b))
    .map((name) => collection[name])
}

function getCommitCount(server: ProgramServer, { sure }: ProgramDeclaration): number {
  const count = sure === undefined ? 0 : getProgramField(server, sure)
  return typeof count === 'number' ? count : 0
}

const NONE: readonly ReplicaEntry[] = []

/** Returns a write's stored and committed replica entries. Memoized so that the entries keep their identity. */
const toReplicaEntry = memoizeWeak(
  (request: StoredRequest): Readonly<Record<'stored' | 'committed', ReplicaEntry>> | undefined => {
    const key = toDisplayLine(stringifyProgramData(request.key))
    if (request.op === 'read' || key in {}) return undefined
    const [value, op] = [toClientValue(request.value), request.id]
    return { stored: { key, value, op, state: 'stored' }, committed: { key, value, op, state: 'committed' } }
  },
)

function collectCopies(field: unknown, commitCount: number): readonly ReplicaEntry[] {
  const copies: ReplicaEntry[] = []
  getOrderedValues(field).forEach((entry, index) => {
    for (const request of findStoredRequests(entry)) {
      const copy = toReplicaEntry(request)
      if (copy) copies.push(index < commitCount ? copy.committed : copy.stored)
    }
  })
  return copies
}

/** Cached because checkers request the copies after every event, and most events do not change them. */
const copiesCache = new WeakMap<object, { readonly commitCount: number; readonly copies: readonly ReplicaEntry[] }>()

/** Returns the replica entries of each `holds()` field, which is a list or map of requests. */
export const getProgramCopies = (
  server: ProgramServer,
  holds: readonly ProgramDeclaration[],
): readonly (readonly ReplicaEntry[])[] =>
  holds.map((declared) => {
    const field = getProgramField(server, declared.name)
    if (typeof field !== 'object' || field === null) return NONE
    const commitCount = getCommitCount(server, declared)
    const cached = copiesCache.get(field)
    if (cached?.commitCount === commitCount) return cached.copies
    const copies = collectCopies(field, commitCount)
    copiesCache.set(field, { commitCount, copies })
    return copies
  })

function formatRequest({ op, key, value }: StoredRequest): string {
  if (value === undefined) return formatShort(op)
  return key === undefined
    ? formatShort(value)
    : formatShort(`${stringifyProgramData(key)} = ${stringifyProgramData(value)}`)
}

const namedItem = (name: string, data: unknown): Item => ({
  at: formatShort(name),
  text: formatShort(data),
})

function buildItems(field: object, commitCount: number | undefined, isDeclared: boolean): readonly Item[] {
  const entries: readonly [string, unknown][] = Object.entries(field)
  const first = Math.max(0, entries.length - MAX_ITEMS)
  return entries.slice(first).map(([name, entry], i) => {
    const at = first + i
    const state = commitCount !== undefined && {
      state: Number(name) < commitCount ? ('sure' as const) : ('open' as const),
    }
    const [request, another] = findStoredRequests(entry)
    const isRequest = request && !another && (isDeclared || request === entry)
    if (isRequest) return { at, text: formatRequest(request), op: request.id, ...state }
    return { ...(Array.isArray(field) ? { at, text: formatShort(entry) } : namedItem(name, entry)), ...state }
  })
}

/** Draws the fields of `disk` and `state`: one row per list or object, and one row for all other values. */
export function getProgramVisuals(server: ProgramServer, holds: readonly ProgramDeclaration[]): readonly Visual[] {
  const fields = Object.entries({ ...server.disk, ...server.state, ...server.disk }).filter(([name]) => name !== 'role')
  const isRow = ([, field]: readonly [string, unknown]): boolean => typeof field === 'object' && field !== null
  const rows = fields
    .filter(isRow)
    .slice(0, MAX_ROWS)
    .map(([name, field]) => {
      const declared = holds.find((declaration) => declaration.name === name)
      const commitCount = declared?.sure === undefined ? undefined : getCommitCount(server, declared)
      return createRow(
        formatShort(name),
        formatShort(name),
        buildItems(field as object, commitCount, declared !== undefined),
      )
    })
  const rest = fields.filter((entry) => !isRow(entry)).slice(0, MAX_ITEMS)
  return [
    ...rows,
    createRow(
      'the rest',
      'Variables',
      rest.map(([name, field]) => namedItem(name, field)),
    ),
  ]
}
