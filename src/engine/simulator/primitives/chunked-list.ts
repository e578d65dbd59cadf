/**
 * An immutable, JSON-serializable list with structural sharing. Versions share their full chunks, so keeping many
 * versions of a long log is cheap. A push copies at most one chunk.
 */
export interface ChunkedList<T> {
  readonly length: number
  readonly full: readonly (readonly T[])[]
  readonly tail: readonly T[]
}

const CHUNK_SIZE = 64

const EMPTY: ChunkedList<never> = { length: 0, full: [], tail: [] }

export const emptyChunkedList = <T>(): ChunkedList<T> => EMPTY

export function toChunkedList<T>(items: readonly T[]): ChunkedList<T> {
  const full: T[][] = []
  let from = 0
  for (; from + CHUNK_SIZE <= items.length; from += CHUNK_SIZE) {
    full.push(items.slice(from, from + CHUNK_SIZE))
  }

  return { length: items.length, full, tail: items.slice(from) }
}

/** Returns the item at a zero-based index, or undefined if it is out of range. */
export function chunkedListAt<T>(list: ChunkedList<T>, index: number): T | undefined {
  if (index >= list.length) return undefined

  const chunk = Math.floor(index / CHUNK_SIZE)
  const items = chunk < list.full.length ? list.full[chunk] : list.tail
  return items?.[index - chunk * CHUNK_SIZE]
}

export const chunkedListLast = <T>(list: ChunkedList<T>): T | undefined => chunkedListAt(list, list.length - 1)

export function chunkedListPush<T>(list: ChunkedList<T>, item: T): ChunkedList<T> {
  const isRepeat = list === lastPush.list && item === lastPush.item
  if (!isRepeat) lastPush = { list, item, result: append(list, item) }
  return lastPush.result as ChunkedList<T>
}

/** The last push, cached because replicas push the same item onto the same list and can share the result. */
let lastPush: { list?: unknown; item?: unknown; result?: unknown } = {}

function append<T>(list: ChunkedList<T>, item: T): ChunkedList<T> {
  // `toSpliced` is twice as fast as a spread or `concat`.
  const tail = list.tail.toSpliced(list.tail.length, 0, item)
  const length = list.length + 1

  if (tail.length < CHUNK_SIZE) return { length, full: list.full, tail }
  return { length, full: [...list.full, tail], tail: [] }
}

/** Returns the list with the item at `index` replaced. Throws a `RangeError` if `index` is out of range. */
export function chunkedListReplace<T>(list: ChunkedList<T>, index: number, item: T): ChunkedList<T> {
  const chunk = Math.floor(index / CHUNK_SIZE)
  const isInTail = chunk >= list.full.length
  const old = isInTail ? list.tail : list.full[chunk]
  if (old === undefined || index >= list.length) throw new RangeError(`No item ${index} in a list of ${list.length}`)

  const changed = old.with(index - chunk * CHUNK_SIZE, item)
  return isInTail ? { ...list, tail: changed } : { ...list, full: list.full.with(chunk, changed) }
}

/** Returns true for a chunked list whose `length` is not its number of items, which only tampering can cause. */
export function hasWrongChunkedListLength(value: unknown): boolean {
  const { length, full, tail } = (value ?? {}) as Partial<ChunkedList<unknown>>
  return Array.isArray(full) && Array.isArray(tail) && length !== full.flat().length + tail.length
}

/** Returns the first items of a list. `maxLength` may come from a forged message, so it can be any number. */
export function chunkedListTruncate<T>(list: ChunkedList<T>, maxLength: number): ChunkedList<T> {
  const length = Math.max(0, Math.floor(maxLength))
  if (length >= list.length) return list

  const chunk = Math.floor(length / CHUNK_SIZE)
  const partial = chunk < list.full.length ? list.full[chunk] : list.tail
  const tail = partial?.slice(0, length - chunk * CHUNK_SIZE) ?? []
  return { length, full: list.full.slice(0, chunk), tail }
}

/** Returns the items from `from` (inclusive) to `to` (exclusive) as an array. */
export function chunkedListSlice<T>(list: ChunkedList<T>, from = 0, to = list.length): T[] {
  const start = Math.max(Math.ceil(from), 0)
  const end = Math.min(to, list.length)

  const items: T[] = []
  for (let index = start; index < end; index++) items.push(chunkedListAt(list, index) as T)
  return items
}

/** Counts the leading items that are identical in both lists. Skips the chunks that the lists share. */
export function chunkedListSharedLength<T>(a: ChunkedList<T>, b: ChunkedList<T>): number {
  if (a === b) return a.length

  let chunk = a.full === b.full ? a.full.length : 0
  while (chunk < a.full.length && a.full[chunk] === b.full[chunk]) chunk++

  const end = Math.min(a.length, b.length)
  for (let index = chunk * CHUNK_SIZE; index < end; chunk++) {
    const itemsA = a.full[chunk] ?? a.tail
    const itemsB = b.full[chunk] ?? b.tail
    for (let i = 0; i < CHUNK_SIZE && index < end; i++, index++) {
      if (itemsA[i] !== itemsB[i]) return index
    }
  }
  return end
}
