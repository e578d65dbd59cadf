import type { AlgorithmSandbox } from '../algorithm-sandbox.ts'
import {
  createLogicalClocksSandboxSetup,
  createLogicalClocksRequest,
  LOGICAL_CLOCKS_SANDBOX_SIZES,
} from '../logical-clocks-sandbox.ts'
import { pickRunningServer } from '../pick-running-server.ts'

export const sandbox: AlgorithmSandbox = {
  source: 'Randell, 1975; Elnozahy et al., 2002',
  sizes: LOGICAL_CLOCKS_SANDBOX_SIZES,
  defaultSize: 3,
  // The last checkpoints of P1 and P2 are inconsistent, so a crash of P1 rolls both back to their first ones.
  setup: (size) =>
    createLogicalClocksSandboxSetup(size, {
      clock: 'none',
      checkpointing: 'uncoordinated',
      diagram: size === 2 ? 'a * b * c; * d e *; d>b c>e' : 'a * b * c; * d e *; f g *; d>b c>e d>g',
    }),
  requests: [
    createLogicalClocksRequest('Checkpoint', 'checkpoint'),
    createLogicalClocksRequest('Send', 'send'),
    {
      label: 'Crash and restart',
      create: () => [],
      createFaults(count, world) {
        const node = pickRunningServer(world, count - 1)
        return [
          { do: 'crash', node },
          { do: 'restart', node },
        ]
      },
    },
  ],
}
