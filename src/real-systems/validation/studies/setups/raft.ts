import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { studyScenarioDefaults } from './scenario-defaults.ts'

type Network = NonNullable<Scenario['network']>
type ExtraDelay = NonNullable<Network['extraDelays']>[number]

export const raftPaper = {
  title: 'In Search of an Understandable Consensus Algorithm',
  author: 'Diego Ongaro and John Ousterhout',
  year: 2014,
  url: 'https://raft.github.io/raft.pdf',
}

export const raftDissertation = {
  title: 'Consensus: Bridging Theory and Practice',
  author: 'Diego Ongaro',
  year: 2014,
  url: 'https://github.com/ongardie/dissertation',
}

export const LAST_HEARTBEAT_MS = 200

/** Five Raft servers with timeouts long enough for S5 to be elected uncontested. */
export const fiveServerRaftScenario: Scenario = {
  ...studyScenarioDefaults,
  id: 'raft-election',
  title: 'The leader of a five-server cluster crashes',
  question: 'How long does it take to elect a new leader?',
  sources: [raftPaper, raftDissertation],
  protocol: 'raft',
  knobs: { electionTimeoutMs: [1000, 2000], heartbeatMs: 500 },
  nodes: 5,
  clients: 0,
  endMs: 1000,
  pace: 60,
}

/** Returns a script that elects S5, sets the election timeout to `min`–`max` ms, and sends a heartbeat. */
export const buildElectionScript = (min: number, max: number) => [
  { atMs: 0, do: 'timeout', node: 'n5', timer: 'election' },
  { atMs: LAST_HEARTBEAT_MS - 1, do: 'set', knob: 'electionTimeoutMs', value: [min, max] },
  { atMs: LAST_HEARTBEAT_MS - 1, do: 'set', knob: 'heartbeatMs', value: min / 2 },
  { atMs: LAST_HEARTBEAT_MS, do: 'timeout', node: 'n5', timer: 'heartbeat' },
]

const uniformDelay = (type: string, minMs: number, maxMs: number): ExtraDelay => ({
  type,
  mix: [
    {
      is: 'measured',
      quantiles: [
        [0, minMs],
        [100, maxMs],
      ],
    },
  ],
})

/** Gigabit Ethernet. The extra delays model disk writes and are fitted: see `raftLanCalibrationNote`. */
const lan: Network = {
  delayMs: [0.25, 0.75],
  clientDelayMs: [0, 0],
  extraDelays: [uniformDelay('requestVote', 0, 5), uniformDelay('requestVoteReply', 8, 10)],
}

const raftLanCalibrationNote =
  'We chose the two disk delays (0 to 5 ms for a candidate, 8 to 10 ms for a voter) from 18 combinations to fit the data in Figure 16. A match therefore shows that the model can reproduce the data, not that it predicts it. With these delays, a vote takes 12.5 ms on average, compared with “roughly 15 ms” in the paper.'

/** The cluster used in the Raft paper's election benchmark. */
const raftLanScenario: Scenario = {
  ...fiveServerRaftScenario,
  clients: 1,
  network: lan,
  workload: [{ atMs: LAST_HEARTBEAT_MS + 0.002, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n5' }],
}

/** Builds a leader crash for one curve of the Raft paper's Figure 16. S1 and S2 lag, so they cannot win. */
export const createCrashPoint = (min: number, max: number, durationMs: number) => ({
  label: `${min}–${max}`,
  patch: {
    endMs: LAST_HEARTBEAT_MS + durationMs,
    script: [
      ...buildElectionScript(min, max),
      ...['n1', 'n2'].map((to) => ({
        atMs: LAST_HEARTBEAT_MS + 0.001,
        do: 'lossy',
        from: 'n5',
        to,
        oneWay: true,
        pct: 100,
      })),
      { atMs: LAST_HEARTBEAT_MS + 0.003, withinMs: min / 2 - 0.01, do: 'crash', node: 'n5' },
    ],
  },
})

/** The fields shared by the studies that reproduce Figure 16 (election time) of the Raft paper. */
export const electionStudyDefaults = {
  assumptions: [
    'As in the paper, the leader crashes at a random time between two heartbeats, and the heartbeat interval is half the minimum election timeout. Two of the other four servers have logs that are too short to win an election.',
    'The paper gives only the combined time for a round trip and a disk write: roughly 15 ms. Here a message takes 0.25 to 0.75 ms. In LogCabin, the implementation that was measured, a candidate writes to disk once before it sends its requests, and a voter writes twice (the term, then its vote). We model these writes as extra message delays, which we fitted to the paper’s results.',
    'The paper measures the time until the new leader’s first heartbeat arrives. We measure the time until a server becomes leader and add 0.5 ms.',
  ],
  calibration: raftLanCalibrationNote,
  scenario: raftLanScenario,
  axis: { title: 'Election timeout', unit: 'ms' },
  seeds: 300,
}

export const downtimeSeries = { unit: 'ms', measure: 'leaderlessMs', offset: 0.5 }
