import type { Plan } from '../../../core/engine/plan.ts'
import type { World } from '../../../core/engine/world.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import type { MenuAction } from './actions/menu-action.ts'
import { getLinkActions } from './actions/link-actions.ts'
import { getMessageActions } from './actions/message-actions.ts'
import { getNodeActions } from './actions/node-actions.ts'
import { strings } from './actions/strings.ts'
import { buildRegionToggle, findInterceptableMessage, isRegionIsolated } from './intervention-builders.ts'

/** Returns the actions available for a target. Empty if the target is gone, such as a delivered message. */
export function getMenuActions(target: StageTarget, world: World, plan: Plan): readonly MenuAction[] {
  switch (target.kind) {
    case 'node':
      return getNodeActions(target.id, world, plan)
    case 'message': {
      const message = findInterceptableMessage(target.messageId, world)
      return message ? getMessageActions(message, world) : []
    }
    case 'link':
      return getLinkActions(target.from, target.to, world, plan)
    case 'region': {
      const label = isRegionIsolated(target.nodes, world) ? strings.reconnectRegion() : strings.cutOffRegion()
      return [{ id: 'region', label, intervention: buildRegionToggle(target.nodes, world) }]
    }
  }
}
