import { createLockingSandbox, createDeadlockRingSchedule } from '../locking-sandbox.ts'

export const sandbox = createLockingSandbox('edge-chasing', 'Chandy, Misra and Haas, 1983', createDeadlockRingSchedule)
