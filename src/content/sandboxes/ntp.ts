import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createClockSyncSandbox } from './shared/clock-sync.ts'

export const algorithm: Algorithm = {
  name: 'NTP',
  group: 'Time and order',
  family: 'Clock synchronization',
  order: 30,
  keywords: 'offset and delay, slewing',
  summary:
    'Four timestamps give a clock’s offset and an error bound. The client uses the recent sample with the least delay.',
  scenarios: ['D16'],
  aliases: ['Network Time Protocol', 'SNTP', 'clock synchronization', 'clock filter'],
  terms: {
    NTP: 'the Network Time Protocol, which estimates a clock’s offset and the network delay from four timestamps',
    'clock filter': 'in NTP, the rule that a client uses the sample with the least delay among its last eight',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createClockSyncSandbox('Mills and others, RFC 5905, 2010', 2, {
    algorithm: 'ntp',
    processingMs: 10,
    correction: 'slew',
    slewPpm: 100_000,
  }),
  figure: { diagram: true, spanMs: 260 },
}
