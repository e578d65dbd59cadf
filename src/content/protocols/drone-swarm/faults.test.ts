import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { Weather } from '../testing/random-faults.ts'
import type { Survived } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import type { SwarmMember } from './definitions.ts'

/** Sends orders ten times as often as the default. */
const overrides = ({ integer }: KeyedRng): Weather => ({
  nodes: integer('members', 3, 7),
  clients: 0,
  workload: [],
  untilMs: 3000,
  endMs: 4500,
  network: { delayMs: [1, 15], tail: { pct: 5, delayMs: [50, 250] }, lossPct: 2, duplicatePct: 5 },
  knobs: { withoutOrders: 'elect', orderEveryMs: 50, orderLastsMs: 200, electionTimeoutMs: [60, 120] },
})

const getDrones = ({ world }: Survived) => world.nodes.slice(1).map(({ state }) => state.context as SwarmMember)

survives('the invariants hold under tolerated faults', {
  protocol,
  weather: overrides,
  often: { terms: [10, (run) => Math.max(...getDrones(run).map(({ disk }) => disk.term))] },
})

survives('every drone acts again after the faults end', {
  protocol,
  weather: (rng) => ({ ...overrides(rng), network: { delayMs: [1, 15] } }),
  and: (run) => expect(getDrones(run).filter(({ isActing }) => !isActing)).toEqual([]),
})

breaks(
  { protocol, weather: overrides },
  {
    'orders-expire': { seed: 1, by: 'no-old-orders' },
    'old-terms-are-refused': { seed: 1, by: 'no-way-back' },
    'one-vote-per-term': { seed: 4, by: 'one-controller-per-term' },
    'vote-is-durable': { seed: 124, by: 'one-controller-per-term' },
    'majority-of-all': { seed: 3, by: 'one-controller-per-term' },
  },
)
