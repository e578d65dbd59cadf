import type { Moment } from '../../core/engine/timeline.ts'
import type { Player } from '../../runtime/player/player.ts'

/** Returns the furthest moment that playback has reached in the current run. */
export function getPlaybackFrontier(player: Player): Moment {
  const { runs, shown, moment } = player.getState()
  return runs[shown]?.frontier ?? moment
}
