import { createLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createLockingSandbox(
  'wait-die',
  'Rosenkrantz, Stearns and Lewis, 1978',
  createDeadlockRingSchedule,
)
