import type { RunMoment } from '#engine/simulator/timeline.ts'
import type { Player } from '#visualizer/player/player.ts'
import { getRestingEnd, getRevealedEnd } from '#visualizer/player/revealed-run.ts'

/**
 * Returns the moment up to which the space-time diagram is drawn. A figure ends at the playhead, but shows all of a
 * revealed run while the playhead rests at the start, or where the last edit has left it.
 */
export function getDrawnMoment(player: Player, isFigure = false): RunMoment {
  if (!isFigure) return getFurthestPlayedMoment(player)

  const { moment, at } = player.getState()
  return getRestingEnd(player) ?? { ...moment, at }
}

/** A revealed run counts as played. */
export function getFurthestPlayedMoment(player: Player): RunMoment {
  const { runs, shown, moment } = player.getState()
  return getRevealedEnd(player) ?? runs[shown]?.frontier ?? moment
}
