import { microsToMs, type Micros, type Value } from '#kit'

/** The version of a value: a number, with the writer's id (`by`) to break ties (Lynch & Shvartsman 1997). */
export interface VersionTag {
  readonly number: number
  readonly by: string
}

/** Marks the writer of a timestamp, so that it never equals a counter from before a change of the settings. */
const CLOCK_SUFFIX = '#clock'

export const createTimestamp = (time: Micros, writer: string): VersionTag => ({
  number: time,
  by: writer + CLOCK_SUFFIX,
})

export const isTimestamp = ({ by }: VersionTag): boolean => by.endsWith(CLOCK_SUFFIX)

/** Returns the id of the node that issued a version. */
export const getIssuer = ({ by }: VersionTag): string => by.split('#')[0] ?? by

/** A replica's copy of a key. */
export interface VersionedValue {
  readonly version: VersionTag
  readonly value: Value
  /** The id of the operation that wrote the value. */
  readonly op: string
  /** For a list: the id of the operation that added each entry. */
  readonly addedBy?: readonly string[]
}

type ListEntry = readonly [by: string, value: Value]

const getListEntries = ({ value, addedBy = [] }: VersionedValue): readonly ListEntry[] =>
  addedBy.map((by, i) => [by, (value as readonly Value[])[i] ?? null])

/** Sorts list entries by operation id, so that the order does not depend on arrival order. */
const sortByOpId = (entries: Iterable<ListEntry>): readonly ListEntry[] =>
  [...entries].toSorted(([a], [b]) => (a < b ? -1 : 1))

const toListValue = (entries: readonly ListEntry[]): Required<Pick<VersionedValue, 'value' | 'addedBy'>> => ({
  value: entries.map(([, value]) => value),
  addedBy: entries.map(([by]) => by),
})

/**
 * Returns the list with one more entry. A previous non-list value becomes the first entry. In `join` mode the list is
 * always sorted, so that replicas that copy it agree with replicas that merge it.
 */
export function appendToList(
  before: VersionedValue | null,
  { op, value }: Pick<VersionedValue, 'op' | 'value'>,
  lists: 'replace' | 'join',
): Required<Pick<VersionedValue, 'value' | 'addedBy'>> {
  const entries = before ? getListEntries(before.addedBy ? before : asList(before)) : []
  const all = [...entries, [op, value] as const]
  return toListValue(lists === 'join' ? sortByOpId(all) : all)
}

const asList = (stored: VersionedValue): VersionedValue => ({ ...stored, value: [stored.value], addedBy: [stored.op] })

/** Returns the union of two lists, with the newer version. If either is not a list, returns the newer copy. */
export function mergeLists(a: VersionedValue, b: VersionedValue): VersionedValue {
  if (!a.addedBy || !b.addedBy) return isNewer(a.version, b.version) ? a : b
  const all = new Map([...getListEntries(a), ...getListEntries(b)])
  return { ...(isNewer(a.version, b.version) ? a : b), ...toListValue(sortByOpId(all)) }
}

export function isNewer(version: VersionTag, other: VersionTag | undefined): boolean {
  if (other === undefined) return true
  return version.number === other.number ? version.by > other.by : version.number > other.number
}

export const isSameVersion = (version: VersionTag | undefined, other: VersionTag | undefined): boolean =>
  version?.number === other?.number && version?.by === other?.by

export const mergeAllLists = (copies: readonly (VersionedValue | null)[]): VersionedValue | null =>
  copies.reduce((all, copy) => (all && copy ? mergeLists(all, copy) : (all ?? copy)), null)

export function findNewest(copies: readonly (VersionedValue | null)[]): VersionedValue | null {
  let newest: VersionedValue | null = null
  for (const copy of copies) if (copy && isNewer(copy.version, newest?.version)) newest = copy
  return newest
}

/** A longer list is shown as a count. */
const MAX_LIST_CHARS = 8

export function formatValue(value: Value | undefined): string {
  if (value === undefined || value === null) return 'nothing'
  if (!Array.isArray(value)) return String(value)

  const items = value.length <= MAX_LIST_CHARS ? value.join(',') : undefined
  if (items !== undefined && items.length <= MAX_LIST_CHARS) return `[${items}]`
  return value.length === 1 ? '1 entry' : `${value.length} entries`
}

/** Formats a counter as `3`, and a timestamp as `5.012 s`. */
export const formatVersionNumber = (version: VersionTag): string =>
  isTimestamp(version) ? `${(microsToMs(version.number) / 1000).toFixed(3)} s` : String(version.number)

/** Formats a version as its number and its writer, without the writer's boot time: `(3, c1)`. */
export const formatVersion = (version: VersionTag): string => `(${formatVersionNumber(version)}, ${getIssuer(version)})`

export const formatCopy = (copy: VersionedValue | null | undefined): string =>
  copy ? `${formatValue(copy.value)} at version ${formatVersion(copy.version)}` : 'nothing'
