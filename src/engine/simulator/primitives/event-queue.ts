import type { Micros } from '../protocol.ts'

/** The sort key of an event: its time, with ties broken by sequence number. */
export interface EventQueueEntry {
  readonly at: Micros
  readonly seq: number
}

/** A binary min-heap of events. The children of the event at index `i` are at `2i + 1` and `2i + 2`. */
export class EventQueue<T extends EventQueueEntry> {
  private readonly heap: T[]
  /** The times of the events in `heap`. Comparing them here avoids a cache miss per event in a long queue. */
  private readonly times: Micros[]

  constructor(items: readonly T[] = []) {
    this.heap = items.slice()
    this.times = items.map(({ at }) => at)
  }

  get next(): T | undefined {
    return this.heap[0]
  }

  /** The events in heap order. Passing them to the constructor recreates the queue. */
  get items(): readonly T[] {
    return this.heap
  }

  push(item: T): void {
    const { heap, times } = this
    const { at } = item

    let child = heap.length
    heap.push(item)
    times.push(at)

    // Moves parents down until the new event's place is found.
    while (child > 0) {
      const parent = (child - 1) >> 1
      if (this.precedes(parent, at, item)) break

      heap[child] = heap[parent] as T
      times[child] = times[parent] as Micros
      child = parent
    }

    heap[child] = item
    times[child] = at
  }

  pop(): T | undefined {
    const { heap } = this
    const first = heap[0]
    const last = heap.pop()
    this.times.pop()

    if (last !== undefined && heap.length > 0) this.siftDown(last)
    return first
  }

  /** Removes the matching events and returns them in time order. Slow, because it rebuilds the heap. */
  remove(predicate: (item: T) => boolean): readonly T[] {
    const removed = this.heap.filter(predicate)
    if (removed.length === 0) return removed

    const remaining = this.heap.filter((item) => !predicate(item))
    this.heap.length = 0
    this.times.length = 0
    for (const item of remaining) this.push(item)

    return removed.sort((a, b) => a.at - b.at || a.seq - b.seq)
  }

  /** Returns true if `item`, which is due at `at`, does not come before the event at `index`. */
  private precedes(index: number, at: Micros, item: T): boolean {
    const time = this.times[index] as Micros
    return time < at || (time === at && (this.heap[index] as T).seq <= item.seq)
  }

  /** Puts `item` in place of the root, and moves earlier children up until its place is found. */
  private siftDown(item: T): void {
    const { heap, times } = this
    const { at } = item
    const size = heap.length

    let parent = 0
    for (;;) {
      let child = 2 * parent + 1
      if (child >= size) break

      const right = child + 1
      const isRightEarlier = right < size && !this.precedes(child, times[right] as Micros, heap[right] as T)
      if (isRightEarlier) child = right

      const time = times[child] as Micros
      const isInPlace = time > at || (time === at && (heap[child] as T).seq >= item.seq)
      if (isInPlace) break

      heap[parent] = heap[child] as T
      times[parent] = time
      parent = child
    }

    heap[parent] = item
    times[parent] = at
  }
}
