import { expect } from 'vitest'
import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import type { Client, Server } from './definitions.ts'

/** Two clients that send and charge. */
const storms: Storms = {
  protocol,
  checks: 'all',
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [1, 1, 2]),
    network: { clientDelayMs: [1, 30], tail: { pct: 5, delayMs: [50, 300] }, lossPct: 5, duplicatePct: 10 },
    knobs: { clientTimeoutMs: 100, clientRetries: one('retries', [0, 3, 10]) },
  }),
}

survives('no gap unnoticed, nothing out of order, nothing done twice, nothing acknowledged lost', storms)

/**
 * A server that is slow takes 30 ms for each thing that comes, while some 60 messages without an acknowledgement come again every 100 ms:
 * after 2 s, when all faults are over, there can be work for half a minute. That is done before anything is said of what has arrived.
 */
const UNTIL_ALL_IS_DONE_MS = 40_000

survives('acknowledged messages all arrive, in the order in which they were sent', {
  protocol,
  pinned: { 1797811490: 'a server that had been slow was still at what had come by then' },
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [1, 1, 2]),
    network: { clientDelayMs: [1, 30] },
    knobs: { acks: true, early: 'wait', clientTimeoutMs: 100 },
    endMs: UNTIL_ALL_IS_DONE_MS,
  }),
  and({ world }) {
    const nodes = world.nodes.map(({ state: now }) => now)
    for (const { id, context } of nodes.filter(({ role }) => role === 'client')) {
      const { sent } = (context as Client).disk
      for (const server of nodes.filter(({ role }) => role === 'server')) {
        const shown = chunkedSlice((server.context as Server).disk.effects)
        expect(
          shown.filter(({ from, does }) => from === id && does === 'message').map((each) => each.id),
          `${id} to ${server.id}`,
        ).toEqual(chunkedSlice(sent).flatMap((each) => (each.to === server.id ? [each.id] : [])))
      }
    }
  },
})

survives('where no server crashes, a key that is stored apart from its charge does no harm', {
  ...storms,
  weather: (dice) => ({
    ...storms.weather?.(dice),
    kinds: protocol.tolerates.filter((kind) => !['crash', 'restart', 'diskFull'].includes(kind)),
    rulesOff: ['key-with-charge'],
    knobs: {
      keyComes: dice.pick('keyComes', ['after', 'before']),
      clientTimeoutMs: dice.pick('clientTimeoutMs', [100, 1000]),
      clientRetries: 10,
    },
  }),
  often: { charges: [10, ({ measure }) => measure('charges')] },
})

breaks(storms, {
  numbers: { seed: 1, by: 'no-silent-gaps' },
  keys: { seed: 1, by: 'no-duplicate-effects' },
  'key-with-charge': { seed: 33, by: 'no-duplicate-effects' },
  'the key before its charge': {
    seed: 28,
    by: 'acked-writes-survive',
    rulesOff: ['key-with-charge'],
    knobs: { keyComes: 'before' },
  },
})
