import { createTxnLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createTxnLockingSandbox(
  'wound-wait',
  'Rosenkrantz, Stearns and Lewis, 1978',
  createDeadlockRingSchedule,
)
