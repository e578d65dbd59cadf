import { groupBy } from '#engine/lib/lists.ts'
import type { IsolationLevel } from './levels.ts'

/** Transaction anomalies: Adya's phenomena (PhD thesis 1999; ICDE 2000), named as in Elle (VLDB 2020). */

/**
 * Adya's types of dependency cycle between transactions, most severe first. Within an inner list (a "family"), each
 * type implies the later ones. The last family involves a predicate read that missed a write.
 */
export const cycleAnomalyFamilies = [
  ['G0', 'G1c'],
  ['G-single-item', 'G-nonadjacent-item', 'G2-item'],
  ['G-single', 'G-nonadjacent', 'G2'],
] as const
export type BaseCycleAnomalyType = (typeof cycleAnomalyFamilies)[number][number]

/** The extra edges that a cycle needs besides data dependencies: none, session order or real-time order. */
export type AnomalyNameSuffix = '' | '-process' | '-realtime'
export type CycleAnomalyType = `${BaseCycleAnomalyType}${AnomalyNameSuffix}`

export type AnomalyType =
  | CycleAnomalyType
  | 'G1a'
  | 'G1b'
  | 'internal'
  | 'future-read'
  | 'unwritten-read'
  | 'duplicate-elements'
  | 'incompatible-order'
  | 'cyclic-versions'
  | 'dirty-update'
  | 'lost-update'

export interface IsolationAnomaly {
  readonly type: AnomalyType
  /** The anomaly's textbook name, such as "write skew", if it has one. */
  readonly called?: string
  /** The ids of the transactions involved, in cycle order if there is a cycle. */
  readonly transactions: readonly string[]
  readonly key?: string
  /** The shortest dependency cycle: each transaction must precede the next, and the last the first. */
  readonly cycle?: readonly TxnDependency[]
  /** The type of the dependency cycle, if the cycle is reported as part of another anomaly. */
  readonly cycleType?: CycleAnomalyType
  /** The weakest isolation levels that this anomaly rules out, if they differ from the default for its type. */
  readonly levels?: readonly IsolationLevel[]
  readonly why: string
  /** The history position (a call's `end`) at which the anomaly first became detectable, if known. */
  readonly at?: number
}

/** A dependency between two transactions: `from` must precede `to` in any serial order. */
export interface TxnDependency {
  readonly from: string
  readonly to: string
  /** Write-write, write-read or read-write (anti-)dependency, session order, or real-time order. */
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime'
  readonly key?: string
  readonly why: string
}

/**
 * The weakest isolation levels that forbid each anomaly, most severe anomaly first.
 *
 * Sources: Adya for the PL levels; Cerone, Bernardi & Gotsman (CONCUR 2015) for read-atomic and update-atomic; Bailis
 * et al. (VLDB 2013) for lost update; Cerone & Gotsman (PODC 2016) for G-nonadjacent; Daudjee & Salem (ICDE 2004, VLDB
 * 2006) for strong sessions. As in Elle, an anomaly that Adya's model cannot express rules out even the weakest level.
 * A garbage read counts as a read of uncommitted data.
 */
export const levelsForbiddingAnomaly: Readonly<Record<AnomalyType, readonly IsolationLevel[]>> = {
  'duplicate-elements': ['read-uncommitted'],
  'cyclic-versions': ['read-uncommitted'],
  G0: ['read-uncommitted'],
  'unwritten-read': ['read-committed'],
  G1a: ['read-committed'],
  'dirty-update': ['read-committed'],
  G1b: ['read-committed'],
  'incompatible-order': ['read-committed'],
  G1c: ['read-committed'],
  'future-read': ['read-committed'],
  internal: ['read-atomic'],
  'lost-update': ['update-atomic', 'cursor-stability'],
  'G-single-item': ['consistent-view', 'repeatable-read'],
  'G-nonadjacent-item': ['snapshot-isolation', 'repeatable-read'],
  'G2-item': ['repeatable-read'],
  'G-single': ['consistent-view'],
  'G-nonadjacent': ['snapshot-isolation'],
  G2: ['serializable'],
  'G0-process': ['strong-session-read-uncommitted'],
  'G1c-process': ['strong-session-read-committed'],
  'G-single-item-process': ['strong-session-snapshot-isolation'],
  'G-nonadjacent-item-process': ['strong-session-snapshot-isolation'],
  'G2-item-process': ['strong-session-serializable'],
  'G-single-process': ['strong-session-snapshot-isolation'],
  'G-nonadjacent-process': ['strong-session-snapshot-isolation'],
  'G2-process': ['strong-session-serializable'],
  'G0-realtime': ['strong-read-uncommitted'],
  'G1c-realtime': ['strong-read-committed'],
  'G-single-item-realtime': ['strong-snapshot-isolation'],
  'G-nonadjacent-item-realtime': ['strong-snapshot-isolation'],
  'G2-item-realtime': ['strict-serializable'],
  'G-single-realtime': ['strong-snapshot-isolation'],
  'G-nonadjacent-realtime': ['strong-snapshot-isolation'],
  'G2-realtime': ['strict-serializable'],
}

/** Builds the optional `at` field of an anomaly: `{ at }`, or `{}` if `at` is infinite. */
export const optionalAnomalyTime = (at: number): { readonly at?: number } => (at < Infinity ? { at } : {})

export function sortBySeverity(anomalies: readonly IsolationAnomaly[]): readonly IsolationAnomaly[] {
  const ranks = new Map(Object.keys(levelsForbiddingAnomaly).map((type, rank) => [type, rank]))
  const rank = ({ type }: IsolationAnomaly): number => ranks.get(type) ?? 0
  const at = (anomaly: IsolationAnomaly): number => anomaly.at ?? Number.MAX_VALUE
  return anomalies.toSorted((a, b) => rank(a) - rank(b) || at(a) - at(b))
}

export const groupAnomaliesByType = (
  anomalies: readonly IsolationAnomaly[],
): readonly (readonly IsolationAnomaly[])[] => [
  ...groupBy(anomalies, ({ type, called = '' }) => `${type} ${called}`).values(),
]

/** Returns the isolation levels that the anomalies violate directly, without the stronger ones. */
export function getViolatedLevels(anomalies: readonly IsolationAnomaly[]): readonly IsolationLevel[] {
  return anomalies.flatMap(({ type, cycleType, levels = levelsForbiddingAnomaly[type] }) => [
    ...levels,
    ...(cycleType === undefined ? [] : levelsForbiddingAnomaly[cycleType]),
  ])
}
