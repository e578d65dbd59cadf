import type { ReplicaEntry, MessageLabel, Message, View } from '../engine/protocol.ts'
import { isRecord } from '../engine/errors.ts'
import { createRow, type Visual, type Item } from '../engine/visuals.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { labelClientMessage, type ClientMessage } from '../protocol-kit/client-messages.ts'
import type { Declared } from './guest-output.ts'
import { fieldOf, placeOf, textOf, valueOf, type Server } from './definitions.ts'
import { legible } from './error-messages.ts'

/** What is shown of a server whose fields nobody knows beforehand. */

/** Characters of one thing, rows of one server, and the last things of one row: the stage has room for no more. */
const [LONGEST, ROWS, THINGS] = [60, 12, 200]

const short = (data: unknown): string => legible(textOf(data), LONGEST)

export function viewOf(server: Server): View {
  if (server.died) return { kind: 'other', label: `died, line ${server.died.line}`, isBadgeError: true }
  const place = placeOf(server)
  const term = fieldOf(server, 'term')
  const role = legible(textOf(server.state?.['role']), 20).toUpperCase()
  return {
    kind: place === 'running' || place === 'died' ? 'other' : place,
    label: place === 'running' || term === undefined ? role : `${role} T${legible(textOf(term), 12)}`,
    ...(typeof term === 'number' && { epoch: term }),
  }
}

export function labelOf(message: Message): MessageLabel {
  if (!['request', 'response', 'redirect'].includes(message.type)) return { text: message.type, routine: false }
  const label = labelClientMessage(message as ClientMessage)
  return { ...label, text: short(label.text) }
}

interface Kept {
  readonly id: string
  readonly op?: unknown
  readonly key?: unknown
  readonly value?: unknown
}

/** The id of a request is its client and the time, such as `c1@250`. An id that the program made up is not one. */
const isKept = (each: unknown): each is Kept =>
  isRecord(each) && typeof each['id'] === 'string' && /^[^@]+@[\d.]+$/.test(each['id'])

const nestedRequestsIn = memoizeWeak((entry: object): readonly Kept[] => {
  const nested = inOrder(entry).flatMap(requestsIn)
  // A wrapper can have an id and an op too, but it has no key or value.
  if (isKept(entry) && entry.op !== undefined && (entry.key ?? entry.value) !== undefined) {
    // The entry comes first, unless its batch lists it too. Then it replaces that copy in the map below.
    if (nested.some(({ id, op }) => id === entry.id && op !== undefined)) nested.push(entry)
    else nested.unshift(entry)
  }
  // An id next to a whole request, as in `replyTo: { id }`, is not another copy.
  const whole = nested.filter(({ op }) => op !== undefined)
  const byId = new Map((whole.length > 0 ? whole : nested).map((each) => [each.id, each]))
  return byId.size === 0 && isKept(entry) ? [entry] : [...byId.values()]
})

/** The requests in an entry: the entry itself and those at any depth inside it, as in `{ term, command }` or a batch. */
export const requestsIn = (entry: unknown): readonly Kept[] =>
  typeof entry === 'object' && entry !== null ? nestedRequestsIn(entry) : []

/** The order in which names came into an object says nothing. */
function inOrder(held: unknown): readonly unknown[] {
  if (!isRecord(held)) return Array.isArray(held) ? held : []
  // Keys that are log indexes sort as numbers.
  const indexOf = (name: string) => (/^\d+$/.test(name) ? Number(name) : Number.MAX_VALUE)
  return Object.keys(held)
    .sort()
    .sort((a, b) => indexOf(a) - indexOf(b))
    .map((name) => held[name])
}

/** How many of the first cannot change any more. */
function sureOf(server: Server, { sure }: Declared): number {
  const count = sure === undefined ? 0 : fieldOf(server, sure)
  return typeof count === 'number' ? count : 0
}

const NONE: readonly ReplicaEntry[] = []

/** Reads may lie among what it keeps, and are no copies. A log that grows keeps its entries as the objects they are. */
const copyOf = memoizeWeak((kept: Kept): Readonly<Record<'stored' | 'committed', ReplicaEntry>> | undefined => {
  const key = legible(textOf(kept.key))
  if (kept.op === 'read' || key in {}) return undefined
  const [value, op] = [valueOf(kept.value), kept.id]
  return { stored: { key, value, op, state: 'stored' }, committed: { key, value, op, state: 'committed' } }
})

function copiesOf(field: unknown, sure: number): readonly ReplicaEntry[] {
  const copies: ReplicaEntry[] = []
  inOrder(field).forEach((each, place) => {
    for (const request of requestsIn(each)) {
      const copy = copyOf(request)
      if (copy) copies.push(place < sure ? copy.committed : copy.stored)
    }
  })
  return copies
}

/** The checks ask after each event, and most events change no copy. */
const lastCopies = new WeakMap<object, { readonly sure: number; readonly copies: readonly ReplicaEntry[] }>()

/** `holds('log', 'done')`: requests that it keeps as they came, in a list or by their keys. A piece for each such field. */
export const copiesIn = (server: Server, held: readonly Declared[]): readonly (readonly ReplicaEntry[])[] =>
  held.map((declared) => {
    const field = fieldOf(server, declared.name)
    if (typeof field !== 'object' || field === null) return NONE
    const sure = sureOf(server, declared)
    const last = lastCopies.get(field)
    if (last?.sure === sure) return last.copies
    const copies = copiesOf(field, sure)
    lastCopies.set(field, { sure, copies })
    return copies
  })

/** A request is told by what it says, however it is filed. */
function requestText({ op, key, value }: Kept): string {
  if (value === undefined) return short(op)
  return key === undefined ? short(value) : short(`${textOf(key)} = ${textOf(value)}`)
}

const named = (name: string, data: unknown): Item => ({
  at: short(name),
  text: short(data),
})

/** `sure` is left out where the program does not say which are. `isHeld`: the field is named in `holds()`. */
function thingsIn(field: object, sure: number | undefined, isHeld: boolean): readonly Item[] {
  const entries: readonly [string, unknown][] = Object.entries(field)
  const first = Math.max(0, entries.length - THINGS)
  return entries.slice(first).map(([name, each], i) => {
    const at = first + i
    const state = sure !== undefined && { state: Number(name) < sure ? ('sure' as const) : ('open' as const) }
    const [request, another] = requestsIn(each)
    const isRequest = request && !another && (isHeld || request === each)
    if (isRequest) return { at, text: requestText(request), op: request.id, ...state }
    return { ...(Array.isArray(field) ? { at, text: short(each) } : named(name, each)), ...state }
  })
}

/** The fields of `disk` and `state`: lists and objects as rows, the rest in one. */
export function marksOf(server: Server, held: readonly Declared[]): readonly Visual[] {
  const all = Object.entries({ ...server.disk, ...server.state, ...server.disk }).filter(([name]) => name !== 'role')
  const isRow = ([, field]: readonly [string, unknown]): boolean => typeof field === 'object' && field !== null
  const rows = all
    .filter(isRow)
    .slice(0, ROWS)
    .map(([name, field]) => {
      const declared = held.find((each) => each.name === name)
      const sure = declared?.sure === undefined ? undefined : sureOf(server, declared)
      return createRow(short(name), short(name), thingsIn(field as object, sure, declared !== undefined))
    })
  const rest = all.filter((each) => !isRow(each)).slice(0, THINGS)
  return [
    ...rows,
    createRow(
      'the rest',
      'Variables',
      rest.map(([name, field]) => named(name, field)),
    ),
  ]
}
