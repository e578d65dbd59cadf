/** The number of seeds per test, set by `npm run soak`. If unset, tests use a small default. */
const { SEEDS } = process.env

/** Returns consecutive seeds for a property that must hold for every seed: `SEEDS` of them, or `defaultCount`. */
export const consecutiveTestSeeds = (first: number, defaultCount: number): readonly number[] =>
  Array.from({ length: Number(SEEDS ?? defaultCount) }, (_, i) => first + i)

/** Returns all `count` seeds in a soak run, and otherwise a quarter of them, at most 100. */
export const sampleTestSeeds = (count: number, first = 1): readonly number[] => {
  const length = SEEDS ? count : Math.min(100, Math.ceil(count / 4))
  return Array.from({ length }, (_, i) => first + i)
}
