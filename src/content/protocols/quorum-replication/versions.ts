import type { Value } from '../../../core/engine/protocol.ts'

/**
 * The age of a value: a number that grows, and the life of the coordinator that chose it, which decides between equal numbers (the
 * tags of Lynch & Shvartsman 1997).
 */
export interface Version {
  readonly number: number
  readonly by: string
}

/** What a replica holds under a key. */
export interface Stored {
  readonly version: Version
  readonly value: Value
  /** The id of the operation that wrote it. */
  readonly op: string
  /** Of a list: the ids of the operations that added its entries, one each. */
  readonly addedBy?: readonly string[]
}

type Entry = readonly [by: string, value: Value]

const entriesOf = ({ value, addedBy = [] }: Stored): readonly Entry[] =>
  addedBy.map((by, i) => [by, (value as readonly Value[])[i] ?? null])

/** One that does not depend on which came first. */
const inOrder = (entries: Iterable<Entry>): readonly Entry[] => [...entries].toSorted(([a], [b]) => (a < b ? -1 : 1))

const listOf = (entries: readonly Entry[]): Required<Pick<Stored, 'value' | 'addedBy'>> => ({
  value: entries.map(([, value]) => value),
  addedBy: entries.map(([by]) => by),
})

/**
 * The whole list, with one more entry. What was no list before becomes its first one. A list that is joined with others is kept in their
 * order from the first: whoever takes it whole holds what those do who have joined it with their own.
 */
export function withEntry(
  before: Stored | null,
  { op, value }: Pick<Stored, 'op' | 'value'>,
  lists: 'replace' | 'join',
): Required<Pick<Stored, 'value' | 'addedBy'>> {
  const entries = before ? entriesOf(before.addedBy ? before : listed(before)) : []
  const all = [...entries, [op, value] as const]
  return listOf(lists === 'join' ? inOrder(all) : all)
}

const listed = (stored: Stored): Stored => ({ ...stored, value: [stored.value], addedBy: [stored.op] })

/** All that is in either list; the version of the newer. */
export function joined(one: Stored, other: Stored): Stored {
  if (!one.addedBy || !other.addedBy) return isNewer(one.version, other.version) ? one : other
  const all = new Map([...entriesOf(one), ...entriesOf(other)])
  return { ...(isNewer(one.version, other.version) ? one : other), ...listOf(inOrder(all)) }
}

/** Whatever there is, is newer than nothing. */
export function isNewer(version: Version, other: Version | undefined): boolean {
  if (other === undefined) return true
  return version.number === other.number ? version.by > other.by : version.number > other.number
}

export const isSame = (version: Version | undefined, other: Version | undefined): boolean =>
  version?.number === other?.number && version?.by === other?.by

export const joinedAll = (copies: readonly (Stored | null)[]): Stored | null =>
  copies.reduce((all, copy) => (all && copy ? joined(all, copy) : (all ?? copy)), null)

/** Null of nothing but nulls. */
export function newestOf(copies: readonly (Stored | null)[]): Stored | null {
  let newest: Stored | null = null
  for (const copy of copies) if (copy && isNewer(copy.version, newest?.version)) newest = copy
  return newest
}

export function text(value: Value | undefined): string {
  if (value === undefined || value === null) return 'nothing'
  if (!Array.isArray(value)) return String(value)
  return value.length === 1 ? '1 entry' : `${value.length} entries`
}
