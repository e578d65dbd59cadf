import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createClockSyncSandbox } from './shared/clock-sync.ts'

export const algorithm: Algorithm = {
  name: 'Cristian’s algorithm',
  group: 'Time and order',
  family: 'Clock synchronization',
  order: 20,
  keywords: 'clock synchronization',
  summary: 'A client sets its clock to a time server’s time plus half the round-trip time.',
  scenarios: ['D15'],
  aliases: ['Cristian', 'Christian', 'clock synchronization', 'time server', 'external synchronization'],
  terms: {
    'Cristian’s algorithm': 'a client sets its clock to a time server’s time plus half the round-trip time',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createClockSyncSandbox('Cristian, 1989', 2, { algorithm: 'cristian', minDelayMs: 10 }),
  figure: { diagram: true, spanMs: 260 },
}
