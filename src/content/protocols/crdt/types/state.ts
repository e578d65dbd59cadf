import type { ReplicaEntry, Micros, Value } from '../../../../core/engine/protocol.ts'
import { countOf, entriesOf, joinCounters, stepsOf } from './counter.ts'
import type { Counter, TallyJoin } from './counter.ts'
import { joinRecords } from './join.ts'
import { collect, elementsOf, joinSets } from './set.ts'
import type { OrSet } from './set.ts'
import { joinRegisters } from './register.ts'
import type { Register } from './register.ts'

/** All that a replica knows, by key; and all that a message brings of it. */
export interface State {
  readonly counters: Readonly<Record<string, Counter>>
  readonly sets: Readonly<Record<string, OrSet>>
  readonly registers: Readonly<Record<string, Register>>
  /** Registers that keep concurrent writes side by side: of each the values that nobody has replaced, and those that somebody has. */
  readonly siblings: Readonly<Record<string, OrSet>>
}

export const nothing: State = { counters: {}, sets: {}, registers: {}, siblings: {} }

/** Least upper bound: whatever the order, however often (Shapiro et al. 2011, §2.3). Gives `own` itself where nothing is new. */
export function join(own: State, other: State, tallies: TallyJoin): State {
  const joinTallies = (a: Counter, b: Counter): Counter => joinCounters(a, b, tallies)
  const counters = joinRecords(own.counters, other.counters, joinTallies)
  const sets = joinRecords(own.sets, other.sets, joinSets)
  const registers = joinRecords(own.registers, other.registers, joinRegisters)
  const siblings = joinRecords(own.siblings, other.siblings, joinSets)
  const isKnown =
    counters === own.counters && sets === own.sets && registers === own.registers && siblings === own.siblings
  return isKnown ? own : { counters, sets, registers, siblings }
}

/** Without the tombstones of before `since`. */
export function collected(state: State, since: Micros): State {
  const [sets, siblings] = [collectAll(state.sets, since), collectAll(state.siblings, since)]
  return sets === state.sets && siblings === state.siblings ? state : { ...state, sets, siblings }
}

function collectAll(sets: State['sets'], since: Micros): State['sets'] {
  const left = Object.entries(sets).map(([key, set]) => [key, collect(set, since)] as const)
  return left.every(([key, set]) => set === sets[key]) ? sets : Object.fromEntries(left)
}

/** How many entries it takes: tallies, adds, tombstones, registers. What travels is as long as that. */
export function sizeOf(state: State): number {
  const tallies = Object.values(state.counters).reduce((sum, counter) => sum + entriesOf(counter), 0)
  const dots = allSets(state).reduce((sum, set) => sum + dotsOf(set), 0)
  return tallies + dots + Object.keys(state.registers).length
}

/** What is kept as a set is: the sets, and the registers of several values. */
export const allSets = ({ sets, siblings }: State): readonly OrSet[] => [
  ...Object.values(sets),
  ...Object.values(siblings),
]

const dotsOf = ({ adds, removed }: OrSet): number => Object.keys(adds).length + Object.keys(removed).length

export const tombstonesOf = (state: State): number =>
  allSets(state).reduce((sum, { removed }) => sum + Object.keys(removed).length, 0)

/**
 * Which operations' effects it holds. An add that was removed is among them, by its tombstone: it is not missing, it has been dealt
 * with.
 */
export function effectsOf({ counters, sets, registers, siblings }: State): readonly ReplicaEntry[] {
  const copies: ReplicaEntry[] = []
  const hold = (key: string, value: Value, op: string): void => {
    copies.push({ key, value, op, state: 'committed' })
  }
  for (const [key, counter] of Object.entries(counters)) {
    for (const { op, by } of stepsOf(counter)) hold(key, by, op)
  }
  for (const [key, { adds, removed }] of [...Object.entries(sets), ...Object.entries(siblings)]) {
    // Once each: what two adds by one operation put in is in once.
    const all = [...Object.values(adds), ...Object.values(removed)]
    const effects = new Map(all.map(({ op, element }) => [op, element]))
    for (const [op, element] of effects) hold(key, element, op)
  }
  for (const [key, { value, op }] of Object.entries(registers)) hold(key, value, op)
  return copies.toSorted((a, b) => order(a.key, b.key) || order(a.op ?? '', b.op ?? ''))
}

/** What a register of several values answers: one by itself, more as a list. */
export function shownAs(set: OrSet): Value {
  const values = elementsOf(set)
  return values.length > 1 ? values : (values[0] ?? null)
}

const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export const textOf = (value: Value): string =>
  Array.isArray(value) ? `{${value.map(textOf).join(', ')}}` : String(value)

/** What people see of it, in an order that is the same for all. */
export function shownOf({ counters, sets, registers, siblings }: State): readonly (readonly [string, Value])[] {
  const shown: (readonly [string, Value])[] = [
    ...Object.entries(counters).map(([key, counter]) => [key, countOf(counter)] as const),
    ...Object.entries(sets).map(([key, set]) => [key, elementsOf(set)] as const),
    ...Object.entries(registers).map(([key, { value }]) => [key, value] as const),
    ...Object.entries(siblings).map(([key, set]) => [key, shownAs(set)] as const),
  ]
  return shown.toSorted(([a], [b]) => order(a, b))
}
