import type { Scenario } from '#kit'
import type { NoteName } from '../../server.ts'

/**
 * Normal operation and two view changes. n1 collects uncommitted writes in view 0 while view 1 commits another write, so
 * the longest log is not the one from the latest normal view.
 */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F17',
  title: 'Viewstamped Replication: view change',
  question: 'The backups stop hearing from their primary. Which replica takes over, and with which log?',
  sources: [
    {
      title: 'Viewstamped Replication Revisited, §4.1 and §4.2',
      author: 'Barbara Liskov and James Cowling',
      year: 2012,
    },
  ],
  model:
    'There are 2f + 1 = 3 replicas, and every message takes 10 ms. S1 is replica 0. A backup refers a client to the primary, whereas the paper’s client resends its request to all replicas. One safety rule of the view change is off in the original run.',
  card: {
    minutes: 8,
    needs: ['raft-normal-operation'],
    terms: ['Viewstamped Replication', 'view change', 'view-number', 'op-number', 'commit-number', 'primary'],
  },
  protocol: 'viewstamped-replication',
  knobs: { commitIntervalMs: 50, viewChangeTimeoutMs: 80, clientTimeoutMs: 50 },
  rulesOff: ['latest-normal-view-wins'],
  nodes: 3,
  clients: 2,
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 500,
  quietMs: 50,
  pace: 16,
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' },
    { atMs: 80, client: 'c1', op: 'write', key: 'y', value: 1, to: 'n1' },
    { atMs: 135, client: 'c1', op: 'write', key: 'z', value: 1, to: 'n1' },
    { atMs: 185, client: 'c2', op: 'write', key: 'x', value: 2, to: 'n2' },
    { atMs: 370, client: 'c2', op: 'read', key: 'x', to: 'n3' },
  ],
  script: [
    {
      atMs: 75,
      do: 'partition',
      sides: [
        ['n1', 'c1'],
        ['n2', 'n3', 'c2'],
      ],
    },
    { atMs: 270, do: 'crash', node: 'n2' },
    { atMs: 330, do: 'heal' },
  ],
  stops: [
    {
      when: 41,
      say: 'S1, the primary of view 0, sent PREPARE to both backups. One PREPARE-OK made a majority, so S1 committed the write and replied. That took 6 messages and 4 message delays, and no replica wrote to its disk.',
    },
    {
      when: 149,
      say: 'The backups have had no message from S1 since 70 ms. Their timers are about to expire, both at the same moment.',
      ask: 'Which replica becomes the next primary?',
      options: [
        { say: 'The one that first collects a majority of votes' },
        { say: 'S2, because it is next in order', right: true },
        { say: 'Neither, because the vote is split' },
      ],
      because:
        'There is no election. The primary of view v is replica v mod 3, counting from 0, so view 1 belongs to S2. Its own log need not be up to date, because it first collects the logs of a majority.',
      verdictAtMs: 170,
    },
    {
      when: 354,
      say: 'S3 is the primary of view 2 and is about to receive S1’s log. That log has three operations, and S1’s status was last normal in view 0. S3’s own log has two, and its status was last normal in view 1.',
      ask: 'Which log must view 2 start with?',
      options: [
        { say: 'S1’s log, because it is longer' },
        { say: 'S3’s log, because it is from a later view', right: true },
        { say: 'Only x = 1, which both logs contain' },
      ],
      because:
        'View 1 started with every operation that view 0 committed, and it then committed x = 2. S1’s extra operations never reached a majority. Length only decides between logs from the same view. That safety rule is turned off in this run.',
    },
    {
      when: 411,
      say: 'S3 took the longer log, so y = 1 replaced x = 2 as operation 2. Ben got an OK for x = 2, but he has now read x = 1.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana sends x = 1 to S1, the primary of view 0.' },
    { atMs: 30, say: 'A backup has acknowledged the write, so S1 commits it and replies.' },
    { atMs: 75, say: 'A partition separates S1 and Ana from the others.' },
    { atMs: 90, say: 'S1 appends Ana’s next writes, but it cannot commit them.' },
    { atMs: 150, say: 'S2 and S3 time out and send START-VIEW-CHANGE.' },
    { atMs: 170, say: 'S2 has two of the three logs, so it starts view 1.' },
    { atMs: 215, say: 'S2 commits Ben’s write, x = 2, as operation 2.' },
    { atMs: 270, say: 'S2 crashes.' },
    { atMs: 335, say: 'The partition has healed, and S3 starts a view change to view 2.' },
    { atMs: 355, say: 'S3 starts view 2 with the longer log, which lacks the committed x = 2.', isBroken: true },
  ],
  lesson: {
    textbook: 'Viewstamped Replication (view change)',
    principle:
      'The view-number determines the primary. The new primary collects f + 1 logs and takes the one with the latest normal view. Among several such logs, it takes the longest.',
    notes:
      'Compare this with Raft. Raft elects a server whose log is already up to date, whereas Viewstamped Replication fixes the next primary and brings the best log to it. The latest normal view plays the role of the term of Raft’s last entry. Count the first view change: 4 START-VIEW-CHANGE, 1 DO-VIEW-CHANGE and 2 START-VIEW messages, including those that the partition drops.',
  },
  expect: [
    { check: 'committed-operations-survive', holds: false },
    { check: 'linearizable', holds: false },
    { measure: 'viewChanges', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Prefer the log with the latest normal view',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 411,
            say: 'S3 kept its own log, so Ben reads x = 2. S1 has discarded y = 1 and z = 1, which were never acknowledged.',
          },
        ],
      },
      expect: [
        { check: 'committed-operations-survive', holds: true },
        { check: 'linearizable', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { words: 'Ana’s two unacknowledged writes are discarded, so she must send them again.' },
    },
    {
      id: 'early-truncation',
      title: 'The log is truncated before a state transfer',
      patch: {
        rulesOff: ['keep-log-until-new-state'],
        workload: [{ atMs: 0, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' }],
        script: [
          { atMs: 45, do: 'partition', sides: [['n1'], ['n2', 'n3']] },
          { atMs: 115, do: 'drop', from: 'n2', to: 'n3', type: 'startView' },
          { atMs: 185, do: 'crash', node: 'n2' },
          { atMs: 190, do: 'heal' },
        ],
        stops: [
          {
            when: { note: 'truncatesEarly' },
            say: 'S3 missed START-VIEW, and does not know that x = 1 is committed. As the paper says, it truncates its log to its commit-number before it asks S2 for the state. But S2 is about to crash.',
          },
          {
            when: { note: 'startsView', nth: 2 },
            say: 'S3’s empty log is from view 1, and S1’s log is from view 0. So view 2 starts with the empty log, and the committed write is lost. Vanlightly found this error in the paper with a model checker.',
          },
        ],
      },
      expect: [{ check: 'committed-operations-survive', holds: false }],
    },
  ],
}
