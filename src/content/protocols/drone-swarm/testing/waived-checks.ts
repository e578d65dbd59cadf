import { createPlan } from '../../../../core/engine/plan.ts'
import type { GivenUp } from '../../testing/waived-checks.ts'
import { protocol } from '../protocol.ts'

/** Waives leader liveness under a config warning: drones that time out between orders keep deposing controllers. */
export const getWaivedChecks: GivenUp = (scenario) => {
  const { config, nodes } = createPlan(scenario, protocol)
  return protocol.configWarnings?.(config, nodes.length).length ? ['somebody-leads'] : []
}
