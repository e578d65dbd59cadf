/** In the order of each group's first member. */
export function groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>()
  for (const item of items) {
    const key = keyOf(item)
    const group = groups.get(key)
    if (group) group.push(item)
    else groups.set(key, [item])
  }
  return groups
}

/** How many of a list pass, where those that do all stand in front. By halving: it takes about log₂ of their number questions. */
export function countInFront<T>(list: readonly T[], passes: (each: T) => boolean): number {
  let [low, high] = [0, list.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (passes(list[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}

export const isSameList = <T>(a: readonly T[], b: readonly T[], isSame: (x: T, y: T) => boolean = Object.is): boolean =>
  a.length === b.length && a.every((item, place) => isSame(item, b[place] as T))
