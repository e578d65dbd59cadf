/**
 * The states ("configurations") that the linearization search has visited (Lowe, Concurrency & Computation 2017). Each
 * is a set of linearized calls plus the object's state. A configuration also counts as visited if it was reached before
 * with only some of its pending calls, since the rest can still take effect later.
 * The set of calls is stored as an index, `top`, plus the "gaps": the calls before `top` that are not linearized yet.
 */
export class VisitedStates {
  /** The visited search states, packed as: parent, move, pending counts id, state, top, gap count, gaps. */
  private store = new Int32Array(1 << 9)
  /** The number of integers in use. */
  size = 0
  private table = new Int32Array(1 << 7).fill(-1)
  count = 0
  /** The number of comparisons so far between search states that differ only in their pending calls. */
  comparisons = 0
  private readonly isAtMost: (a: number, b: number) => boolean

  constructor(isAtMost: (a: number, b: number) => boolean) {
    this.isAtMost = isAtMost
  }

  parent(ref: number): number {
    return this.store[ref] as number
  }

  /** Returns the search step that led to the stored state `ref`, encoded as in `search.ts`. */
  move(ref: number): number {
    return this.store[ref + 1] as number
  }

  pending(ref: number): number {
    return this.store[ref + 2] as number
  }

  state(ref: number): number {
    return this.store[ref + 3] as number
  }

  top(ref: number): number {
    return this.store[ref + 4] as number
  }

  gapCount(ref: number): number {
    return this.store[ref + 5] as number
  }

  gap(ref: number, i: number): number {
    return this.store[ref + 6 + i] as number
  }

  /** Stores a search state and returns its offset, or -1 if it was already visited. `gaps` must be ascending. */
  add(
    parent: number,
    move: number,
    pending: number,
    state: number,
    top: number,
    gaps: Int32Array,
    gapCount: number,
  ): number {
    const ref = this.size
    if (ref + 6 + gapCount > this.store.length) this.grow(ref + 6 + gapCount)
    const store = this.store
    store[ref] = parent
    store[ref + 1] = move
    store[ref + 2] = pending
    store[ref + 3] = state
    store[ref + 4] = top
    store[ref + 5] = gapCount
    for (let i = 0; i < gapCount; i++) store[ref + 6 + i] = gaps[i] as number
    const slot = this.findSlot(ref)
    if (this.table[slot] !== -1) return -1
    this.table[slot] = ref
    this.size = ref + 6 + gapCount
    this.count++
    if (this.count * 2 > this.table.length) this.rehash()
    return ref
  }

  /** Returns the hash table slot of a stored search state that subsumes `ref`, or else a free slot. */
  private findSlot(ref: number): number {
    const { store, table } = this
    const mask = table.length - 1
    let slot = this.hash(ref) & mask
    for (;;) {
      const existing = table[slot] as number
      if (existing === -1) return slot
      if (this.isSame(existing, ref)) {
        this.comparisons++
        if (this.isAtMost(store[existing + 2] as number, store[ref + 2] as number)) return slot
      }
      slot = (slot + 1) & mask
    }
  }

  private hash(ref: number): number {
    const store = this.store
    const end = ref + 6 + (store[ref + 5] as number)
    let hash = 0x9747b28c
    for (let i = ref + 3; i < end; i++) {
      hash = Math.imul(hash ^ (store[i] as number), 0x5bd1e995)
      hash ^= hash >>> 15
    }
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
    return hash ^ (hash >>> 16)
  }

  private isSame(a: number, b: number): boolean {
    const store = this.store
    const length = 6 + (store[a + 5] as number)
    for (let i = 3; i < length; i++) if (store[a + i] !== store[b + i]) return false
    return true
  }

  private grow(length: number): void {
    const larger = new Int32Array(Math.max(length, this.store.length * 2))
    larger.set(this.store)
    this.store = larger
  }

  private rehash(): void {
    this.table = new Int32Array(this.table.length * 2).fill(-1)
    for (let ref = 0; ref < this.size; ref += 6 + (this.store[ref + 5] as number)) {
      const mask = this.table.length - 1
      let slot = this.hash(ref) & mask
      while (this.table[slot] !== -1) slot = (slot + 1) & mask
      this.table[slot] = ref
    }
  }
}
