import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { Player } from '#runtime/player/player.ts'
import { hasQuestionAhead } from '#runtime/player/spoilers.ts'

/**
 * Returns the moment up to which the space-time diagram is drawn. A figure ends at the playhead, but shows all of a
 * revealed run while the playhead rests at the start, or where the last edit has left it.
 */
export function getDrawnMoment(player: Player, isFigure = false): RunMoment {
  if (!isFigure) return getFurthestPlayedMoment(player)

  const { moment, at, status } = player.getState()
  const { revealed, exactAt } = player.session()
  const isResting = status === 'paused' && (at === 0 || exactAt === revealed?.exactAt)
  return (isResting && getRevealedEnd(player)) || { ...moment, at }
}

/** A revealed run counts as played. */
export function getFurthestPlayedMoment(player: Player): RunMoment {
  const { runs, shown, moment } = player.getState()
  return getRevealedEnd(player) ?? runs[shown]?.frontier ?? moment
}

function getRevealedEnd(player: Player): RunMoment | undefined {
  const { revealed } = player.session()
  if (revealed?.run !== player.run()) return undefined

  // Under manual delivery, the user's next move decides what follows.
  return hasQuestionAhead(player) || usesManualDelivery(revealed.run.plan.scenario) ? undefined : revealed.end
}
