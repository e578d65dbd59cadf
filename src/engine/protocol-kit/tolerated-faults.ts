import type { Protocol } from '#engine/simulator/protocol.ts'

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

/** The faults that only delay messages and nodes. An asynchronous model with reliable links allows all of them. */
export const DELAY_ONLY_FAULTS: Protocol['tolerates'] = [
  'pause',
  'slow',
  'skew',
  'drift',
  'partition',
  'cut',
  'slowLink',
  'bandwidth',
  'hold',
]

/** Returns the largest drift at which a slow holder's lease still ends before a fast grantor's lease plus the margin. */
export const getLeaseDriftBoundPpm = (lease: number, margin: number): number =>
  Math.floor((1_000_000 * margin) / (2 * lease + margin))
