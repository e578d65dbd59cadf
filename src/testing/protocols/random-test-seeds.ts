/** The number of seeds per test, set by `npm run soak`. If unset, tests use a small default. */
const { SEEDS } = process.env

/** Returns consecutive random seeds, starting at `first`: `defaultCount` of them, or `SEEDS` if that is set. */
export const consecutiveTestSeeds = (first: number, defaultCount: number): readonly number[] =>
  Array.from({ length: Number(SEEDS ?? defaultCount) }, (_, i) => first + i)

/** Returns `count / 4` consecutive seeds (at most 100), or `count` seeds if `SEEDS` is set. */
export const reducedTestSeeds = (count: number, first = 1): readonly number[] => {
  const length = SEEDS ? count : Math.min(100, Math.ceil(count / 4))
  return Array.from({ length }, (_, i) => first + i)
}
