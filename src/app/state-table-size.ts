import type { RunPlan } from '../core/engine/plan.ts'
import type { Scenario } from '../core/engine/scenario/schema.ts'
import { hasProtocolOverlay } from '../ui/stage/overlay-registry.ts'
import { usesRingLayout } from '../view-model/scene/layout/ring/threshold.ts'

export type StateTableSize = NonNullable<NonNullable<Scenario['stage']>['table']>

/** With more nodes than this, their labels need the whole width, unless they form a ring. */
const MAX_NODES_BESIDE_TABLE = 7

export const STATE_TABLE_MEDIA_QUERY = '(min-width: 1400px)'

export function getDefaultStateTableSize({ scenario, protocol, nodes }: RunPlan, hasRoom: boolean): StateTableSize {
  if (protocol.tape) return 'closed'
  if (scenario.stage?.table) return scenario.stage.table
  if (scenario.sandbox) return scenario.stage?.diagram ? 'closed' : 'open'
  const hasManyNames = nodes.length > MAX_NODES_BESIDE_TABLE && !usesRingLayout(nodes.length)
  const isCrowded = hasManyNames || hasProtocolOverlay(protocol) || nodes.some(({ region }) => region)
  return isCrowded || !hasRoom ? 'closed' : 'open'
}
