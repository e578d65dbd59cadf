import type { RunMoment } from '../../core/engine/timeline.ts'
import type { Player } from '../../runtime/player/player.ts'

/** Returns the moment up to which the space-time diagram is drawn. Columns have no playhead, so they end at it. */
export function getDrawnMoment(player: Player, isCausal: boolean): RunMoment {
  const { moment, at } = player.getState()
  return isCausal ? { ...moment, at } : getFurthestPlayedMoment(player)
}

export function getFurthestPlayedMoment(player: Player): RunMoment {
  const { runs, shown, moment } = player.getState()
  return runs[shown]?.frontier ?? moment
}
