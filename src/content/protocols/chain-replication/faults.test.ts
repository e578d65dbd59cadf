import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms, Survived } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import type { Node } from './definitions.ts'

/**
 * Quick enough for several failures a run, on links that lose nothing by themselves. Long after the last fault clients still ask what
 * they could not ask during it, and a master that was slow still hears what has waited for it: the end is later than both.
 */
const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [3, 4, 5]),
    network: { delayMs: [1, 20], clientDelayMs: [1, 10] },
    knobs: {
      repairedBy: 'neighbour',
      beatMs: 50,
      timeoutMs: 150,
      leaseMs: 200,
      resendMs: 100,
      clientTimeoutMs: 250,
      clientRetries: 1,
    },
    endMs: 8000,
  }),
}

const clientsStillAsked = 'clients still had much to ask when the servers were compared'

const lineupOf = ({ world }: Survived) => {
  const [master] = world.nodes.map(({ state: now }) => now.context as Node)
  return master?.disk.lineup ?? { epoch: 0, chain: [], full: 0 }
}

survives('clients see one register, and once the faults are over all servers are in the chain and agree', {
  ...storms,
  checks: ['linearizable', 'acked-writes-survive', 'replicas-converge'],
  often: {
    'operations answered': [50, ({ measure }) => measure('ok')],
    'new chains': [2, (run) => lineupOf(run).epoch - 1],
  },
  pinned: {
    701113: clientsStillAsked,
    701117: clientsStillAsked,
    701143: 'n1 had been slow, and still heard what was said long before',
    702205: clientsStillAsked,
  },
  and(run) {
    const { chain, full } = lineupOf(run)
    const servers = run.world.nodes.filter(({ client }) => !client)
    expect([chain.length, full]).toEqual([servers.length - 1, servers.length - 1])
  },
})

breaks(storms, {
  'resend-after-repair': { seed: 2, by: 'update-propagation' },
  'tail-has-lease': { seed: 8, by: 'queries-see-acknowledged' },
})
