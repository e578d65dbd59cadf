import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I14',
  title: 'Three-phase commit: a partition',
  question:
    'The coordinator crashes after pre-committing only A, and a partition separates A from B and C. What do the banks decide?',
  sources: [
    { title: 'Nonblocking Commit Protocols', author: 'Dale Skeen', year: 1981 },
    {
      title: 'A Quorum-Based Commit Protocol',
      author: 'Dale Skeen',
      year: 1982,
      url: 'https://ecommons.cornell.edu/handle/1813/6323',
    },
  ],
  model:
    'There are three banks with one account each. Every message between servers takes 0.3 s. The banks replace the coordinator in the order A, B, C, one per timeout. A majority is counted among the banks only.',
  card: {
    minutes: 8,
    needs: ['three-phase-commit'],
    terms: ['three-phase commit', 'termination protocol', 'partition', 'majority', 'blocking'],
  },
  protocol: 'two-phase-commit',
  knobs: { algorithm: 'three-phase', inDoubtMs: 2500, voteTimeoutMs: 700, clientTimeoutMs: 1900 },
  nodes: [
    { id: 'n1', at: [0.45, 0.2] },
    { id: 'n2', name: 'A', at: [0.2, 0.7] },
    { id: 'n3', name: 'B', at: [0.58, 0.75] },
    { id: 'n4', name: 'C', at: [0.86, 0.45] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.12, 0.22] }],
  network: { delayMs: [300, 300], clientDelayMs: [100, 100] },
  seed: 6,
  endMs: 12_000,
  pace: 500,
  workload: [{ atMs: 500, client: 'c1', op: 'transfer', key: 'n2>n3>n4', value: 100, to: 'n1' }],
  script: [
    { atMs: 1305, do: 'crash', node: 'n1', reaching: ['n2'] },
    { atMs: 1900, do: 'partition', sides: [['n2'], ['n3', 'n4']] },
    { atMs: 10_000, do: 'heal' },
  ],
  stage: { diagram: 'causal', clientLanes: false },
  stops: [
    {
      when: 2000,
      say: 'Bank A is to pay 100 each to B and C, and all three voted yes. The coordinator, S1, crashed after its PRE-COMMIT had left only for A. Now a partition separates A from B and C.',
      ask: 'Each side runs the termination protocol. What do the banks decide?',
      options: [
        { say: 'All three commit' },
        { say: 'All three abort' },
        { say: 'A commits, and B and C abort', right: true },
        { say: 'All three wait until the partition heals' },
      ],
      because:
        'Each side assumes that the silent banks have crashed. A finds one pre-committed participant, itself, so it commits. B finds only uncertain participants, so it aborts.',
    },
    {
      when: { note: 'obeysAbort' },
      say: 'A has paid 200 that B and C will never receive. Three-phase commit treats a timeout as proof of a crash, and a partition makes that false.',
    },
  ],
  beats: [
    { atMs: 900, say: 'All three banks vote yes and are uncertain.' },
    { atMs: 1305, say: 'S1 crashes while it sends PRE-COMMIT. The message reaches only A.' },
    { atMs: 1900, say: 'A partition separates A from B and C.' },
    { atMs: 4000, say: 'A takes over and asks B and C for their states.' },
    { atMs: 4700, say: 'A gets no reply. It is pre-committed, so it commits.' },
    { atMs: 5900, say: 'B has received nothing from A, so B takes over.' },
    { atMs: 6600, say: 'B and C are both uncertain, so B aborts the transfer that A committed.', isBroken: true },
  ],
  stakes: {
    measure: 'total',
    of: 3000,
    now: ['the total balance is correct', 'the total balance is short by {count}'],
  },
  lesson: {
    textbook: 'Three-phase commit is not partition tolerant',
    principle:
      'If the network can partition, an atomic commit protocol must sometimes block. Three-phase commit keeps atomicity only if its termination protocol requires a quorum, such as a majority.',
    notes:
      'Counting the replies is not enough. The majority must also record its intention, by PRE-COMMIT or PRE-ABORT, before it decides. Otherwise B could abort, and C, still uncertain, could later form a majority with A and commit. Keidar and Dolev’s E3PC (1998) adds attempt numbers, so that any connected majority can decide.',
  },
  expect: [
    { check: 'all-or-nothing', holds: false },
    { measure: 'banksCommitted', min: 1, max: 1 },
    { measure: 'banksAborted', min: 2, max: 2 },
    { measure: 'total', min: 2800, max: 2800 },
    { measure: 'blockedMs', min: 6000, max: 6000 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The termination protocol requires a majority',
      patch: {
        knobs: { requireMajority: true },
        stops: [
          {
            when: { note: 'lacksMajority' },
            say: 'This time A may not decide, because it is only one of three participants. It is blocked, as in two-phase commit.',
          },
          {
            when: { note: 'terminates' },
            say: 'B and C are a majority. They first became pre-aborted, so A can never pre-commit a majority. Now B aborts.',
          },
          {
            when: { note: 'adoptsDecision' },
            say: 'The partition has healed. A learns that the others have aborted, and it aborts too.',
          },
        ],
      },
      expect: [
        { check: 'all-or-nothing', holds: true },
        { measure: 'banksAborted', min: 3, max: 3 },
        { measure: 'total', min: 3000, max: 3000 },
        { measure: 'blockedMs', min: 10_100, max: 10_100 },
      ],
      price: {
        measure: 'blockedMs',
        says: 'A is blocked until the partition heals: its account is locked for 10.1 s.',
      },
    },
  ],
}
