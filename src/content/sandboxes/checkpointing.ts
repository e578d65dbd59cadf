import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createLogicalClocksSetup, createLogicalClocksRequest, CLUSTER_SIZES } from './shared/logical-clocks.ts'
import { pickRunningServer } from './shared/running-server.ts'
import { atTarget, click, crash, note, restart, wait } from './shared/tasks.ts'

export const algorithm: Algorithm = {
  name: 'Checkpointing',
  group: 'Time and order',
  order: 110,
  keywords: 'rollback recovery',
  summary: 'Processes save their states, and roll back to a consistent set of checkpoints after a crash.',
  scenarios: ['D14'],
  aliases: ['domino effect', 'recovery line', 'coordinated checkpointing', 'uncoordinated checkpointing'],
  terms: {
    'domino effect':
      'a cascade in which one process’s rollback forces other rollbacks, possibly back to the initial state',
    'recovery line': 'the latest set of checkpoints, one per process, that forms a consistent cut',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Randell, 1975; Elnozahy et al., 2002',
  sizes: CLUSTER_SIZES,
  defaultSize: 3,
  // The last checkpoints of P1 and P2 are inconsistent, so a crash of P1 rolls both back to their first ones.
  setup: (size) =>
    createLogicalClocksSetup(size, {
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
  tasks: [
    {
      text: 'Click Checkpoint. Find the new checkpoint on its lane.',
      steps: [click('Checkpoint'), note('checkpoints', atTarget)],
    },
    {
      text: 'Crash and restart P3. Does any other process roll back?',
      setUp: [],
      steps: [crash('n3'), wait(120), restart('n3'), note('restores'), note('hasNoOrphan')],
      settleMs: 300,
      never: ['rollsBack'],
      answer: 'No other process has received a message whose send P3 has undone.',
    },
    {
      text: 'Crash and restart P1. How far does the rollback spread?',
      setUp: [],
      steps: [crash('n1'), wait(120), restart('n1')],
      violates: 'no-domino-effect',
      answer: 'Each rollback undoes a send and forces another one. That is the domino effect.',
    },
  ],
}
