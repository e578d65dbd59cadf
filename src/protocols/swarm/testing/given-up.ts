import { makePlan } from '../../../engine/plan.ts'
import type { GivenUp } from '../../testing/given-up.ts'
import { protocol } from '../protocol.ts'

/** Drones that lose patience between two orders depose one controller after the other: the protocol doubts such settings. */
export const givenUp: GivenUp = (scenario) => {
  const { config, nodes } = makePlan(scenario, protocol)
  return protocol.doubts?.(config, nodes.length).length ? ['somebody-leads'] : []
}
