import { expect } from 'vitest'
import type { NodeView } from '../../../core/engine/world.ts'
import type { Weather } from '../testing/random-faults.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms, Survived } from '../testing/survives.ts'
import { getMembershipView } from './view.ts'
import { protocol } from './protocol.ts'
import type { HeartbeatNode } from './definitions.ts'

const fastKnobs = { beatMs: 60, timeoutMs: 200, leaseMs: 400, workMs: 40 }
/** The run ends well after the last fault, because a slow node is still processing its backlog. */
const stableNetwork: Weather = { network: { delayMs: [1, 20] }, endMs: 6000 }
const regressionSeeds = { 701143: 'n1 had been slow and was still processing old messages' }

const monitorOptions = (overrides: Weather = {}): Storms => ({
  protocol,
  weather: ({ pick }) => ({
    nodes: pick('nodes', [3, 4, 5]),
    knobs: { watch: 'first', ...fastKnobs },
    ...overrides,
  }),
})

const contextOf = (view: NodeView | undefined) => view?.state.context as HeartbeatNode
const ownersOf = ({ world }: Survived) => Object.entries(contextOf(world.nodes[0]).disk ?? {})

survives('no task has two owners at once', {
  ...monitorOptions(),
  often: {
    'tasks handed over': [0.5, (run) => ownersOf(run).reduce((sum, [, { term }]) => sum + term - 1, 0)],
  },
})

survives('every task has a lease holder again after the faults end', {
  ...monitorOptions(stableNetwork),
  pinned: regressionSeeds,
  and(run) {
    for (const [task, { node }] of ownersOf(run)) {
      const owner = contextOf(run.world.nodes.find(({ state }) => state.id === node))
      expect(
        owner.lease?.assignments.map((assignment) => assignment.task),
        `task ${task}`,
      ).toContain(task)
    }
  },
})

survives("every member's view is complete again after the faults end", {
  protocol,
  weather: ({ pick }) => ({
    ...stableNetwork,
    nodes: pick('nodes', [3, 4, 5]),
    knobs: { ...fastKnobs, watch: 'everyone', detector: 'timeout', timeoutMs: 300 },
  }),
  pinned: regressionSeeds,
  and({ world }) {
    for (const { state } of world.nodes.filter(({ client }) => !client)) {
      const context = state.context as HeartbeatNode
      expect(getMembershipView(context), state.id).toEqual(context.members)
    }
  },
})

breaks(monitorOptions(), {
  leases: { seed: 2, by: 'one-owner-per-task' },
  'count-from-request': { seed: 12, by: 'one-owner-per-task' },
  'look-before-work': { seed: 2, by: 'one-owner-per-task' },
})
