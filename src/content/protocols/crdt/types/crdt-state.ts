import type { ReplicaEntry, Micros, Value } from '../../../../core/engine/protocol.ts'
import { pnCounterValue, countPnCounterEntries, joinPnCounters, listPnCounterOps } from './pn-counter.ts'
import type { PnCounter, CrdtCounterMergeMode } from './pn-counter.ts'
import { mergeRecordsWith } from './merge-records-with.ts'
import { pruneOrSetTombstones, getOrSetElements, joinOrSets, type OrSet } from './or-set.ts'
import { joinLwwRegisters, type LwwRegister } from './lww-register.ts'

/** All CRDTs of a replica, by key. Also the payload of a gossip message, as a full state or a delta. */
export interface CrdtState {
  readonly counters: Readonly<Record<string, PnCounter>>
  readonly sets: Readonly<Record<string, OrSet>>
  readonly registers: Readonly<Record<string, LwwRegister>>
  /** Multi-value registers, stored as OR-Sets: concurrent values are live, and overwritten values are tombstones. */
  readonly siblings: Readonly<Record<string, OrSet>>
}

export const emptyCrdtState: CrdtState = { counters: {}, sets: {}, registers: {}, siblings: {} }

/** Merges two states (their least upper bound, Shapiro et al. 2011, §2.3). Returns `local` if nothing changed. */
export function joinCrdtStates(local: CrdtState, remote: CrdtState, mode: CrdtCounterMergeMode): CrdtState {
  const joinCounter = (a: PnCounter, b: PnCounter): PnCounter => joinPnCounters(a, b, mode)
  const counters = mergeRecordsWith(local.counters, remote.counters, joinCounter)
  const sets = mergeRecordsWith(local.sets, remote.sets, joinOrSets)
  const registers = mergeRecordsWith(local.registers, remote.registers, joinLwwRegisters)
  const siblings = mergeRecordsWith(local.siblings, remote.siblings, joinOrSets)
  const isUnchanged =
    counters === local.counters && sets === local.sets && registers === local.registers && siblings === local.siblings
  return isUnchanged ? local : { counters, sets, registers, siblings }
}

/** Drops tombstones older than `cutoff`. Returns `state` itself if there are none. */
export function pruneCrdtTombstones(state: CrdtState, cutoff: Micros): CrdtState {
  const [sets, siblings] = [pruneSets(state.sets, cutoff), pruneSets(state.siblings, cutoff)]
  return sets === state.sets && siblings === state.siblings ? state : { ...state, sets, siblings }
}

function pruneSets(sets: CrdtState['sets'], cutoff: Micros): CrdtState['sets'] {
  const pruned = Object.entries(sets).map(([key, set]) => [key, pruneOrSetTombstones(set, cutoff)] as const)
  return pruned.every(([key, set]) => set === sets[key]) ? sets : Object.fromEntries(pruned)
}

/** Returns the number of counter entries, adds, tombstones and registers. Used as the size of a gossip message. */
export function countCrdtStateEntries(state: CrdtState): number {
  const entries = Object.values(state.counters).reduce((sum, counter) => sum + countPnCounterEntries(counter), 0)
  const dots = getAllOrSets(state).reduce((sum, set) => sum + countDots(set), 0)
  return entries + dots + Object.keys(state.registers).length
}

/** Returns every OR-Set in the state, including those that back multi-value registers. */
export const getAllOrSets = ({ sets, siblings }: CrdtState): readonly OrSet[] => [
  ...Object.values(sets),
  ...Object.values(siblings),
]

const countDots = ({ adds, removed }: OrSet): number => Object.keys(adds).length + Object.keys(removed).length

export const countCrdtTombstones = (state: CrdtState): number =>
  getAllOrSets(state).reduce((sum, { removed }) => sum + Object.keys(removed).length, 0)

/** Lists the client operations reflected in a CRDT state, including additions that were later removed. */
export function toCrdtReplicaEntries({ counters, sets, registers, siblings }: CrdtState): readonly ReplicaEntry[] {
  const entries: ReplicaEntry[] = []
  const add = (key: string, value: Value, op: string): void => {
    entries.push({ key, value, op, state: 'committed' })
  }
  for (const [key, counter] of Object.entries(counters)) {
    for (const { op, by } of listPnCounterOps(counter)) add(key, by, op)
  }
  for (const [key, { adds, removed }] of [...Object.entries(sets), ...Object.entries(siblings)]) {
    // Deduplicate by operation id: a retried operation may have been added under two dots.
    const all = [...Object.values(adds), ...Object.values(removed)]
    const effects = new Map(all.map(({ op, element }) => [op, element]))
    for (const [op, element] of effects) add(key, element, op)
  }
  for (const [key, { value, op }] of Object.entries(registers)) add(key, value, op)
  return entries.toSorted((a, b) => compare(a.key, b.key) || compare(a.op ?? '', b.op ?? ''))
}

/** Returns the value of a multi-value register: `null`, a single value, or a list of concurrent values. */
export function readMultiValueRegister(set: OrSet): Value {
  const values = getOrSetElements(set)
  return values.length > 1 ? values : (values[0] ?? null)
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export const formatCrdtValue = (value: Value): string =>
  Array.isArray(value) ? `{${value.map(formatCrdtValue).join(', ')}}` : String(value)

/** Returns each key with the value that a client would read, sorted by key. */
export function readCrdtValues({ counters, sets, registers, siblings }: CrdtState): (readonly [string, Value])[] {
  return [
    ...Object.entries(counters).map(([key, counter]) => [key, pnCounterValue(counter)] as const),
    ...Object.entries(sets).map(([key, set]) => [key, getOrSetElements(set)] as const),
    ...Object.entries(registers).map(([key, { value }]) => [key, value] as const),
    ...Object.entries(siblings).map(([key, set]) => [key, readMultiValueRegister(set)] as const),
  ].toSorted(([a], [b]) => compare(a, b))
}
