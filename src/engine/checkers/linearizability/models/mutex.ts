import { isRejectedCasOrLockCall } from '../problem.ts'
import { ILLEGAL_MODEL_STATE, type SequentialModel } from './sequential-model.ts'

const FREE = 0
const HELD = 1

const ACQUIRE = 0
const RELEASE = 1
const FAILED_ACQUIRE = 2
const FAILED_RELEASE = 3

/** Creates the model of a lock that starts free. The model does not track which process holds the lock. */
export const createMutexModel = (): SequentialModel => ({
  initialStates: [FREE],
  completedOp(call) {
    if (call.kind === 'acquire') return isRejectedCasOrLockCall(call) ? FAILED_ACQUIRE : ACQUIRE
    return isRejectedCasOrLockCall(call) ? FAILED_RELEASE : RELEASE
  },
  pendingOp: ({ kind }) => (kind === 'acquire' ? ACQUIRE : RELEASE),
  step(state, op) {
    const required = op === ACQUIRE || op === FAILED_RELEASE ? FREE : HELD
    if (state !== required) return ILLEGAL_MODEL_STATE
    return op === ACQUIRE ? HELD : op === RELEASE ? FREE : state
  },
  isReadOnly: (op) => op >= FAILED_ACQUIRE,
  mayEnable: () => true,
  enablersOf: () => [],
  isUnobserved: () => false,
})
