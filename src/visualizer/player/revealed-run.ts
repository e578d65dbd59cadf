import { usesManualDelivery } from '#engine/simulator/network/scheduler-moves.ts'
import type { RunMoment } from '#engine/simulator/timeline.ts'
import type { Player } from './player.ts'
import { hasQuestionAhead } from './spoilers.ts'

/** Returns the end of a revealed run, if a figure should show that instead of the moment at the playhead. */
export function getRestingEnd(player: Player): RunMoment | undefined {
  const { at, status } = player.getState()
  const { revealed, exactAt } = player.session()
  const isResting = status === 'paused' && (at === 0 || exactAt === revealed?.exactAt)
  return isResting ? getRevealedEnd(player) : undefined
}

/** Returns the end of the shown run, if it may be shown before it has played. */
export function getRevealedEnd(player: Player): RunMoment | undefined {
  const { revealed } = player.session()
  if (revealed?.run !== player.run()) return undefined

  // Under manual delivery, the user's next move decides what follows.
  return hasQuestionAhead(player) || usesManualDelivery(revealed.run.plan.scenario) ? undefined : revealed.end
}
