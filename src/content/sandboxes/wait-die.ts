import type { Algorithm } from './shared/definition.ts'
import { createLockingSandbox, createDeadlockRingSchedule } from './shared/locking.ts'

export const algorithm: Algorithm = {
  name: 'Wait-die',
  group: 'Locking and deadlock',
  family: 'Locking and deadlock',
  order: 50,
  keywords: 'deadlock prevention',
  summary: 'An older transaction waits for a younger one. A younger one aborts instead of waiting for an older one.',
  scenarios: ['I12'],
  terms: {
    'wait-die':
      'a rule that prevents deadlocks: an older transaction waits for a younger one, but a younger one aborts instead of waiting',
  },
}

export const sandbox = createLockingSandbox(
  'wait-die',
  'Rosenkrantz, Stearns and Lewis, 1978',
  createDeadlockRingSchedule,
)
