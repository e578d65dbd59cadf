import { partition, read, startElection, write, type KnownRun } from '#protocols/sandbox-kit/known-run.ts'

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

/** n2 accepts x = 2 without having seen its Prepare, and then gets an Accept from the old leader. */
const acceptWithoutPrepare: KnownRun = {
  size: 5,
  knobs,
  script: [
    partition(25, ['n1'], ['n2'], ['n3', 'n4', 'n5']),
    startElection(30, 'n3'),
    write(50, 'c2', 'n3', 2),
    partition(55, ['n1'], ['n2', 'n3', 'n4'], ['n5']),
    write(80, 'c1', 'n1', 1),
    partition(85, ['n1', 'n2'], ['n3', 'n4'], ['n5']),
    partition(115, ['n1', 'n2', 'n5'], ['n3', 'n4']),
    startElection(120, 'n5'),
  ],
  endMs: 190,
}

/** n2's acceptance of x = 1 reaches n1 only in a later ballot, in which n1 proposes x = 2 for the same slot. */
const lateAcceptance: KnownRun = {
  size: 5,
  knobs,
  script: [
    write(20, 'c1', 'n1', 1),
    partition(25, ['n1', 'n2'], ['n3', 'n4', 'n5']),
    startElection(30, 'n3'),
    { atMs: 35, do: 'hold', from: 'n2', to: 'n1', type: 'accepted', forMs: 65 },
    write(50, 'c2', 'n3', 2),
    partition(55, ['n1', 'n2'], ['n3'], ['n4', 'n5']),
    { atMs: 62, do: 'crash', node: 'n1' },
    { atMs: 64, do: 'restart', node: 'n1' },
    partition(75, ['n1', 'n2', 'n3', 'n4'], ['n5']),
    { atMs: 76, do: 'cut', from: 'n1', to: 'n2', oneWay: true },
    startElection(80, 'n1'),
    { atMs: 101, do: 'cut', from: 'n1', to: 'n4' },
    partition(130, ['n1', 'n3'], ['n2', 'n4', 'n5']),
    startElection(135, 'n4'),
  ],
  endMs: 200,
}

/** n2's promise for n3's first ballot arrives during its second one. In between, n2 has accepted x = 1. */
const latePromise: KnownRun = {
  size: 3,
  knobs,
  script: [
    { atMs: 25, do: 'cut', from: 'n1', to: 'n3' },
    startElection(30, 'n3'),
    write(35, 'c1', 'n1', 1),
    { atMs: 35, do: 'hold', from: 'n2', to: 'n3', type: 'promise', forMs: 100 },
    startElection(70, 'n1'),
    startElection(135, 'n3'),
    write(141, 'c2', 'n3', 2),
  ],
  endMs: 200,
}

export const knownRuns: readonly KnownRun[] = [
  twoLeaders,
  outdatedLeader,
  gapInLog,
  leaderInMinority(['n1'], ['n2', 'n3']),
  twoReportedValues('n1'),
  twoReportedValues('n2'),
  leaderInMinority(['n1', 'n2'], ['n3', 'n4', 'n5']),
  acceptWithoutPrepare,
  lateAcceptance,
  latePromise,
]
