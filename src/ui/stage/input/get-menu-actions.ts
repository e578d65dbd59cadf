import type { Plan } from '../../../core/engine/run-plan.ts'
import type { World } from '../../../core/engine/world-snapshot-types.ts'
import type { StageClickTarget } from '../../state/stage-target.ts'
import type { InterventionMenuAction } from './actions/menu-action.ts'
import { getLinkMenuActions } from './actions/link-actions.ts'
import { getMessageMenuActions } from './actions/message-actions.ts'
import { getNodeMenuActions } from './actions/node-actions.ts'
import { strings } from './actions/strings.ts'
import { buildRegionIsolationToggle, findInterceptableMessage, isRegionIsolated } from './intervention-builders.ts'

/** Returns the actions available for a target. Empty if the target is gone, such as a delivered message. */
export function getMenuActions(target: StageClickTarget, world: World, plan: Plan): readonly InterventionMenuAction[] {
  switch (target.kind) {
    case 'node':
      return getNodeMenuActions(target.id, world, plan)
    case 'message': {
      const message = findInterceptableMessage(target.messageId, world)
      return message ? getMessageMenuActions(message, world) : []
    }
    case 'link':
      return getLinkMenuActions(target.from, target.to, world, plan)
    case 'region': {
      const label = isRegionIsolated(target.nodes, world) ? strings.reconnectRegion() : strings.cutOffRegion()
      return [{ id: 'region', label, intervention: buildRegionIsolationToggle(target.nodes, world) }]
    }
  }
}
