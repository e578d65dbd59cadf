import type { PaperReproductionStudy } from '../study-types.ts'
import { raftDissertation, fiveServerRaftScenario, LAST_HEARTBEAT_MS, electLeaderScript } from './setups/raft.ts'

const crashScript = (...nodes: readonly string[]) => [
  ...electLeaderScript(300, 600),
  ...nodes.map((node) => ({ atMs: LAST_HEARTBEAT_MS + 0.001, do: 'crash', node })),
]

export const study: PaperReproductionStudy = {
  title: 'Elections across a continent',
  claim:
    'With 30 to 40 ms for a message and timeouts of 300 to 600 ms, five Raft servers elect a leader in about 475 ms on average when one has failed, and in about 650 ms when two have.',
  source: { ...raftDissertation, where: 'chapter 9, the simulated wide-area network' },
  provenance: 'leaderelection/real.tex in github.com/ongardie/dissertation.',
  assumptions: [
    'The author’s simulator begins with fresh election timers. Here the leader crashes as it sends a heartbeat, so the timers start one message later.',
    'We take the author’s clock to stop when the new leader’s first heartbeat arrives, as in his benchmark. Ours stops one message earlier, which makes up for the later start.',
  ],
  tolerance:
    'Three standard errors of 500 runs, taking them to scatter by 150 ms and by 400 ms, and 15 ms for “about”.',
  scenario: { ...fiveServerRaftScenario, network: { delayMs: [30, 40] } },
  axis: { title: 'Servers that have failed' },
  seeds: 500,
  series: {
    mean: { title: 'Mean time without a leader', unit: 'ms', measure: 'leaderlessMs', statistic: 'mean' },
  },
  points: [
    {
      label: 'One',
      x: 1,
      patch: { script: crashScript('n5'), endMs: 2500 },
      published: { mean: { value: 475, tolerance: 35 } },
    },
    {
      label: 'Two',
      x: 2,
      patch: { script: crashScript('n5', 'n4'), endMs: 5000 },
      published: { mean: { value: 650, tolerance: 69 } },
    },
  ],
}
