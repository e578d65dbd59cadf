import { msToMicros, type Micros, type NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Player } from './player.ts'
import { isAfter } from './moments.ts'
import { haltsOf, toldStops } from './stops.ts'

/** Red would give the answer away: the first question of the story is still to come, or open. Two runs that are compared are drawn alike. */
export function isOutcomeHidden(player: Player): boolean {
  const { answers, narration } = player.session()
  if (answers.size > 0) return false
  const { runs, beside, moment } = player.getState()
  const compared = beside && runs[beside.index]
  return [player.run(), ...(compared ? [compared.run] : [])].some(({ plan, timeline }) => {
    // Whoever is past a question has written it just now, or passed over it.
    const passed = haltsOf(timeline).filter((halt) => isAfter(moment, halt.moment))
    return toldStops(plan, narration).some(
      (stop) => stop.ask !== undefined && passed.every((halt) => halt.stop !== stop),
    )
  })
}

/** What has become of these nodes since then is what the question asks for. */
export interface Hidden {
  readonly nodes: ReadonlySet<NodeId>
  readonly since: Micros
}

const nothing: Hidden = { nodes: new Set(), since: Infinity }

const hiddenIn = memoizeWeak(({ scenario }: Plan): Hidden => {
  const beat = scenario.beats?.find(({ hides }) => hides)
  return beat ? { nodes: new Set(beat.hides), since: msToMicros(beat.atMs) } : nothing
})

/** The same object as long as the same is hidden. */
export function hiddenAt(player: Player, at = player.getState().at): Hidden {
  const hidden = hiddenIn(player.run().plan)
  return at >= hidden.since && isOutcomeHidden(player) ? hidden : nothing
}
