import type { RunMoment } from '../../core/engine/timeline.ts'
import type { Player } from '../../runtime/player/player.ts'

export function getFurthestPlayedMoment(player: Player): RunMoment {
  const { runs, shown, moment } = player.getState()
  return runs[shown]?.frontier ?? moment
}
