/** The offset basis of FNV-1a, and the multiplier of Fibonacci hashing. */
const HASH_SEED = 0x811c9dc5
const HASH_MULTIPLIER = 0x9e3779b1

/** Hashes the first `length` integers of a list. */
export function hashIntegers(integers: readonly number[], length: number): number {
  let hash = HASH_SEED
  for (let i = 0; i < length; i++) {
    hash = Math.imul(hash ^ (integers[i] as number), HASH_MULTIPLIER)
    hash ^= hash >>> 15
  }
  return hash
}
