import { createTxnLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createTxnLockingSandbox('central', 'Ho and Ramamoorthy, 1982', createDeadlockRingSchedule)
