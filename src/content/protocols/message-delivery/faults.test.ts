import { expect } from 'vitest'
import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import type { ChannelClient, ChannelServer } from './definitions.ts'

/** Two clients send messages and charge requests over a lossy network. */
const options: Storms = {
  protocol,
  checks: 'all',
  weather: ({ pick }) => ({
    nodes: pick('nodes', [1, 1, 2]),
    network: { clientDelayMs: [1, 30], tail: { pct: 5, delayMs: [50, 300] }, lossPct: 5, duplicatePct: 10 },
    knobs: { clientTimeoutMs: 100, clientRetries: pick('retries', [0, 3, 10]) },
  }),
}

survives('no undetected gap, reordering, duplicate effect or lost acknowledged write', options)

/**
 * Long enough for a slow server to drain its backlog. It takes 30 ms per message while about 60 unacknowledged messages
 * are resent every 100 ms, so 2 s of faults can leave half a minute of work.
 */
const DRAIN_END_MS = 40_000

survives('with acknowledgements, all messages are delivered in send order', {
  protocol,
  pinned: { 1797811490: 'a slow server was still processing its backlog' },
  weather: ({ pick }) => ({
    nodes: pick('nodes', [1, 1, 2]),
    network: { clientDelayMs: [1, 30] },
    knobs: { acks: true, early: 'wait', clientTimeoutMs: 100 },
    endMs: DRAIN_END_MS,
  }),
  and({ world }) {
    const nodes = world.nodes.map(({ state }) => state)
    for (const { id, context } of nodes.filter(({ role }) => role === 'client')) {
      const { sent } = (context as ChannelClient).disk
      for (const server of nodes.filter(({ role }) => role === 'server')) {
        const delivered = chunkedSlice((server.context as ChannelServer).disk.effects)
        expect(
          delivered.filter(({ from, kind }) => from === id && kind === 'message').map((effect) => effect.id),
          `${id} to ${server.id}`,
        ).toEqual(chunkedSlice(sent).flatMap((message) => (message.to === server.id ? [message.id] : [])))
      }
    }
  },
})

survives('storing the key separately from the charge is safe if no server crashes', {
  ...options,
  weather: (rng) => ({
    ...options.weather?.(rng),
    kinds: protocol.tolerates.filter((kind) => !['crash', 'restart', 'diskFull'].includes(kind)),
    rulesOff: ['key-with-charge'],
    knobs: {
      keyComes: rng.pick('keyComes', ['after', 'before']),
      clientTimeoutMs: rng.pick('clientTimeoutMs', [100, 1000]),
      clientRetries: 10,
    },
  }),
  often: { charges: [10, ({ measure: getMetric }) => getMetric('charges')] },
})

breaks(options, {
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
