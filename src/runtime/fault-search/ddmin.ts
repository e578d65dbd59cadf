/** Making any list shorter and plainer, one try at a time. */

/** Whether a candidate still does what the story is about. Once there is no time left it says no. */
export type Holds<T> = (candidate: T) => boolean

/** Without halves, then quarters, and in the end single ones (delta debugging, Zeller and Hildebrandt 2002). The same list if all are needed. */
export function ddmin<T>(items: readonly T[], holds: Holds<readonly T[]>): readonly T[] {
  let best = items
  for (let size = items.length; size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
    for (let i = 0; i < best.length;) {
      const less = best.toSpliced(i, size)
      if (holds(less)) best = less
      else i += size
    }
  }
  return best
}

/** Each in turn gives way to the first of its plainer forms that holds. The same list if none does. */
export function plainer<T>(
  items: readonly T[],
  formsOf: (item: T) => readonly T[],
  holds: Holds<readonly T[]>,
): readonly T[] {
  return items.reduce(
    (best, item, i) =>
      formsOf(item)
        .map((form) => best.with(i, form))
        .find((each) => holds(each)) ?? best,
    items,
  )
}

const STEPS = [1000, 500, 100, 50, 10, 5, 1]

/** The roundest first; none far from it. */
function roundings(value: number): readonly number[] {
  const steps = STEPS.filter(
    (step, i) => step <= Math.max(1, Math.abs(value) * 2) && STEPS.slice(0, i + 1).every((each) => value % each !== 0),
  )
  const nearestFirst = (step: number) =>
    [Math.floor, Math.ceil]
      .map((round) => round(value / step) * step)
      .toSorted((a, b) => Math.abs(a - value) - Math.abs(b - value))
  return [...new Set(steps.flatMap(nearestFirst))].filter((each) => each !== 0)
}

/** The same with one of these numbers rounded. */
export const roundedIn =
  (field: string) =>
  <T extends object>(item: T): readonly T[] => {
    const value = (item as Record<string, unknown>)[field]
    return typeof value === 'number' ? roundings(value).map((round) => ({ ...item, [field]: round })) : []
  }

/** The fields of a line that may be rounded. */
export const NUMBERS = ['atMs', 'forMs', 'offsetMs', 'delayMs', 'driftPpm', 'pct', 'kbps']
