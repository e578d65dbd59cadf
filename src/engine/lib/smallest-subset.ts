/** The number of subsets that are tried in order of their size. It covers every subset of five items. */
const MAX_EXHAUSTIVE_TRIALS = 31

/**
 * Returns a smallest subset of `items` that is enough, and prefers earlier items. All items together must be enough, and
 * none must not be. With many items, the subset may only be minimal: no single item can be removed from it.
 */
export function findSmallestSubset<Item>(
  items: readonly Item[],
  isEnough: (subset: readonly Item[]) => boolean,
): readonly Item[] {
  let trials = 0
  for (let size = 1; size < items.length; size++) {
    for (const subset of listSubsets(items, size)) {
      if (++trials > MAX_EXHAUSTIVE_TRIALS) return removeWhileEnough(items, isEnough)
      if (isEnough(subset)) return subset
    }
  }
  return items
}

function* listSubsets<Item>(items: readonly Item[], size: number): Generator<readonly Item[]> {
  if (size === 0) return yield []
  for (const [index, item] of items.entries()) {
    for (const rest of listSubsets(items.slice(index + 1), size - 1)) yield [item, ...rest]
  }
}

function removeWhileEnough<Item>(
  items: readonly Item[],
  isEnough: (subset: readonly Item[]) => boolean,
): readonly Item[] {
  const smaller = items
    .map((_, index) => items.toSpliced(index, 1))
    .findLast((rest) => rest.length > 0 && isEnough(rest))
  return smaller ? removeWhileEnough(smaller, isEnough) : items
}
