import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import { getLiveSuccessor } from './rules/lookup.ts'
import type { ChordPeer } from './definitions.ts'

/** The links have no random loss, because one lost reply makes a peer suspect a healthy peer for a while. */
const options: Storms = {
  protocol,
  weather: ({ pick }) => ({
    nodes: pick('nodes', [5, 9, 16]),
    network: { delayMs: [1, 20], clientDelayMs: [1, 10] },
  }),
}

survives('a single failure leaves every peer with a successor', {
  ...options,
  share: 0.3,
  often: { 'searches answered': [40, ({ measure: getMetric }) => getMetric('ok')] },
})

/** No partitions: as in the paper's protocol, they can split the ring in two or make it loop twice. */
survives('the ring stabilizes after crashed peers restart', {
  ...options,
  share: 0.2,
  weather: (rng) => ({
    ...options.weather?.(rng),
    kinds: ['crash', 'restart', 'drop', 'duplicate', 'hold'],
    endMs: 12_000,
  }),
  and({ world }) {
    const peers = world.nodes.flatMap(({ state, client }) =>
      client || state.up !== 'up' ? [] : [state.context as ChordPeer],
    )
    const expected = peers.map((_, i) => peers[(i + 1) % peers.length]?.self)
    if (peers.length > 1) expect(peers.map(getLiveSuccessor)).toEqual(expected)
  },
})

breaks(options, {
  fingers: { seed: 19, by: 'halves-the-way' },
  'several-successors': { seed: 1, by: 'one-death-parts-nobody' },
})
