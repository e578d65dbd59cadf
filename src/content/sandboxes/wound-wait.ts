import type { Algorithm } from './shared/definition.ts'
import { createLockingSandbox, createDeadlockRingSchedule } from './shared/locking.ts'

export const algorithm: Algorithm = {
  name: 'Wound-wait',
  group: 'Locking and deadlock',
  family: 'Locking and deadlock',
  order: 60,
  keywords: 'deadlock prevention',
  summary: 'An older transaction aborts a younger one that blocks it. A younger one waits for an older one.',
  scenarios: ['I12'],
  terms: {
    'wound-wait':
      'a rule that prevents deadlocks: an older transaction aborts a younger one that blocks it, and a younger one waits',
  },
}

export const sandbox = createLockingSandbox(
  'wound-wait',
  'Rosenkrantz, Stearns and Lewis, 1978',
  createDeadlockRingSchedule,
)
