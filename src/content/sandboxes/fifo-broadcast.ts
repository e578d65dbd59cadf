import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createBroadcastSandbox } from './shared/broadcast.ts'

export const algorithm: Algorithm = {
  name: 'FIFO broadcast',
  group: 'Broadcast',
  family: 'Ordered broadcast',
  order: 40,
  keywords: 'hold-back queue',
  summary: 'Sequence numbers make every node deliver each sender’s messages in the order they were sent.',
  scenarios: ['M4'],
  aliases: ['FIFO multicast', 'FIFO ordering'],
}

export const sandbox: AlgorithmSandbox = {
  ...createBroadcastSandbox({
    source: 'Hadzilacos and Toueg, 1994',
    defaultSize: 3,
    knobs: { order: 'fifo' },
    // The delays vary enough for a message to overtake the one before it.
    network: { delayMs: [60, 260] },
    workload: ['a', 'b', 'c'].map((value, i) => ({ atMs: 50 + 30 * i, node: 'n1', op: 'broadcast', value })),
    request: {
      label: 'Send two',
      create: (count, pickNode) =>
        ['a', 'b'].map((part) => ({ op: 'broadcast', node: pickNode(0), value: `m${count}${part}` })),
    },
  }),
  figure: { diagram: true },
}
