import { createRunPlan } from '../../../../core/engine/run-plan.ts'
import type { GetWaivedChecks } from '../../testing/waived-checks.ts'
import { protocol } from '../protocol.ts'

/** Waives leader liveness under a config warning: drones that time out between orders keep deposing controllers. */
export const getWaivedChecks: GetWaivedChecks = (scenario) => {
  const { config, nodes } = createRunPlan(scenario, protocol)
  return protocol.configWarnings?.(config, nodes.length).length ? ['somebody-leads'] : []
}
