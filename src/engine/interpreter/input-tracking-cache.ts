import { BoundedCache } from './bounded-cache.ts'

/** Returns a short key for an input's current value. Equal keys must imply equal values. */
type Fingerprint = (inputId: number) => string | number

/** A node of the cache's decision tree, which branches on the value of one input. `serial` is unique. */
interface Branch {
  readonly inputId: number
  readonly serial: number
}

/** The estimated overhead of a cache entry, excluding its key. */
const ENTRY_BYTES = 100

/**
 * Memoizes pure computations that read inputs on demand. Results are stored in a decision tree over the inputs that
 * were read, so a lookup hits even if the other inputs differ.
 */
export class InputTrackingCache<T> {
  readonly #entries: BoundedCache<Branch | { readonly result: T }>
  #nextSerial = 0

  constructor(maxBytes: number) {
    this.#entries = new BoundedCache(maxBytes)
  }

  /** Returns the cached result, if any. `key` must not start with `?`, which is reserved for tree nodes. */
  get(key: string, fingerprint: Fingerprint): T | undefined {
    let node = this.#entries.get(key)
    while (node && 'inputId' in node) node = this.#entries.get(getChildKey(node, fingerprint))
    return node?.result
  }

  /** Stores and returns `result`. `inputIds` must be in the order in which the inputs were read. */
  set(key: string, inputIds: Iterable<number>, fingerprint: Fingerprint, result: T, bytes: number): T {
    let nodeKey = key
    for (const inputId of inputIds) nodeKey = getChildKey(this.#getBranch(nodeKey, inputId), fingerprint)
    this.#entries.set(nodeKey, { result }, nodeKey.length + ENTRY_BYTES + bytes)
    return result
  }

  #getBranch(key: string, inputId: number): Branch {
    const existing = this.#entries.get(key)
    if (existing && 'inputId' in existing && existing.inputId === inputId) return existing
    const branch = { inputId, serial: this.#nextSerial++ }
    this.#entries.set(key, branch, key.length + ENTRY_BYTES)
    return branch
  }
}

const getChildKey = ({ inputId, serial }: Branch, fingerprint: Fingerprint): string =>
  `?${serial} ${fingerprint(inputId)}`
