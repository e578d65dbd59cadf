import type { Algorithm } from './shared/definition.ts'
import { createClockSyncSandbox } from './shared/clock-sync.ts'

export const algorithm: Algorithm = {
  name: 'Berkeley algorithm',
  group: 'Time and order',
  family: 'Clock synchronization',
  order: 40,
  keywords: 'internal synchronization',
  summary: 'A coordinator averages the clocks that nearly agree and sends each node an adjustment.',
  scenarios: ['D17'],
  aliases: ['Berkeley', 'clock synchronization', 'fault-tolerant average'],
  terms: {
    'Berkeley algorithm':
      'a coordinator measures the other clocks, averages those that nearly agree, and sends each node an adjustment',
    'internal synchronization': 'keeping clocks close to each other, but not necessarily to the true time',
  },
}

export const sandbox = createClockSyncSandbox('Gusella and Zatti, 1989', 4, {
  algorithm: 'berkeley',
  toleranceMs: 150,
  timeoutMs: 300,
})
