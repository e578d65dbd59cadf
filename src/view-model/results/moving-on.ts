/** The ways in which a user leaves a result behind. */
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { getAddedInterventions } from '#core/engine/scenario/user-edits.ts'
import type { Player } from '#runtime/player/player.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { getTrafficLog } from '#runtime/traffic/log.ts'

/** Returns true if the user has stepped to an event after the time `since`, and wants to read about that event. */
export function isSteppedTo(player: Player, since: Micros): boolean {
  const { status, moment } = player.getState()
  const { at } = player.run().timeline.momentOfStep(moment.step)
  return status === 'paused' && at === moment.at && at > since && !getPlacedFault(player.session())
}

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
