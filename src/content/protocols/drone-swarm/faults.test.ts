import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { Weather } from '../testing/random-faults.ts'
import type { Survived } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import type { Member } from './definitions.ts'

/** Orders ten times as fast as in a lesson. */
const weather = ({ integer }: KeyedRng): Weather => ({
  nodes: integer('members', 3, 7),
  clients: 0,
  workload: [],
  untilMs: 3000,
  endMs: 4500,
  network: { delayMs: [1, 15], tail: { pct: 5, delayMs: [50, 250] }, lossPct: 2, duplicatePct: 5 },
  knobs: { withoutOrders: 'elect', orderEveryMs: 50, orderLastsMs: 200, electionTimeoutMs: [60, 120] },
})

const dronesOf = ({ world }: Survived) => world.nodes.slice(1).map(({ state: now }) => now.context as Member)

survives('one controller a term, no old orders and no way back, whatever is tolerated', {
  protocol,
  weather,
  often: { terms: [10, (run) => Math.max(...dronesOf(run).map(({ disk }) => disk.term))] },
})

survives('once the faults are over every drone acts again', {
  protocol,
  weather: (dice) => ({ ...weather(dice), network: { delayMs: [1, 15] } }),
  and: (run) => expect(dronesOf(run).filter(({ acts }) => !acts)).toEqual([]),
})

breaks(
  { protocol, weather },
  {
    'orders-expire': { seed: 1, by: 'no-old-orders' },
    'old-terms-are-refused': { seed: 1, by: 'no-way-back' },
    'one-vote-per-term': { seed: 4, by: 'one-controller-per-term' },
    'vote-is-durable': { seed: 124, by: 'one-controller-per-term' },
    'majority-of-all': { seed: 3, by: 'one-controller-per-term' },
  },
)
