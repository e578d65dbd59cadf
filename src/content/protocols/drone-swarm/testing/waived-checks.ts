import { createRunPlan } from '../../../../core/engine/plan.ts'
import type { WaivedChecksGetter } from '../../testing/waived-checks.ts'
import { protocol } from '../protocol.ts'

/** Waives the leader election check if drones can time out between two orders, which causes endless elections. */
export const getWaivedChecks: WaivedChecksGetter = (scenario) => {
  const { config, nodes } = createRunPlan(scenario, protocol)
  return protocol.configWarnings?.(config, nodes.length).length ? ['somebody-leads'] : []
}
