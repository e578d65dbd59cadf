import type { RunMoment } from '#core/engine/timeline.ts'
import type { Player } from '#runtime/player/player.ts'

/** Returns the moment up to which the space-time diagram is drawn. A figure ends at the playhead. */
export function getDrawnMoment(player: Player, isFigure = false): RunMoment {
  const { moment, at } = player.getState()
  return isFigure ? { ...moment, at } : getFurthestPlayedMoment(player)
}

export function getFurthestPlayedMoment(player: Player): RunMoment {
  const { runs, shown, moment } = player.getState()
  return runs[shown]?.frontier ?? moment
}
