import { createPlan } from '../../../../core/engine/plan.ts'
import type { GivenUp } from '../../testing/waived-checks.ts'
import { protocol } from '../protocol.ts'

/** Drones that lose patience between two orders depose one controller after the other: the protocol doubts such settings. */
export const givenUp: GivenUp = (scenario) => {
  const { config, nodes } = createPlan(scenario, protocol)
  return protocol.configWarnings?.(config, nodes.length).length ? ['somebody-leads'] : []
}
