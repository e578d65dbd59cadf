import type { Micros, Value } from '../../../../core/engine/protocol.ts'
import { mergeRecordsWith } from './merge-records-with.ts'

/**
 * An observed-remove set (OR-Set; Shapiro et al. 2011, Specification 15). Each add has a unique tag, its dot. A removal
 * deletes only the dots that it has observed, so a concurrent add wins.
 */
export interface OrSet {
  readonly adds: Readonly<Record<string, AddedElement>>
  /** The removed elements (tombstones), keyed by the unique tag that each got when it was added. */
  readonly removed: Readonly<Record<string, Tombstone>>
}
interface AddedElement {
  readonly element: Value
  readonly op: string
}
interface Tombstone extends AddedElement {
  /** The time of the removal, on the removing replica's clock. */
  readonly at: Micros
}

export const emptyOrSet: OrSet = { adds: {}, removed: {} }

export function joinOrSets(local: OrSet, remote: OrSet): OrSet {
  const removed = mergeRecordsWith(local.removed, remote.removed, laterRemoval)
  const adds = mergeRecordsWith(local.adds, remote.adds, (existing) => existing)
  if (removed === local.removed && adds === local.adds) return local
  const live = omitDots(adds, removed)
  const isUnchanged = removed === local.removed && Object.keys(live).length === Object.keys(local.adds).length
  return isUnchanged ? local : { adds: live, removed }
}

const laterRemoval = (a: Tombstone, b: Tombstone): Tombstone => (b.at > a.at ? b : a)

const omitDots = (adds: OrSet['adds'], removed: Readonly<Record<string, unknown>>): OrSet['adds'] =>
  Object.fromEntries(Object.entries(adds).filter(([dot]) => removed[dot] === undefined))

export const orSetAddDelta = (dot: string, element: Value, op: string): OrSet => ({
  adds: { [dot]: { element, op } },
  removed: {},
})

/** Returns the change that removes the matching elements: a tombstone for each addition seen so far. */
export function orSetRemoveDelta(set: OrSet, matches: (element: Value) => boolean, at: Micros): OrSet {
  const matched = Object.entries(set.adds).filter(([, { element }]) => matches(element))
  return { adds: {}, removed: Object.fromEntries(matched.map(([dot, added]) => [dot, { ...added, at }])) }
}

export const orSetRemoveWithoutTombstones = (set: OrSet, removal: OrSet): OrSet => ({
  ...set,
  adds: omitDots(set.adds, removal.removed),
})

/** Drops tombstones older than `cutoff`. Returns `set` itself if there are none. */
export function pruneOrSetTombstones(set: OrSet, cutoff: Micros): OrSet {
  const remaining = Object.entries(set.removed).filter(([, { at }]) => at >= cutoff)
  return remaining.length === Object.keys(set.removed).length ? set : { ...set, removed: Object.fromEntries(remaining) }
}

export const isSameOrSetElement = (a: Value, b: Value): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Returns the distinct elements, sorted so that all replicas list them in the same order. */
export function getOrSetElements({ adds }: OrSet): readonly Value[] {
  const byJson = new Map(Object.values(adds).map(({ element }) => [JSON.stringify(element), element]))
  return [...byJson].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, element]) => element)
}
