import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const lostDecision: Scenario['script'] = [
  { atMs: 1195, do: 'drop', from: 'n1', to: 'n3', type: 'verdict', nth: 1 },
  { atMs: 1305, do: 'crash', node: 'n1' },
  { atMs: 31_305, do: 'restart', node: 'n1' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I6',
  title: 'Two-phase commit',
  question: 'A bank votes yes on a transfer and then receives no decision for five seconds. May it change its mind?',
  sources: [
    {
      title: 'Notes on Data Base Operating Systems, §5.8.3',
      author: 'Jim Gray',
      year: 1978,
    },
    {
      title: 'Distributed Systems, lecture notes: two-phase commit',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
  ],
  model:
    'There are two banks with one account each, and a coordinator that runs one transfer at a time. To make the run easy to follow, a message takes 0.3 s. Forced writes to disk take no time.',
  card: {
    minutes: 10,
    needs: ['two-phase-commit-normal-operation'],
    terms: ['two-phase commit', 'atomic commit', 'coordinator', 'prepare', 'vote', 'in doubt', 'blocking', 'lock'],
  },
  protocol: 'two-phase-commit',
  knobs: { inDoubtMs: 5000, clientTimeoutMs: 1900, resendMs: 1000 },
  rulesOff: ['yes-is-binding'],
  nodes: [
    { id: 'n1', at: [0.5, 0.22] },
    { id: 'n2', at: [0.3, 0.66] },
    { id: 'n3', at: [0.7, 0.66] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.14, 0.26] },
    { id: 'c2', name: 'Ben', at: [0.9, 0.34] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [100, 100] },
  seed: 6,
  endMs: 38_000,
  pace: 1000,
  workload: [
    { atMs: 500, client: 'c1', op: 'transfer', value: 100, to: 'n1' },
    { atMs: 1000, every: 2000, client: 'c2', op: 'read', key: 'n3', to: 'n3' },
  ],
  script: lostDecision,
  stage: { diagram: 'causal', clientLanes: false },
  stops: [
    {
      when: 1305,
      say: 'Ana transfers 100 from S2 to S3 using two-phase commit. Both banks have voted yes and locked their accounts, and the coordinator, S1, has decided to commit. The Commit message to S2 is in flight, but the one to S3 was lost. Now S1 has crashed.',
    },
    {
      when: 5805,
      say: 'S3 voted yes almost five seconds ago and has received no decision, so it is in doubt. Its account is locked, which blocks even Ben’s read of the balance.',
      ask: 'What can S3 safely do now?',
      options: [
        { say: 'Abort and unlock the account' },
        { say: 'Commit, because it voted yes' },
        { say: 'Wait, or ask for the decision', right: true },
        { say: 'Ask Ana whether to commit' },
      ],
      because:
        'S2 may have received Commit, as it did here, or Abort. S3 cannot tell which, and by voting yes it agreed to follow either decision. But the safety rule that makes a participant wait is turned off in this run, so S3 aborts.',
    },
    {
      when: { note: 'givesUp' },
      say: 'S2 has debited 100 from its account, but S3 timed out and aborted, so it never credits the amount. The money is in neither bank, which violates atomicity.',
    },
    {
      when: { note: 'tooLate' },
      say: 'S1 restarts, finds the commit record in its log and resends Commit to S3. But S3 has already aborted, and the total balance has dropped from 2,000 to 1,900.',
    },
  ],
  beats: [
    { atMs: 900, say: 'Ana transfers 100 from S2 to S3. Both banks vote yes.' },
    { atMs: 1300, say: 'Both votes are yes, so S1 commits, and Ana gets an OK.' },
    { atMs: 1305, say: 'S1’s Commit message to S3 is lost, and S1 crashes.' },
    { atMs: 1500, say: 'S2 receives Commit and debits 100 from its account.' },
    {
      atMs: 5805,
      say: 'S3 has been in doubt for almost five seconds, which blocks Ben’s read.',
      eye: { nodes: ['n3', 'c2'] },
    },
    { atMs: 5900, say: 'S3 aborts despite voting yes, so the money being transferred is lost.', isBroken: true },
    { atMs: 31605, say: 'S1 restarts and resends Commit, but S3 has already aborted.' },
  ],
  stakes: {
    measure: 'total',
    of: 2000,
    now: ['the total balance is correct', 'the total balance is short by {count}'],
  },
  lesson: {
    textbook: 'Two-phase commit: blocking while in doubt',
    principle:
      'In two-phase commit, a participant that has voted yes must not commit or abort on its own. It is blocked until it learns the decision.',
    goal: 'Turn on the missing safety rule from the start. Then keep either bank’s account locked for ten seconds with a transfer that is certain to abort. Use at most two more faults.',
    reached: {
      expect: [
        { measure: 'committed', max: 0, missed: 'The transfer was committed.' },
        { measure: 'blockedMs', min: 10000, missed: 'No account was locked for ten seconds.' },
      ],
      faultsMax: 2,
      settings: { 'yes-is-binding': true },
      may: {},
    },
    hint: 'If S3 never votes, S1 can never commit. S2 does not know that, and it cannot learn the decision until S1 restarts.',
    because:
      'A bank that has voted yes must keep its lock until it learns the decision. It cannot tell by itself that the transfer will not commit.',
    solution: [
      { atMs: 5, do: 'set', rule: 'yes-is-binding', on: true },
      { atMs: 305, do: 'crash', node: 'n3' },
      { atMs: 1195, do: 'drop', from: 'n1', to: 'n3', type: 'verdict', nth: 1 },
      { atMs: 1305, do: 'crash', node: 'n1' },
      { atMs: 31_305, do: 'restart', node: 'n1' },
    ],
    notes:
      'Ask a student to argue for aborting, since that is how their own programs handle timeouts. Then ask which message S2 has received. The underlying problem is the coordinator’s crash, because the decision is on a single disk that no other server can read. Asking the other bank helps if that bank knows the decision (see the variant). It also helps if that bank voted no or has not voted yet, because both can then abort. A bank is blocked only if every bank it can reach voted yes and none knows the decision. That is why some systems replicate the decision to a majority of servers instead of keeping it on one disk.',
  },
  expect: [
    { check: 'all-or-nothing', holds: false },
    { measure: 'total', min: 1900, max: 1900 },
    { measure: 'blockedMs', min: 5000, max: 5000 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A yes vote is binding: S3 waits',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'wonders' },
            say: 'This time S3 does not abort. It asks S1 for the decision, but S1 has crashed, so S3 is blocked. Ben has to wait too.',
          },
          {
            when: { note: 'obeysCommit', nth: 2 },
            say: 'After thirty seconds, S1 restarts, finds the commit record in its log and resends Commit. S3 applies the transfer, so no money is lost. However, S3 was blocked while it waited.',
          },
        ],
      },
      expect: [
        { check: 'all-or-nothing', holds: true },
        { measure: 'total', min: 2000, max: 2000 },
        { measure: 'blockedMs', min: 30_000 },
      ],
      price: { measure: 'blockedMs', says: 'S3’s account stays locked for 31 s instead of 5 s.' },
    },
    {
      id: 'nobody-told',
      title: 'Worst case: S1 crashes before it sends any decision',
      patch: {
        rulesOff: [],
        knobs: { askOthers: true },
        script: [
          { atMs: 1105, do: 'crash', node: 'n1' },
          { atMs: 31_105, do: 'restart', node: 'n1' },
        ],
        stops: [
          {
            when: { note: 'wonders' },
            say: 'Both banks voted yes, and neither has received a decision. They ask each other, but both are in doubt, so both stay blocked.',
          },
          {
            when: { note: 'presumesAbort' },
            say: 'S1 restarts and finds no commit record, so the transaction cannot have committed. After half a minute, both banks can finally abort the transfer.',
          },
        ],
      },
      expect: [
        { check: 'all-or-nothing', holds: true },
        { measure: 'total', min: 2000, max: 2000 },
        { measure: 'blockedMs', min: 30_000 },
      ],
    },
    {
      id: 'ask-the-other',
      title: 'Cooperative termination: S3 asks S2',
      patch: {
        rulesOff: [],
        knobs: { askOthers: true },
        stops: [
          {
            when: { note: 'obeysCommit', nth: 2 },
            say: 'S2 had received the decision, so S3 no longer has to wait for S1. A bank that voted yes can resolve another bank’s doubt only if it already knows the decision.',
          },
        ],
      },
      expect: [
        { check: 'all-or-nothing', holds: true },
        { measure: 'total', min: 2000, max: 2000 },
        { measure: 'blockedMs', max: 6000 },
      ],
      price: { measure: 'blockedMs' },
    },
  ],
}
