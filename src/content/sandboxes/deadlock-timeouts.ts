import type { Algorithm } from './shared/definition.ts'
import { createLockingSandbox } from './shared/locking.ts'

export const algorithm: Algorithm = {
  name: 'Deadlock timeouts',
  group: 'Locking and deadlock',
  family: 'Locking and deadlock',
  order: 20,
  keywords: 'lock wait timeout',
  summary: 'A transaction that waits too long for a lock is aborted, whether or not it is deadlocked.',
  scenarios: ['I9'],
}

export const sandbox = createLockingSandbox(
  'timeout',
  'Bernstein, Hadzilacos and Goodman, 1987',
  () => 'r1(y) r2(y) w1(y) - w2(y)',
)
