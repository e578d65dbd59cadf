/** Returns undefined if `compute` throws. */
export function attempt<Result>(compute: () => Result): Result | undefined {
  try {
    return compute()
  } catch {
    return undefined
  }
}
