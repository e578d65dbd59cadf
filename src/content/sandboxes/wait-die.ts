import { createTxnLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createTxnLockingSandbox(
  'wait-die',
  'Rosenkrantz, Stearns and Lewis, 1978',
  createDeadlockRingSchedule,
)
