/** Memoizes `compute` in a `WeakMap` keyed by its first argument, which must determine the others. */
export function memoizeWeak<Key extends object, Args extends readonly unknown[], Result>(
  compute: (key: Key, ...args: Args) => Result,
): (key: Key, ...args: Args) => Result {
  const cache = new WeakMap<Key, { readonly result: Result }>()
  return (key, ...args) => {
    const cached = cache.get(key)
    if (cached) return cached.result
    const result = compute(key, ...args)
    cache.set(key, { result })
    return result
  }
}
