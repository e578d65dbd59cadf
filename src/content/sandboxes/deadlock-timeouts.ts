import { createTxnLockingSandbox } from '../locking-sandbox.ts'

export const sandbox = createTxnLockingSandbox(
  'timeout',
  'Bernstein, Hadzilacos and Goodman, 1987',
  () => 'r1(y) r2(y) w1(y) - w2(y)',
)
