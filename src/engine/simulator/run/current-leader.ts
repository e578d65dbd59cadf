import type { NodeRoleDisplay } from '../protocol.ts'

/** Returns the leader of `group` with the highest epoch, or the first of several with that epoch. */
export const getHighestEpochLeader = <L extends Pick<NodeRoleDisplay, 'epoch' | 'group'>>(
  leaders: Iterable<L>,
  group?: number,
): L | undefined => {
  let latest: L | undefined
  for (const leader of leaders) {
    if (leader.group !== group) continue

    const isLater = !latest || (leader.epoch ?? 0) > (latest.epoch ?? 0)
    if (isLater) latest = leader
  }
  return latest
}
