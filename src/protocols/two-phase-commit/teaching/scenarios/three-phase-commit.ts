import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [{ atMs: 1305, do: 'crash', node: 'n1', reaching: ['n2'] }]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I13',
  title: 'Three-phase commit',
  question:
    'Both banks vote yes, and the coordinator crashes for good. What happens to the transfer in three-phase commit?',
  sources: [{ title: 'Nonblocking Commit Protocols', author: 'Dale Skeen', year: 1981 }],
  model:
    'There are two banks with one account each. Every message between servers takes 0.3 s, so the system is synchronous. The banks replace the coordinator in a fixed order, one per timeout.',
  card: {
    minutes: 8,
    needs: ['two-phase-commit'],
    terms: ['three-phase commit', 'pre-committed', 'termination protocol', 'blocking', 'synchronous system'],
  },
  protocol: 'two-phase-commit',
  knobs: { algorithm: 'three-phase', inDoubtMs: 5000, clientTimeoutMs: 1900 },
  nodes: [
    { id: 'n1', at: [0.5, 0.22] },
    { id: 'n2', at: [0.3, 0.66] },
    { id: 'n3', at: [0.7, 0.66] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.14, 0.26] }],
  network: { delayMs: [300, 300], clientDelayMs: [100, 100] },
  seed: 6,
  endMs: 13_000,
  pace: 500,
  workload: [{ atMs: 500, client: 'c1', op: 'transfer', value: 100, to: 'n1' }],
  script,
  stage: { diagram: 'causal', clientLanes: false },
  stops: [
    {
      when: 1600,
      say: 'Ana transfers 100 from S2 to S3, and both banks voted yes. In three-phase commit, the coordinator then sends PRE-COMMIT, which says that all votes were yes. S1 crashed while sending it. S2 is pre-committed, and S3 is still uncertain.',
      ask: 'S1 never restarts. What do the banks do?',
      options: [
        { say: 'Both stay locked' },
        { say: 'S2 commits, and S3 aborts' },
        { say: 'Both abort' },
        { say: 'Both commit', right: true },
      ],
      because:
        'After a timeout, S2 replaces the coordinator and collects the states. This is the termination protocol. S2 is pre-committed, so all votes were yes, and S1 cannot have aborted. S2 first pre-commits S3 and then commits.',
      verdictAtMs: 8000,
    },
    {
      when: { note: 'continuesCommit' },
      say: 'S2 does not commit yet. If it committed and crashed, S3 would find only its own uncertain state and abort. So no node may commit while a running participant is uncertain.',
    },
    {
      when: { note: 'obeysCommit' },
      say: 'Both banks have committed without S1. The extra phase costs two messages per participant and one round trip in every commit. Most of the 7.1 s for which S3 was locked went to the timeout.',
    },
  ],
  beats: [
    { atMs: 900, say: 'Ana transfers 100 from S2 to S3. Both banks vote yes and are uncertain.' },
    { atMs: 1200, say: 'Both votes are yes, so S1 sends PRE-COMMIT.' },
    { atMs: 1305, say: 'S1 crashes. Its PRE-COMMIT reaches only S2.' },
    { atMs: 5900, say: 'S3 times out. S2 is first in order, so S3 waits for it.' },
    { atMs: 6500, say: 'S2 times out, takes over and asks S3 for its state.' },
    { atMs: 7100, say: 'S3 is uncertain, so S2 sends it PRE-COMMIT.' },
    { atMs: 7700, say: 'S2 has S3’s ACK and commits.' },
    { atMs: 8000, say: 'S3 commits too. Both accounts are unlocked.' },
  ],
  lesson: {
    textbook: 'Three-phase commit: non-blocking atomic commit',
    principle:
      'In three-phase commit, no node commits while a running participant is uncertain. So in a synchronous system without partitions, the running participants can decide from their own states.',
    goal: 'Both banks voted yes, and S2 receives PRE-COMMIT. Add one crash after that, so that the transfer is aborted anyway.',
    reached: {
      expect: [
        { measure: 'banksPreCommitted', min: 1, missed: 'S2 must receive PRE-COMMIT. Add your crash later.' },
        { measure: 'banksAborted', min: 1, missed: 'No bank that voted yes has aborted.' },
        { measure: 'banksCommitted', max: 0, missed: 'A bank committed the transfer.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      keepsFaults: true,
      settingsMax: 0,
      may: {},
    },
    hint: 'A new coordinator aborts if all the participants that it can reach are uncertain.',
    solution: [...script, { atMs: 3000, do: 'crash', node: 'n2' }],
    notes:
      'A pre-committed participant must not simply commit when it times out: here S3 would then time out and abort, with one crash and no partition. In two-phase commit, S3 could ask S2 in this run. But if S2 crashed too, S3 could not know whether S2 had committed. In three-phase commit it knows that S2 has not, which is the point of the exercise.',
  },
  expect: [
    { check: 'all-or-nothing', holds: true },
    { check: 'participants-decide', holds: true },
    { measure: 'banksCommitted', min: 2, max: 2 },
    { measure: 'blockedMs', min: 7100, max: 7100 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Shorter timeouts unlock the accounts sooner',
      patch: {
        knobs: { inDoubtMs: 1600, voteTimeoutMs: 700 },
        stops: [
          {
            when: { note: 'obeysCommit' },
            say: 'With an in-doubt timeout of 1.6 s, S3 was locked for 3.7 s instead of 7.1 s. The timeout cannot be much shorter, because it must prove that the coordinator has crashed.',
          },
        ],
      },
      expect: [
        { check: 'all-or-nothing', holds: true },
        { check: 'participants-decide', holds: true },
        { measure: 'blockedMs', min: 3700, max: 3700 },
      ],
      price: {
        words:
          'Atomicity now needs a faster network, because a shorter timeout mistakes a slow coordinator for a crashed one sooner.',
      },
    },
    {
      id: 'two-phase',
      title: 'Two-phase commit with the same crash',
      patch: {
        knobs: { algorithm: 'two-phase' },
        lesson: null,
        stops: [
          {
            when: { note: 'wonders' },
            say: 'S3 has voted yes and cannot learn the decision from S1. Its account stays locked until S1 restarts.',
          },
        ],
      },
      expect: [{ measure: 'blockedMs', min: 12_100 }],
    },
  ],
}
