import { partition, read, startElection, write, type KnownRun } from '#content/sandbox-kit/known-run.ts'

/** n1 is the leader at 20 ms. Only the script starts further ballots, and the clients do not retry. */
const knobs = { electionTimeoutMs: [1000, 2000], heartbeatMs: 100, resendMs: 100, clientTimeoutMs: 1000 }

/** x = 1 is chosen without n3. Only n2, which has restarted, can report that to n3. */
const outdatedLeader: KnownRun = {
  size: 3,
  knobs,
  script: [
    { atMs: 25, do: 'cut', from: 'n1', to: 'n3' },
    write(30, 'c1', 'n1', 1),
    { atMs: 65, do: 'crash', node: 'n2' },
    { atMs: 75, do: 'restart', node: 'n2' },
    startElection(80, 'n3'),
    write(100, 'c2', 'n3', 2),
    read(150, 'c1', 'n3'),
  ],
  endMs: 200,
}

/** n2 promises n3's higher ballot, restarts, and then gets an Accept from each leader. */
const twoLeaders: KnownRun = {
  size: 3,
  knobs,
  script: [
    { atMs: 25, do: 'cut', from: 'n1', to: 'n3' },
    startElection(30, 'n3'),
    { atMs: 55, do: 'crash', node: 'n2' },
    { atMs: 60, do: 'restart', node: 'n2' },
    write(65, 'c1', 'n1', 1),
    write(90, 'c2', 'n3', 2),
  ],
  endMs: 140,
}

/** A minority accepts x = 1, and x = 2 is chosen for the same slot. The minority then learns that the slot is chosen. */
const leaderInMinority = (minority: string[], majority: string[]): KnownRun => ({
  size: minority.length + majority.length,
  knobs,
  script: [
    partition(25, minority, majority),
    write(30, 'c1', 'n1', 1),
    startElection(65, 'n3'),
    write(90, 'c2', 'n3', 2),
    { atMs: 155, do: 'heal' },
  ],
  endMs: 250,
})

/** Only n1 accepts x = 1, and then x = 2 is chosen. The promises for the ballot of `candidate` report both. */
const twoReportedValues = (candidate: string): KnownRun => ({
  size: 3,
  knobs,
  script: [
    partition(25, ['n1'], ['n2', 'n3']),
    write(30, 'c1', 'n1', 1),
    startElection(65, 'n3'),
    write(90, 'c2', 'n3', 2),
    partition(135, ['n1', 'n2'], ['n3']),
    startElection(170, candidate),
  ],
  endMs: 230,
})

/** n2 accepts slot 2 but not slot 1, and then takes over from n1. */
const gapInLog: KnownRun = {
  size: 3,
  knobs,
  script: [
    { atMs: 25, do: 'cut', from: 'n1', to: 'n3' },
    { atMs: 25, do: 'drop', from: 'n1', to: 'n2', type: 'accept' },
    write(30, 'c1', 'n1', 1),
    write(45, 'c2', 'n1', 2),
    { atMs: 90, do: 'crash', node: 'n1' },
    startElection(100, 'n2'),
  ],
  endMs: 160,
}

export const knownRuns: readonly KnownRun[] = [
  twoLeaders,
  outdatedLeader,
  gapInLog,
  leaderInMinority(['n1'], ['n2', 'n3']),
  twoReportedValues('n1'),
  twoReportedValues('n2'),
  leaderInMinority(['n1', 'n2'], ['n3', 'n4', 'n5']),
]
