import type { NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { StageOptions } from '../../core/engine/scenario.ts'
import type { World } from '../../core/engine/world.ts'
import { faceOf } from './node-face.ts'
import { roleText } from './nodes.ts'

/** What a scenario's `stage` changes in what is drawn. Nothing of it changes what happens. */

const worlds = memoizeWeak((world: World, plan: Plan): World => {
  const without = new Set(plan.scenario.stage?.without)
  const nodes = world.nodes.filter(
    ({ state: now, client }) => !without.has(now.id) && (client || !without.has(roleText(faceOf(plan.protocol, now)))),
  )
  const covered = coveredIn(plan)
  if (!covered) return { ...world, nodes }
  // A crack would tell who is cut off.
  const links = world.links.filter(({ from, to }) => !covered.has(from) && !covered.has(to))
  return { ...world, nodes, links, sides: [] }
})

/** Without those who are left off the stage, and without the cuts that are covered. */
export const onStage = (world: World, plan: Plan): World =>
  plan.scenario.stage?.without || coveredIn(plan) ? worlds(world, plan) : world

/** A thread would tell what has become of those who are covered. */
export const hasThread = (plan: Plan): boolean => plan.scenario.stage?.thread !== false && !coveredIn(plan)

const covers = memoizeWeak((staging: StageOptions): ReadonlySet<NodeId> => new Set(staging.covered))

/** Of whom nothing is shown but that they are there; the same set each time. Undefined: the scenario covers nobody. */
export function coveredIn({ scenario: { stage } }: Plan): ReadonlySet<NodeId> | undefined {
  return stage?.covered?.length ? covers(stage) : undefined
}
