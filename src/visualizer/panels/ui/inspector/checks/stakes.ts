import type { Scenario } from '#core/engine/scenario/schema.ts'
import type { Player } from '#runtime/player/player.ts'
import { describeImpactMetric } from '#view-model/narration/phrases.ts'
import { getImpactMetricAt } from '#view-model/narration/visible-state.ts'
import { toSentence } from '#view-model/scene/text/event-sentences.ts'

/** Returns true if a scenario's failure violates no guarantee, such as an outage. Only its stakes measure that failure. */
export const isAboutStakes = ({ stakes, expect, sandbox }: Scenario): boolean =>
  stakes !== undefined && !sandbox && expect.length > 0 && expect.every((expectation) => !('check' in expectation))

/** Returns a sentence on the stakes at the playhead, such as “Six healthy drones are idle.” */
export function describeCurrentStakes(player: Player): string | undefined {
  const run = player.run()
  const count = getImpactMetricAt(run, player.getState().moment)
  return count === null ? undefined : toSentence(describeImpactMetric(run.plan.scenario.stakes?.now, count))
}
