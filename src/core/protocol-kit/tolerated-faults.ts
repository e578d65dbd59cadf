import type { Protocol } from '../engine/protocol.ts'

/**
 * All faults except storage loss (`wipe`, `noFsync`) and forged messages (`tamper`), which crash-recovery protocols do
 * not tolerate. For example, a server that loses its stored vote can vote twice.
 */
export const DEFAULT_TOLERATED_FAULTS: Protocol['tolerates'] = [
  'crash',
  'restart',
  'pause',
  'slow',
  'skew',
  'drift',
  'partition',
  'cut',
  'slowLink',
  'lossy',
  'bandwidth',
  'drop',
  'duplicate',
  'hold',
  'timeout',
  'diskFull',
]
