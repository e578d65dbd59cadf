import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Two-phase commit without faults: one transfer commits, and one aborts. The link to n3 is slow. */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I7',
  title: 'Two-phase commit: normal operation',
  question: 'A transfer changes accounts at two banks. How many of the banks must agree before it commits?',
  sources: [{ title: 'Notes on Data Base Operating Systems, §5.8.3', author: 'Jim Gray', year: 1978 }],
  model:
    'There are two banks with one account each, and a coordinator that runs one transfer at a time. No server crashes, and no message is lost. A message from or to S2 takes 0.3 s, and a message from or to S3 takes 0.5 s.',
  card: {
    minutes: 4,
    needs: [],
    terms: ['two-phase commit', 'atomic commit', 'coordinator', 'prepare', 'vote'],
  },
  protocol: 'two-phase-commit',
  knobs: { voteTimeoutMs: 2000, resendMs: 2000, clientTimeoutMs: 3000 },
  nodes: [
    { id: 'n1', at: [0.5, 0.22] },
    { id: 'n2', at: [0.3, 0.66] },
    { id: 'n3', at: [0.7, 0.66] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.14, 0.26] }],
  network: {
    delayMs: [300, 300],
    clientDelayMs: [200, 200],
    links: [{ from: 'n1', to: 'n3', both: true, delayMs: [500, 500] }],
  },
  seed: 1,
  endMs: 4000,
  pace: 300,
  workload: [
    { atMs: 100, client: 'c1', op: 'transfer', value: 100, to: 'n1' },
    { atMs: 2300, client: 'c1', op: 'transfer', value: 5000, to: 'n1' },
  ],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 840,
      say: 'Ana transfers 100 from S2 to S3. The coordinator, S1, has sent Prepare to both banks. Each has locked its account and voted yes. S2’s vote is about to arrive, and S3’s vote will take longer.',
      ask: 'What does S1 do when S2’s vote arrives?',
      options: [
        { say: 'It commits, because S1 and S2 are a majority' },
        { say: 'It tells S2 to commit now, and S3 later' },
        { say: 'It waits for S3’s vote', right: true },
      ],
      because:
        'Each bank holds different data, so neither can vote for the other. The coordinator may commit only if every participant votes yes.',
    },
    {
      when: { note: 'commits' },
      say: 'Both votes are yes, so S1 writes a commit record to its disk. From this moment, the transfer is committed. In phase 2, S1 sends Commit to both banks.',
    },
    {
      when: 3050,
      say: 'Now Ana transfers 5,000. S2 has only 900, so it votes no. S3 would receive the money, so it has locked its account and voted yes.',
      ask: 'What will S3’s balance be in the end?',
      options: [
        { say: '6,100, because S3 voted yes' },
        { say: '1,100, as it is now', right: true },
        { say: '2,000, because S2 pays what it has' },
      ],
      because:
        'A yes vote does not apply the change. It only guarantees that the bank can apply it. One no vote aborts the transaction at every participant.',
    },
    {
      when: { note: 'obeysAbort' },
      say: 'S3 receives Abort, discards the change and unlocks its account. The first transfer took effect at both banks, and the second at neither.',
    },
  ],
  beats: [
    { atMs: 300, say: 'Phase 1: Ana transfers 100, so S1 sends Prepare to both banks.' },
    { atMs: 800, say: 'Both banks have locked their accounts and voted yes.' },
    { atMs: 1300, say: 'Phase 2: S1 has both votes, so it commits and sends Commit.' },
    { atMs: 1800, say: 'Both banks have applied the transfer and unlocked their accounts.' },
    { atMs: 2500, say: 'Ana transfers 5,000, which is more than S2 has.' },
    { atMs: 3100, say: 'S2 has voted no, so S1 sends Abort to both banks.' },
    { atMs: 3600, say: 'S3 unlocks its account. The second transfer has changed neither balance.' },
  ],
  lesson: {
    textbook: 'Two-phase commit (normal operation)',
    principle:
      'In phase 1, the coordinator collects a vote from every participant. In phase 2, it commits if all votes are yes and aborts otherwise, so the transaction takes effect everywhere or nowhere.',
    notes:
      'Contrast the unanimous vote with the majority in Raft and Paxos: replicas hold the same data, but participants hold different data. Then point at the time between a bank’s yes vote and the decision. Ask what the bank can do if the decision never arrives, which is the subject of the next scenario.',
  },
  expect: [
    { check: 'all-or-nothing', holds: true },
    { measure: 'committed', min: 1, max: 1 },
    { measure: 'aborted', min: 1, max: 1 },
    { measure: 'total', min: 2000, max: 2000 },
  ],
}
