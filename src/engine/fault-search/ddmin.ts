/** Returns true if a simplified input still reproduces the result. False once the search is out of steps. */
export type ShrinkPredicate<T> = (candidate: T) => boolean

/**
 * Removes halves, then quarters, and so on down to single items while `predicate` holds (delta debugging, Zeller and
 * Hildebrandt 2002). Returns the same array if nothing can be removed.
 */
export function ddmin<T>(items: readonly T[], predicate: ShrinkPredicate<readonly T[]>): readonly T[] {
  let best = items
  for (let size = items.length; size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
    for (let i = 0; i < best.length;) {
      const smaller = best.toSpliced(i, size)
      if (predicate(smaller)) best = smaller
      else i += size
    }
  }
  return best
}

/** Replaces each item with its first simpler form that satisfies `predicate`. Returns the same array if none does. */
export function shrinkEachItem<T>(
  items: readonly T[],
  getSimplerForms: (item: T) => readonly T[],
  predicate: ShrinkPredicate<readonly T[]>,
): readonly T[] {
  return items.reduce(
    (best, item, i) =>
      getSimplerForms(item)
        .map((form) => best.with(i, form))
        .find((candidate) => predicate(candidate)) ?? best,
    items,
  )
}

const ROUNDING_UNITS = [1000, 500, 100, 50, 10, 5, 1]

/** Returns nearby non-zero round numbers, roundest first. */
function getRoundings(value: number): readonly number[] {
  const steps = ROUNDING_UNITS.filter(
    (step, i) =>
      step <= Math.max(1, Math.abs(value) * 2) && ROUNDING_UNITS.slice(0, i + 1).every((unit) => value % unit !== 0),
  )
  const nearestFirst = (step: number) =>
    [Math.floor, Math.ceil]
      .map((round) => round(value / step) * step)
      .toSorted((a, b) => Math.abs(a - value) - Math.abs(b - value))
  return [...new Set(steps.flatMap(nearestFirst))].filter((rounded) => rounded !== 0)
}

/** Returns a function that lists copies of an item with `field` rounded in different ways. */
export const createRoundingShrinker =
  (field: string) =>
  <T extends object>(item: T): readonly T[] => {
    const value = (item as Record<string, unknown>)[field]
    return typeof value === 'number' ? getRoundings(value).map((round) => ({ ...item, [field]: round })) : []
  }

export const ROUNDABLE_FAULT_FIELDS = ['atMs', 'forMs', 'offsetMs', 'delayMs', 'driftPpm', 'pct', 'kbps']
