import type { Algorithm, AlgorithmSandbox } from '../algorithm-sandbox.ts'
import {
  createLogicalClocksSandboxSetup,
  LOGICAL_CLOCKS_SANDBOX_SIZES,
  logicalClocksSandboxRequests,
} from '../logical-clocks-sandbox.ts'

export const algorithm: Algorithm = {
  name: 'Consistent cuts',
  group: 'Time and order',
  order: 90,
  keywords: 'global states',
  summary: 'A cut is consistent if it contains the send of every message whose receipt it contains.',
  scenarios: ['D13'],
  aliases: ['inconsistent cut', 'consistent global state', 'orphan message'],
  terms: {
    'consistent cut':
      'a prefix of each process’s events that contains the send of every message whose receipt it contains',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Mattern, 1989; Babaoğlu and Marzullo, 1993',
  sizes: LOGICAL_CLOCKS_SANDBOX_SIZES,
  defaultSize: 3,
  setup: (size) =>
    createLogicalClocksSandboxSetup(size, { clock: 'vector' }, { cut: size === 2 ? ['c', 'e'] : ['c', 'd', 'g'] }),
  requests: logicalClocksSandboxRequests,
}
