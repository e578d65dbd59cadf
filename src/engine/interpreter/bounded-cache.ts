/** A cache with string keys that is cleared whenever the total weight of its entries exceeds `maxWeight`. */
export class BoundedCache<T> {
  readonly #entries = new Map<string, T>()
  readonly #maxWeight: number
  #weight = 0

  constructor(maxWeight: number) {
    this.#maxWeight = maxWeight
  }

  get(key: string): T | undefined {
    return this.#entries.get(key)
  }

  set(key: string, value: T, weight: number): T {
    this.#weight += weight
    if (this.#weight > this.#maxWeight) {
      this.#entries.clear()
      this.#weight = weight
    }
    this.#entries.set(key, value)
    return value
  }
}
