import { msToMicros, type Micros } from '#engine/simulator/protocol.ts'
import { getAddedInterventions } from '#engine/simulator/scenario/user-edits.ts'
import type { Player } from '#visualizer/player/player.ts'
import { getTrafficLog } from '#visualizer/sandbox/traffic/log.ts'

/**
 * Returns true if the user has sent a request or changed a setting after the time `since`. A request that is queued behind the
 * request `blockedId` has not been sent yet.
 */
export function hasActedSince(player: Player, since: Micros, blockedId?: string): boolean {
  const log = getTrafficLog(player)
  const blocked = player
    .world()
    .operations.find(({ op, returnedAt }) => op.id === blockedId && returnedAt === undefined)

  return getAddedInterventions(player.run().plan).some((entry) => {
    if (blocked && entry.do === 'op' && entry.client === blocked.client) return false

    const at = msToMicros(entry.atMs)
    return at > since && at <= player.getState().at && log.getOrigin(entry) === undefined
  })
}
