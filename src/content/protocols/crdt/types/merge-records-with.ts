/**
 * Returns the union of two records, merging the values of shared keys with `join`. Returns `local` itself if nothing
 * changed, so that callers can skip the disk write and the gossip.
 */
export function mergeRecordsWith<T>(
  local: Readonly<Record<string, T>>,
  remote: Readonly<Record<string, T>>,
  join: (local: T, remote: T) => T,
): Readonly<Record<string, T>> {
  let joined: Record<string, T> | undefined
  for (const [key, value] of Object.entries(remote)) {
    const current = local[key]
    const next = current === undefined ? value : join(current, value)
    if (next === current) continue
    joined ??= { ...local }
    joined[key] = next
  }
  return joined ?? local
}
