import type { WorksheetSolution } from '../case-kind.ts'
import type { NamedVector, VectorsCase } from './notation.ts'

type VectorOrder = 'before' | 'after' | 'equal' | 'concurrent'

export type VectorsSolution = WorksheetSolution<
  {
    readonly vectors: Readonly<Record<string, readonly number[]>>
    readonly pairs: readonly (readonly [first: string, order: VectorOrder, second: string])[]
    readonly latest: readonly string[]
    readonly merged: readonly number[]
  },
  null
>

/** Returns the first position at which `a` is less than `b`, or -1. */
export const findLesserEntry = (a: NamedVector, b: NamedVector): number =>
  a.entries.findIndex((value, i) => value < (b.entries[i] ?? 0))

export function compareVectors(a: NamedVector, b: NamedVector): VectorOrder {
  const isLess = findLesserEntry(a, b) >= 0
  const isGreater = findLesserEntry(b, a) >= 0
  if (isLess) return isGreater ? 'concurrent' : 'before'
  return isGreater ? 'after' : 'equal'
}

export const isBefore = (a: NamedVector, b: NamedVector): boolean => compareVectors(a, b) === 'before'

export const listPairs = ({ vectors }: VectorsCase) =>
  vectors.flatMap((a, i) => vectors.slice(i + 1).map((b) => [a, b] as const))

export function solveVectors(parsed: VectorsCase): VectorsSolution {
  const { vectors } = parsed
  return {
    fields: {
      vectors: Object.fromEntries(vectors.map(({ name, entries }) => [name, entries])),
      pairs: listPairs(parsed).map(([a, b]) => [a.name, compareVectors(a, b), b.name]),
      latest: vectors.filter((a) => !vectors.some((b) => isBefore(a, b))).map(({ name }) => name),
      merged: vectors[0]?.entries.map((_, i) => Math.max(...vectors.map(({ entries }) => entries[i] ?? 0))) ?? [],
    },
    evidence: null,
    hasGivenUp: false,
  }
}
