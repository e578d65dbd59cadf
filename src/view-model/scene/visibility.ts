import type { NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { StageOptions } from '../../core/engine/scenario.ts'
import type { World } from '../../core/engine/world.ts'
import { getNodeView } from './protocol-view-cache.ts'
import { formatRole } from './node-model.ts'

const filterWorld = memoizeWeak((world: World, plan: Plan): World => {
  const omitted = new Set(plan.scenario.stage?.without)
  const nodes = world.nodes.filter(
    ({ state, client }) =>
      !omitted.has(state.id) && (client || !omitted.has(formatRole(getNodeView(plan.protocol, state)))),
  )
  const covered = getCoveredNodes(plan)
  if (!covered) return { ...world, nodes }
  // Hide the partition too: a crack would reveal which nodes are cut off.
  const links = world.links.filter(({ from, to }) => !covered.has(from) && !covered.has(to))
  return { ...world, nodes, links, sides: [] }
})

/** Returns the world without the nodes in `stage.without`, and without link faults that reveal covered nodes. */
export const getVisibleWorld = (world: World, plan: Plan): World =>
  plan.scenario.stage?.without || getCoveredNodes(plan) ? filterWorld(world, plan) : world

/** Returns true if the conflict line may be drawn. It is hidden if the scenario covers nodes, as it reveals their state. */
export const showsConflictLine = (plan: Plan): boolean =>
  plan.scenario.stage?.thread !== false && !getCoveredNodes(plan)

const toCoveredSet = memoizeWeak((options: StageOptions): ReadonlySet<NodeId> => new Set(options.covered))

/** Returns the nodes whose state the scenario hides (always the same set object), or `undefined` if there are none. */
export function getCoveredNodes({ scenario: { stage } }: Plan): ReadonlySet<NodeId> | undefined {
  return stage?.covered?.length ? toCoveredSet(stage) : undefined
}
