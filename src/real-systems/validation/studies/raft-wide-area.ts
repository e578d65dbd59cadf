import type { ValidationStudy } from '../study.ts'
import { raftDissertation, fiveServerRaftScenario, LAST_HEARTBEAT_MS, buildElectionScript } from './setups/raft.ts'

const crashScript = (...nodes: readonly string[]) => [
  ...buildElectionScript(300, 600),
  ...nodes.map((node) => ({ atMs: LAST_HEARTBEAT_MS + 0.001, do: 'crash', node })),
]

export const study: ValidationStudy = {
  title: 'Raft: elections in a wide-area network',
  claim:
    'With message delays of 30 to 40 ms and timeouts of 300 to 600 ms, five Raft servers elect a leader in about 475 ms on average if one server has failed, and in about 650 ms if two have failed.',
  source: { ...raftDissertation, where: 'chapter 9, the simulated wide-area network' },
  provenance: 'leaderelection/real.tex in github.com/ongardie/dissertation.',
  assumptions: [
    'The author’s simulator resets all election timers at the start. In our runs, the leader crashes as it sends a heartbeat, so the timers start one message delay later.',
    'We assume that the author’s measurement ends when the new leader’s first heartbeat arrives, as in his benchmark. Our measurement ends one message delay earlier, which compensates for our timers starting later.',
  ],
  tolerance:
    'Three standard errors over 500 runs, assuming standard deviations of 150 ms and 400 ms, plus 15 ms because the source says “about”.',
  scenario: { ...fiveServerRaftScenario, network: { delayMs: [30, 40] } },
  axis: { title: 'Failed servers' },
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
