import type { Algorithm } from './shared/definition.ts'
import { createLockingSandbox, createDeadlockRingSchedule, DETECTION_TIMING } from './shared/locking.ts'

export const algorithm: Algorithm = {
  name: 'Central deadlock detection',
  group: 'Locking and deadlock',
  family: 'Locking and deadlock',
  order: 30,
  keywords: 'global wait-for graph',
  summary: 'One site merges the wait-for graphs of all sites and aborts a transaction in each cycle.',
  scenarios: ['I10'],
  aliases: ['centralized deadlock detection', 'phantom deadlock', 'false deadlock'],
  terms: {
    'phantom deadlock':
      'a cycle that a detector finds in information from different times, although its edges never existed together',
  },
}

export const sandbox = createLockingSandbox(
  'central',
  'Ho and Ramamoorthy, 1982',
  // The cycle closes on another site than the detector's, so the detector learns of it late.
  (size) => createDeadlockRingSchedule(size, { isYoungestFirst: true }),
  { ...DETECTION_TIMING, pace: 92 },
)
