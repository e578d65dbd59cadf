import { hashId, randomFromKey, scaleToIntegerRange, pickRandom, sampleUniform, TWO_32 } from './random.ts'

/** A seeded random number generator with named draws, so that adding a draw does not change the others. */
export interface KeyedRng {
  readonly seed: number
  readonly pick: <T>(name: string, items: readonly T[]) => T
  /** Returns an integer from `min` to `max`, inclusive. */
  readonly integer: (name: string, min: number, max: number) => number
  /** Returns a number in [0, 1). */
  readonly fraction: (name: string) => number
  readonly chance: (name: string, probability: number) => boolean
  /** Returns a child generator with its own namespace of keys. */
  readonly scope: (prefix: string | number) => KeyedRng
}

/** Creates a `KeyedRng`. `seed` must be an integer below 2³². */
export function createKeyedRng(seed: number, prefix = ''): KeyedRng {
  const random = seed / TWO_32
  const fraction = (name: string) => sampleUniform(random, prefix + name)

  return {
    seed,
    fraction,
    pick: (name, items) => pickRandom(random, prefix + name, items),
    integer: (name, min, max) => scaleToIntegerRange(fraction(name), min, max),
    chance: (name, probability) => fraction(name) < probability,
    scope: (name) => createKeyedRng(seed, `${prefix}${name}/`),
  }
}

/** A seeded sequence of random draws. Links to practice questions depend on its values, so they must never change. */
export interface SequentialRng {
  /** Returns an integer from `min` to `max`, inclusive. */
  readonly integer: (min: number, max: number) => number
  readonly chance: (probability: number) => boolean
  pick<T>(items: readonly T[]): T
  shuffle<T>(items: readonly T[]): T[]
}

export function createSequentialRng(seed: number, purpose: string): SequentialRng {
  const purposeHash = hashId(purpose)
  let draws = 0
  const next = () => randomFromKey(seed, 0, purposeHash, 0, 0, 0, draws++, 0)
  const integer = (min: number, max: number) => scaleToIntegerRange(next(), min, max)

  return {
    integer,
    chance: (probability) => next() < probability,
    pick: <T>(items: readonly T[]) => items[integer(0, items.length - 1)] as T,
    shuffle(items) {
      const ranked = items.map((item) => ({ item, rank: next() }))
      ranked.sort((a, b) => a.rank - b.rank)
      return ranked.map(({ item }) => item)
    },
  }
}
