import type { Algorithm, AlgorithmSandbox } from '#content/sandbox-kit/definition.ts'
import { createLockingSandbox, createDeadlockRingSchedule, DETECTION_TIMING } from './shared/locking.ts'
import { click, drop, note } from '#content/sandbox-kit/tasks.ts'

export const algorithm: Algorithm = {
  name: 'Central deadlock detection',
  family: 'Locking and deadlock',
  keywords: 'global wait-for graph',
  summary: 'One site merges the wait-for graphs of all sites and aborts a transaction in each cycle.',
  scenarios: ['central-deadlock-detection'],
  aliases: ['centralized deadlock detection', 'phantom deadlock', 'false deadlock'],
  terms: {
    'phantom deadlock':
      'a cycle that a detector finds in information from different times, although its edges never existed together',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createLockingSandbox(
    'central',
    'Ho and Ramamoorthy, 1982',
    // The cycle closes on another site than the detector's, so the detector learns of it late.
    (size) => createDeadlockRingSchedule(size, { isYoungestFirst: true }),
    { ...DETECTION_TIMING, pace: 92 },
  ),
  keyEvents: ['waits', 'suspects', 'detects', 'aborts', 'commits'],
  tasks: [
    {
      text: 'Click Try deadlock. Watch the detector find the cycle.',
      steps: [click('Try deadlock'), note('detects')],
      answer: '{node} finds the cycle {cycle} and aborts {txn}.',
    },
    {
      text: 'Add a delay from S2 to the detector, and click Try deadlock. Is the cycle found?',
      setUp: [],
      steps: [
        { do: 'slowLink', from: 'n2', to: 'n1', delayMs: 400, oneWay: true },
        click('Try deadlock'),
        note('detects'),
      ],
      answer: 'A deadlock does not go away, so the detector finds it however late the reports are.',
    },
    {
      text: 'While a deadlock forms, drop an EDGES message to the detector.',
      setUp: [click('Try deadlock')],
      steps: [drop({ type: 'edges' })],
      settleMs: 600,
      never: ['detects'],
      violates: 'every-transaction-ends',
    },
  ],
}
