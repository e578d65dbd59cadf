import { expect } from 'vitest'
import type { NodeView } from '../../../core/engine/world.ts'
import type { Weather } from '../testing/random-faults.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms, Survived } from '../testing/survives.ts'
import { viewOf } from './view.ts'
import { protocol } from './protocol.ts'
import type { Node } from './definitions.ts'

const quick = { beatMs: 60, timeoutMs: 200, leaseMs: 400, workMs: 40 }
/** A node that was slow hears what has waited for it long after the last fault: the end is later than that. */
const steady: Weather = { network: { delayMs: [1, 20] }, endMs: 6000 }
const pinned = { 701143: 'n1 had been slow, and still heard what was said long before' }

/** A monitor and its workers. */
const shop = (more: Weather = {}): Storms => ({
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [3, 4, 5]),
    knobs: { watch: 'first', ...quick },
    ...more,
  }),
})

const contextOf = (view: NodeView | undefined) => view?.state.context as Node
const ownersOf = ({ world }: Survived) => Object.entries(contextOf(world.nodes[0]).disk ?? {})

survives('no task is worked on by two', {
  ...shop(),
  often: {
    'tasks handed over': [0.5, (run) => ownersOf(run).reduce((sum, [, { term }]) => sum + term - 1, 0)],
  },
})

survives('once the faults are over every task is worked on again', {
  ...shop(steady),
  pinned,
  and(run) {
    for (const [task, { node }] of ownersOf(run)) {
      const owner = contextOf(run.world.nodes.find(({ state: now }) => now.id === node))
      expect(
        owner.lease?.loans.map((loan) => loan.task),
        `task ${task}`,
      ).toContain(task)
    }
  },
})

survives('once the faults are over all members see all members', {
  protocol,
  weather: ({ pick: one }) => ({
    ...steady,
    nodes: one('nodes', [3, 4, 5]),
    knobs: { ...quick, watch: 'everyone', detector: 'timeout', timeoutMs: 300 },
  }),
  pinned,
  and({ world }) {
    for (const { state: now } of world.nodes.filter(({ client }) => !client)) {
      const context = now.context as Node
      expect(viewOf(context), now.id).toEqual(context.members)
    }
  },
})

breaks(shop(), {
  leases: { seed: 2, by: 'one-owner-per-task' },
  'count-from-request': { seed: 12, by: 'one-owner-per-task' },
  'look-before-work': { seed: 2, by: 'one-owner-per-task' },
})
