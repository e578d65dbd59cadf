import type { Plan } from '../../../core/engine/plan.ts'
import type { World } from '../../../core/engine/world.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import type { Action } from './actions/action.ts'
import { linkActions } from './actions/link.ts'
import { messageActions } from './actions/message.ts'
import { nodeActions } from './actions/node.ts'
import { regionActions } from './actions/region.ts'
import { flightOf } from './intervention-builders.ts'

/** Everything that can be done to it now. Empty where it is gone: a message that has arrived, say. */
export function actionsFor(target: StageTarget, world: World, plan: Plan): readonly Action[] {
  switch (target.kind) {
    case 'node':
      return nodeActions(target.id, world, plan)
    case 'message': {
      const flight = flightOf(target.messageId, world)
      return flight ? messageActions(flight, world) : []
    }
    case 'link':
      return linkActions(target.from, target.to, world, plan)
    case 'region':
      return regionActions(target.nodes, world)
  }
}
