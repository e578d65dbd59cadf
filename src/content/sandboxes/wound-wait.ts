import { createLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createLockingSandbox(
  'wound-wait',
  'Rosenkrantz, Stearns and Lewis, 1978',
  createDeadlockRingSchedule,
)
