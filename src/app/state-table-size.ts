import type { RunPlan } from '../core/engine/plan.ts'
import type { Scenario } from '../core/engine/scenario/schema.ts'

export type StateTableSize = NonNullable<NonNullable<Scenario['stage']>['table']>

/** The table is closed unless the scenario makes it a part of its figure. */
export const getDefaultStateTableSize = ({ scenario, protocol }: RunPlan): StateTableSize =>
  (protocol.tape ? undefined : scenario.stage?.table) ?? 'closed'
