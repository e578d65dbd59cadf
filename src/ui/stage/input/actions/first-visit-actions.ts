import type { RunPlan } from '#core/engine/plan.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { getNodeName } from '#view-model/scene/text/format.ts'
import { isLinkBlocked } from '#view-model/scene/network/link-model.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { getMenuActions } from './target-actions.ts'
import { buildLinkCutOrHeal, buildPartitionIntervention } from '../interventions.ts'
import type { InterventionMenuAction } from './menu-action.ts'

/** Returns the short menu that first-time visitors get for a node, link or message: one or two actions. */
export function getFirstVisitActions(
  target: StageClickTarget,
  world: WorldSnapshot,
  plan: RunPlan,
): readonly InterventionMenuAction[] {
  if (target.kind === 'link') {
    const intervention = buildLinkCutOrHeal(target.from, target.to, world)
    const heal = 'from' in intervention ? 'Heal link' : 'Heal partition'
    return [{ id: 'link', label: intervention.do === 'cut' ? 'Cut link' : heal, intervention }]
  }
  const actions = getMenuActions(target, world, plan)
  if (target.kind !== 'node') return actions.filter(({ id }) => id === 'drop')

  const node = getNodeName(plan, target.id)
  const isIsolated = world.nodes.every(
    ({ client, state }) => client || state.id === target.id || isLinkBlocked(target.id, state.id, world),
  )
  // Clients still reach an isolated server. A client has no such action, so it is partitioned from all nodes.
  const isolation =
    actions.find(({ id }) => id === 'cutOff')?.intervention ?? buildPartitionIntervention([target.id], world)
  return [
    ...actions.flatMap(({ id, intervention }) =>
      id === 'crash' || id === 'restart'
        ? { id, label: `${id === 'crash' ? 'Kill' : 'Restart'} ${node}`, intervention }
        : [],
    ),
    isIsolated
      ? { id: 'heal', label: 'Heal network', intervention: { do: 'heal' } }
      : { id: 'isolate', label: `Isolate ${node}`, intervention: isolation },
  ]
}
