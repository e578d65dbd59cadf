import { expect } from 'vitest'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import { successorOf } from './rules/searching.ts'
import type { Peer } from './definitions.ts'

/** On links that lose nothing by themselves: who misses an answer passes a peer over for a while, though it is well. */
const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [5, 9, 16]),
    network: { delayMs: [1, 20], clientDelayMs: [1, 10] },
  }),
}

survives('nobody is parted from all others by one death', {
  ...storms,
  share: 0.3,
  often: { 'searches answered': [40, ({ measure }) => measure('ok')] },
})

/** Not after a cut: in the paper’s protocol, too, two circles may come of one, or one that goes round twice. */
survives('once the dead are back, all stand in one circle again', {
  ...storms,
  share: 0.2,
  weather: (dice) => ({
    ...storms.weather?.(dice),
    kinds: ['crash', 'restart', 'drop', 'duplicate', 'hold'],
    endMs: 12_000,
  }),
  and({ world }) {
    const peers = world.nodes.flatMap(({ state: now, client }) =>
      client || now.up !== 'up' ? [] : [now.context as Peer],
    )
    const following = peers.map((_, i) => peers[(i + 1) % peers.length]?.self)
    if (peers.length > 1) expect(peers.map(successorOf)).toEqual(following)
  },
})

breaks(storms, {
  fingers: { seed: 19, by: 'halves-the-way' },
  'several-successors': { seed: 1, by: 'one-death-parts-nobody' },
})
