import { partition, read, startElection, write, type KnownRun } from '#protocols/sandbox-kit/known-run.ts'

/** Only the script starts elections, and the clients do not retry. */
const knobs = { electionTimeoutMs: [1000, 2000], heartbeatMs: 100, clientTimeoutMs: 1000 }

/** n1 is the leader of term 1 at 30 ms, and has committed its no-op at 50 ms. */
const firstElection = startElection(10, 'n1')

/** n3 asks for the vote that n2 has given to n1. */
const secondCandidate: KnownRun = {
  size: 3,
  knobs,
  script: [{ atMs: 0, do: 'cut', from: 'n1', to: 'n3' }, firstElection, startElection(25, 'n3')],
  endMs: 100,
}

/** n2 restarts between the two requests for its vote. */
const restartedVoter: KnownRun = {
  size: 3,
  knobs,
  script: [
    { atMs: 0, do: 'cut', from: 'n1', to: 'n3' },
    firstElection,
    { atMs: 35, do: 'crash', node: 'n2' },
    { atMs: 45, do: 'restart', node: 'n2' },
    startElection(55, 'n3'),
  ],
  endMs: 100,
}

/** Both sides of a partition hold an election. */
const electionOnEachSide = (...others: string[]): KnownRun => ({
  size: 2 + others.length,
  knobs,
  script: [partition(0, ['n1', 'n2'], others), firstElection, startElection(55, 'n3')],
  endMs: 100,
})

/** n3 lacks a committed write and starts an election. Only n2, which has restarted, can reject it. */
const outdatedCandidate: KnownRun = {
  size: 3,
  knobs,
  script: [
    firstElection,
    { atMs: 55, do: 'cut', from: 'n1', to: 'n3' },
    write(60, 'c1', 'n1', 1),
    { atMs: 105, do: 'crash', node: 'n2' },
    { atMs: 110, do: 'restart', node: 'n2' },
    startElection(115, 'n3'),
  ],
  endMs: 160,
}

/** A leader in a minority gets a write. When the partition heals, its heartbeat is the first message to cross. */
const leaderInMinority = (minority: string[], majority: string[]): KnownRun => ({
  size: minority.length + majority.length,
  knobs,
  script: [
    firstElection,
    partition(55, minority, majority),
    write(60, 'c1', 'n1', 1),
    startElection(125, 'n3'),
    write(170, 'c2', 'n3', 2),
    { atMs: 225, do: 'heal' },
  ],
  endMs: 280,
})

/** A deposed leader gets a read after the new leader has committed a write. */
const readAtOldLeader: KnownRun = {
  size: 3,
  knobs,
  script: [
    firstElection,
    write(55, 'c1', 'n1', 1),
    partition(100, ['n1'], ['n2', 'n3']),
    startElection(105, 'n3'),
    write(150, 'c2', 'n3', 2),
    read(200, 'c1', 'n1'),
    read(225, 'c2', 'n3'),
  ],
  endMs: 280,
}

/** n1 has an uncommitted write where the others have an entry of term 2. Then `candidate` starts an election. */
const conflictingEntry = (candidate: string): KnownRun => ({
  size: 3,
  knobs,
  script: [
    firstElection,
    partition(55, ['n1'], ['n2', 'n3']),
    write(60, 'c1', 'n1', 1),
    startElection(80, 'n3'),
    partition(125, ['n1', 'n2'], ['n3']),
    startElection(160, candidate),
  ],
  endMs: 300,
})

/** The first AppendEntries reaches n2 after a later one, whose write is committed by then. */
const delayedAppendEntries: KnownRun = {
  size: 3,
  knobs,
  script: [
    firstElection,
    { atMs: 25, do: 'hold', from: 'n1', to: 'n2', type: 'appendEntries', forMs: 65 },
    { atMs: 55, do: 'cut', from: 'n1', to: 'n3' },
    write(60, 'c1', 'n1', 1),
    startElection(115, 'n3'),
  ],
  endMs: 160,
}

/** Figure 8 of the Raft paper, with three servers. The old entry must be able to travel without the new no-op. */
const figure8: KnownRun = {
  size: 3,
  knobs: { ...knobs, maxEntriesPerMessage: 1 },
  script: [
    // (a) Only n1 stores x = 1.
    firstElection,
    partition(55, ['n1'], ['n2', 'n3']),
    write(60, 'c1', 'n1', 1),
    // (b) n3 wins term 2, and stores another entry at that index.
    startElection(80, 'n3'),
    partition(105, ['n1', 'n2'], ['n3']),
    // (c) n1 wins term 3, and copies x = 1 to n2.
    startElection(155, 'n1'),
    partition(220, ['n1'], ['n2', 'n3']),
    // (d) n3 wins term 4, and overwrites x = 1.
    startElection(325, 'n3'),
  ],
  endMs: 400,
}

/** n2's acknowledgement from term 1 reaches n1 in term 3, when n1 has another entry at that index. */
const delayedAcknowledgement: KnownRun = {
  size: 5,
  knobs,
  script: [
    firstElection,
    partition(55, ['n1', 'n2'], ['n3', 'n4', 'n5']),
    write(60, 'c1', 'n1', 1),
    write(65, 'c2', 'n1', 2),
    { atMs: 83, do: 'hold', from: 'n2', to: 'n1', type: 'appendEntriesReply', forMs: 90 },
    startElection(90, 'n3'),
    { atMs: 100, do: 'crash', node: 'n2' },
    { atMs: 105, do: 'heal' },
    startElection(140, 'n1'),
    partition(165, ['n1', 'n2', 'n4'], ['n3', 'n5']),
    partition(195, ['n1', 'n4'], ['n2', 'n3', 'n5']),
    { atMs: 200, do: 'restart', node: 'n2' },
    startElection(210, 'n5'),
  ],
  endMs: 250,
}

export const knownRuns: readonly KnownRun[] = [
  secondCandidate,
  restartedVoter,
  electionOnEachSide('n3', 'n4', 'n5'),
  electionOnEachSide('n3', 'n4'),
  outdatedCandidate,
  delayedAppendEntries,
  leaderInMinority(['n1'], ['n2', 'n3']),
  readAtOldLeader,
  conflictingEntry('n1'),
  conflictingEntry('n2'),
  figure8,
  leaderInMinority(['n1', 'n2'], ['n3', 'n4', 'n5']),
  delayedAcknowledgement,
]
