/**
 * Keyed random numbers. A draw depends on the seed, its purpose and the time, never on the number of earlier draws.
 * Share links depend on the exact values, so they must never change; `random.test.ts` pins them.
 *
 * 32-bit words are mixed into two hash lanes with MurmurHash3's block and finalizer steps (Appleby 2011, public
 * domain). The two lanes together give 53 bits.
 */

const C1 = 0xcc9e2d51
const C2 = 0x1b873593
const LANE_A = 0x9747b28c
const LANE_B = 0x3c6ef372

export const murmurMix = (hash: number, word: number): number => combine(hash, scramble(word))

/** Scrambles one 32-bit input word, as MurmurHash3 does before mixing it into the hash. */
function scramble(word: number): number {
  const k = Math.imul(word, C1)
  return Math.imul((k << 15) | (k >>> 17), C2)
}

function combine(hash: number, word: number): number {
  const h = hash ^ word
  return (Math.imul((h << 13) | (h >>> 19), 5) + 0xe6546b64) | 0
}

export function murmurFinalize(hash: number): number {
  let h = hash
  h ^= h >>> 16
  h = Math.imul(h, 0x85ebca6b)
  h ^= h >>> 13
  h = Math.imul(h, 0xc2b2ae35)
  return h ^ (h >>> 16)
}

const TWO_53 = 9_007_199_254_740_992
export const TWO_32 = 4_294_967_296
const TWO_26 = 67_108_864

/** Joins the top 27 bits of `a` and the top 26 bits of `b` into a number in [0, 1). */
const toUnitFloat = (a: number, b: number): number => ((a >>> 5) * TWO_26 + (b >>> 6)) / TWO_53

/** Hashes the UTF-16 code units of an id, ignoring case. */
export function hashId(id: string): number {
  const text = id.toLowerCase()
  let h = LANE_A
  for (let i = 0; i < text.length; i++) h = murmurMix(h, text.charCodeAt(i))
  return murmurFinalize(h ^ text.length)
}

/** Codes that separate the random streams. Share links depend on these numbers, so do not change them. */
export const randomStreamIds = {
  delay: 1,
  loss: 2,
  tail: 3,
  tailDelay: 4,
  duplicate: 5,
  timer: 7,
  randomOfMessage: 8,
  randomOfTimer: 9,
  randomOfOperation: 10,
  randomOfStart: 11,
  workload: 12,
  fault: 13,
  extraDelay: 14,
} as const

/** The hash state after the constant part of a random draw's key, saved so that it is hashed only once. */
export interface RandomKeyPrefixHash {
  readonly x: number
  readonly y: number
}

/** Hashes the constant part of a draw's key: the seed, the purpose, up to two id hashes and a kind. */
export function hashRngKeyPrefix(
  seed: number,
  purpose: number,
  a: number,
  b: number,
  kind: number,
): RandomKeyPrefixHash {
  // `scramble` keeps only 32 bits of the seed, so its higher bits share a word with the purpose.
  const purposeWord = purpose ^ ((seed / TWO_32) << 8)

  let x = LANE_A
  let y = LANE_B
  for (const value of [seed, purposeWord, a, b, kind]) {
    const word = scramble(value)
    x = combine(x, word)
    y = combine(y, word)
  }
  return { x, y }
}

/** Returns the number in [0, 1) for a key prefix, a time in µs and two counters. */
export function randomFromKeyPrefix({ x, y }: RandomKeyPrefixHash, at: number, k: number, copy: number): number {
  const low = scramble(at)
  const high = scramble((at / TWO_32) ^ (copy << 20))
  const count = scramble(k)

  const laneA = combine(combine(combine(x, low), high), count)
  const laneB = combine(combine(combine(y, low), high), count)
  return toUnitFloat(murmurFinalize(laneA), murmurFinalize(laneB))
}

/** Returns the number in [0, 1) for a complete key. Use `randomFromKeyPrefix` for repeated draws. */
export const randomFromKey = (
  seed: number,
  purpose: number,
  a: number,
  b: number,
  kind: number,
  at: number,
  k: number,
  copy: number,
): number => randomFromKeyPrefix(hashRngKeyPrefix(seed, purpose, a, b, kind), at, k, copy)

/** Derives an independent number in [0, 1) for `label` from an event's `random` value. */
export const sampleUniform = (random: number, label: string): number => sampleUniformByHash(random, hashId(label))

const idHashes = new Map<string, number>()

/** Returns `sampleUniform` for each node id, and hashes each id only once. */
export const sampleUniformPerId = (random: number, ids: readonly string[]): readonly number[] =>
  ids.map((id) => {
    let hash = idHashes.get(id)
    if (hash === undefined) {
      hash = hashId(id)
      idHashes.set(id, hash)
    }
    return sampleUniformByHash(random, hash)
  })

function sampleUniformByHash(random: number, labelHash: number): number {
  const bits = random * TWO_53
  const low = scramble(bits | 0)
  const high = scramble((bits / TWO_32) | 0)
  const name = scramble(labelHash)

  const laneA = combine(combine(combine(LANE_A, low), high), name)
  const laneB = combine(combine(combine(LANE_B, low), high), name)
  return toUnitFloat(murmurFinalize(laneA), murmurFinalize(laneB))
}

/** Maps `u` in [0, 1) to an integer from `min` to `max`, inclusive. */
export const scaleToIntegerRange = (u: number, min: number, max: number): number =>
  min + Math.floor(u * (max - min + 1))

export function pickRandom<T>(random: number, label: string, items: readonly T[]): T {
  if (items.length === 0) throw new RangeError(`pickRandom(${label}): nothing to pick from`)

  const index = scaleToIntegerRange(sampleUniform(random, label), 0, items.length - 1)
  return items[index] as T
}

const MAX_EXPONENTIAL = 64

/**
 * Draws from the exponential distribution with mean 1, by von Neumann's comparison method (1951). This avoids
 * `Math.log`, whose last bit differs between platforms.
 */
export function sampleExponential(random: number, label: string): number {
  let draws = 0

  for (let whole = 0; whole < MAX_EXPONENTIAL; whole++) {
    // Draws for as long as the numbers fall. An odd count of falling numbers accepts the first as the fraction.
    const first = sampleUniform(random, `${label}/${draws++}`)
    let last = first
    let length = 1
    for (;;) {
      const next = sampleUniform(random, `${label}/${draws++}`)
      if (next >= last) break
      last = next
      length++
    }

    if (length % 2 === 1) return whole + first
  }
  return MAX_EXPONENTIAL
}
