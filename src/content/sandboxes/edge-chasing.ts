import type { Algorithm } from './shared/definition.ts'
import { createLockingSandbox, createDeadlockRingSchedule, DETECTION_TIMING } from './shared/locking.ts'

export const algorithm: Algorithm = {
  name: 'Edge chasing',
  group: 'Locking and deadlock',
  family: 'Locking and deadlock',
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

export const sandbox = createLockingSandbox(
  'edge-chasing',
  'Chandy, Misra and Haas, 1983',
  createDeadlockRingSchedule,
  DETECTION_TIMING,
)
