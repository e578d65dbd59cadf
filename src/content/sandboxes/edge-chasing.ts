import type { Algorithm } from '../algorithm-sandbox.ts'
import { createTxnLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const algorithm: Algorithm = {
  name: 'Edge chasing',
  group: 'Locking and deadlock',
  order: 40,
  keywords: 'Chandy–Misra–Haas',
  summary: 'Probes follow the edges of the wait-for graph. A probe that returns to its initiator has found a cycle.',
  scenarios: ['I11'],
  aliases: ['Chandy–Misra–Haas', 'Chandy-Misra', 'CMH', 'distributed deadlock detection'],
  terms: {
    'edge chasing':
      'detecting a deadlock by sending probes along wait-for edges; a probe that returns to its initiator has found a cycle',
  },
}

export const sandbox = createTxnLockingSandbox(
  'edge-chasing',
  'Chandy, Misra and Haas, 1983',
  createDeadlockRingSchedule,
)
