/**
 * Tracks which pending calls have been linearized. Pending calls that do the same thing form a group and are used in
 * invocation order, so one count per group is enough. Each list of counts gets an integer id; id 0 is all zeros.
 */
export class PendingCallCounts {
  private readonly lists: Int32Array[]
  private readonly ids = new Map<string, number>()
  private readonly transitions = new Map<number, number>()

  constructor(groupCount: number) {
    this.lists = [new Int32Array(groupCount)]
  }

  counts(id: number): Int32Array {
    return this.lists[id] as Int32Array
  }

  increment(id: number, group: number): number {
    const transition = id * 1_048_576 + group
    const known = this.transitions.get(transition)
    if (known !== undefined) return known
    const counts = this.counts(id).slice()
    counts[group] = (counts[group] as number) + 1
    const key = counts.join()
    const nextId = this.ids.get(key) ?? this.lists.push(counts) - 1
    this.ids.set(key, nextId)
    this.transitions.set(transition, nextId)
    return nextId
  }

  /** Returns true if each count in the list with id `a` is at most the same group's count in the list with id `b`. */
  isAtMost(a: number, b: number): boolean {
    if (a === b) return true
    const limits = this.counts(b)
    const counts = this.counts(a)
    for (let group = 0; group < counts.length; group++)
      if ((counts[group] as number) > (limits[group] as number)) return false
    return true
  }
}
