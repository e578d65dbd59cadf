import { createTxnLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createTxnLockingSandbox(
  'edge-chasing',
  'Chandy, Misra and Haas, 1983',
  createDeadlockRingSchedule,
)
