import { createLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createLockingSandbox('central', 'Ho and Ramamoorthy, 1982', createDeadlockRingSchedule)
