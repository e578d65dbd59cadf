import { createTxnLockingSandbox } from '../locking-sandbox.ts'

export const sandbox = createTxnLockingSandbox(
  'none',
  'Eswaran, Gray, Lorie and Traiger, 1976',
  () => 'r1(y) r2(y) w1(x) w3(y) r2(x) c1 c2 c3',
)
