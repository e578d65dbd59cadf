import type { Algorithm } from '../algorithm-sandbox.ts'
import { createTxnLockingSandbox } from '../locking-sandbox.ts'

export const algorithm: Algorithm = {
  name: 'Deadlock timeouts',
  group: 'Locking and deadlock',
  order: 20,
  keywords: 'lock wait timeout',
  summary: 'A transaction that waits too long for a lock is aborted, whether or not it is deadlocked.',
  scenarios: ['I9'],
}

export const sandbox = createTxnLockingSandbox(
  'timeout',
  'Bernstein, Hadzilacos and Goodman, 1987',
  () => 'r1(y) r2(y) w1(y) - w2(y)',
)
