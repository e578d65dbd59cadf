import type { Scenario } from '#kit'
import type { NoteName } from '../../server.ts'

const isolatePrimary = (atMs: number): Scenario['script'][number] => ({
  atMs,
  do: 'partition',
  sides: [['n1'], ['n2', 'n3']],
})

/** The partition ends just before view 1 would start, so that START-VIEW also reaches n1. */
const script: Scenario['script'] = [
  { atMs: 5, do: 'drop', from: 'n1', to: 'n3', type: 'prepare' },
  isolatePrimary(45),
  { atMs: 50, do: 'crash', node: 'n2' },
  { atMs: 65, do: 'restart', node: 'n2' },
  { atMs: 125, do: 'heal' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F18',
  title: 'Viewstamped Replication: recovery',
  question: 'A replica acknowledges a write, crashes and restarts with an empty log. May it take part again at once?',
  sources: [
    { title: 'Viewstamped Replication Revisited, §4.3', author: 'Barbara Liskov and James Cowling', year: 2012 },
    {
      title: 'Recovering Shared Objects Without Stable Storage',
      author: 'Ellis Michael, Dan R. K. Ports, Naveen Kr. Sharma and Adriana Szekeres',
      year: 2017,
      url: 'https://drops.dagstuhl.de/entities/document/10.4230/LIPIcs.DISC.2017.36',
    },
    {
      title: 'Paper: VR Revisited, State Transfer (part 3)',
      author: 'Jack Vanlightly',
      year: 2022,
      url: 'https://jack-vanlightly.com/analyses/2022/12/28/paper-vr-revisited-state-transfer-part-3',
    },
  ],
  model:
    'The log is kept only in memory. With all safety rules on, the simulation corrects two errors that were reported in the paper. A replica writes its view-number to disk, so that it cannot recover into a view that it has left (Michael et al.). In a state transfer, it keeps its log until the new state has arrived (Vanlightly). The nonce is a counter on disk.',
  card: {
    minutes: 8,
    needs: ['viewstamped-replication-view-change'],
    terms: ['Viewstamped Replication', 'view change', 'nonce', 'majority'],
  },
  protocol: 'viewstamped-replication',
  knobs: { commitIntervalMs: 50, viewChangeTimeoutMs: 110, clientTimeoutMs: 60, clientRetries: 5 },
  rulesOff: ['recover-first'],
  nodes: 3,
  clients: 2,
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 560,
  quietMs: 50,
  pace: 16,
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' },
    { atMs: 150, client: 'c2', op: 'read', key: 'x', to: 'n2' },
  ],
  script,
  stops: [
    {
      when: 66,
      say: 'S1 and S2 committed x = 1, and S3 missed it. Now S1 is cut off, and S2 has restarted with an empty log. It takes part again at once.',
      ask: 'S2 and S3 will start a view change. Does x = 1 survive it?',
      options: [
        { say: 'Yes, because a majority stored it' },
        { say: 'Yes, because the view change waits for S1' },
        { say: 'No', right: true },
      ],
      because:
        'S2 and S3 are a majority, so they do not wait for S1. The two majorities overlap only in S2, which has forgotten the write. Real Viewstamped Replication makes S2 recover its log first, but that safety rule is turned off in this run.',
    },
    {
      when: 191,
      say: 'View 1 started with an empty log, and START-VIEW erased the last copy on S1. Ana got an OK for x = 1, but Ben’s read finds no value.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana writes x = 1. The PREPARE for S3 will be lost.' },
    { atMs: 30, say: 'S2 has acknowledged the write, so S1 commits it and replies.' },
    { atMs: 50, say: 'A partition has cut off S1, and S2 crashes.' },
    { atMs: 65, say: 'S2 restarts with an empty log.' },
    { atMs: 110, say: 'S3 times out and starts a view change.' },
    { atMs: 140, say: 'S2 starts view 1 from two empty logs, so the committed write is lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Viewstamped Replication (recovery)',
    principle:
      'A replica that has lost its memory counts as failed until it has recovered. It needs responses from f + 1 other replicas, including the primary of the latest view among them.',
    goal: 'Turn the safety rule back on. Then add one crash so that Ana’s acknowledged write is lost anyway.',
    reached: {
      expect: [{ check: 'acked-writes-survive', holds: false, missed: 'No acknowledged write was lost.' }],
      faultsMax: 1,
      faultKinds: ['crash'],
      keepsFaults: true,
      settings: { 'recover-first': true },
      may: { break: ['replicas-return-to-normal'] },
    },
    hint: 'Three replicas tolerate one failure, and S2 counts as failed while it recovers. Which replicas have x = 1 during that time?',
    solution: [
      { atMs: 1, do: 'set', rule: 'recover-first', on: true },
      ...script.toSpliced(4, 0, { atMs: 100, do: 'crash', node: 'n1' }),
    ],
    notes:
      'Raft writes each entry to disk before it acknowledges the entry, so a restarted server can vote at once. Viewstamped Replication uses the other replicas’ memory as its stable storage. Ask what a power failure of all replicas does to each protocol. Then show the variant “Responses to an earlier recovery”, which explains the nonce.',
  },
  expect: [
    { check: 'committed-operations-survive', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { check: 'linearizable', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A restarted replica recovers first',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 121,
            say: 'S2 is recovering and has a response only from S3, so it ignores the view change. S3 cannot start a view alone, and the service has to wait for S1.',
          },
          {
            when: { note: 'recovers' },
            say: 'The partition has healed, and S1 has responded to a second RECOVERY. S2 now has two responses, including the primary’s, so it copies S1’s log.',
          },
          {
            when: { note: 'startsView' },
            say: 'S2 has joined S3’s view change and starts view 1 with a log that contains x = 1.',
          },
        ],
      },
      expect: [
        { check: 'committed-operations-survive', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { check: 'linearizable', holds: true },
        { check: 'replicas-return-to-normal', holds: true },
        { measure: 'ok', min: 2 },
      ],
      price: {
        measure: 'longestWaitMs',
        says: 'There is no service until S1 is reachable and S2 has recovered. Ben’s read takes 180 ms instead of 40 ms.',
      },
    },
    {
      id: 'old-nonce',
      title: 'Responses to an earlier recovery',
      patch: {
        rulesOff: ['check-nonce'],
        workload: [{ atMs: 160, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' }],
        script: [
          { atMs: 5, do: 'crash', node: 'n2' },
          { atMs: 10, do: 'restart', node: 'n2' },
          { atMs: 15, do: 'hold', from: 'n1', to: 'n2', type: 'recoveryResponse', forMs: 175 },
          { atMs: 165, do: 'drop', from: 'n1', to: 'n3', type: 'prepare' },
          { atMs: 195, do: 'crash', node: 'n2' },
          { atMs: 200, do: 'restart', node: 'n2' },
          isolatePrimary(207),
          { atMs: 295, do: 'heal' },
        ],
        stops: [
          {
            when: { note: 'acceptsOldNonce' },
            say: 'S2 has crashed a second time, after it acknowledged x = 1. A delayed response to its first recovery arrives, with S1’s log from before the write. The nonce check is off, so S2 accepts it.',
          },
        ],
      },
      expect: [{ check: 'committed-operations-survive', holds: false }],
    },
    {
      id: 'forgotten-view',
      title: 'The view-number is kept only in memory',
      patch: {
        rulesOff: ['view-is-durable'],
        workload: [{ atMs: 100, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' }],
        script: [
          { atMs: 0, do: 'drop', from: 'n2', to: 'n1', type: 'startViewChange' },
          { atMs: 0, do: 'drop', from: 'n3', to: 'n1', type: 'startViewChange' },
          { atMs: 0, do: 'drop', from: 'n1', to: 'n2', type: 'prepare' },
          { atMs: 0, do: 'hold', from: 'n2', to: 'n3', type: 'startViewChange', forMs: 35 },
          { atMs: 0, do: 'hold', from: 'n3', to: 'n2', type: 'startViewChange', forMs: 85 },
          { atMs: 0, do: 'hold', from: 'n3', to: 'n2', type: 'doViewChange', forMs: 90 },
          { atMs: 5, do: 'timeout', node: 'n2', timer: 'viewChange' },
          { atMs: 10, do: 'crash', node: 'n2' },
          { atMs: 15, do: 'restart', node: 'n2' },
          { atMs: 60, do: 'crash', node: 'n3' },
          { atMs: 65, do: 'restart', node: 'n3' },
        ],
        stops: [
          {
            when: { note: 'mayForgetView', nth: 2 },
            say: 'S2 started a view change and S3 joined it. Each then crashed and recovered into view 0, as the paper allows. S3’s DO-VIEW-CHANGE, with an empty log, is still in flight.',
          },
          {
            when: { note: 'startsView' },
            say: 'S1 and S3 committed x = 1 in view 0. S2 has now started view 1 from its own empty log and S3’s old one, so the write is lost.',
          },
        ],
      },
      expect: [{ check: 'committed-operations-survive', holds: false }],
    },
    {
      id: 'repeated-response',
      title: 'A duplicated response is counted twice',
      patch: {
        rulesOff: ['count-votes-once'],
        workload: [{ atMs: 140, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n2' }],
        script: [
          isolatePrimary(1),
          { atMs: 185, do: 'crash', node: 'n3' },
          { atMs: 190, do: 'partition', sides: [['n2'], ['n1', 'n3']] },
          { atMs: 190, do: 'duplicate', from: 'n1', to: 'n3', type: 'recoveryResponse' },
          { atMs: 195, do: 'restart', node: 'n3' },
        ],
        stops: [
          {
            when: { note: 'countsAgain' },
            say: 'S2 and S3 committed x = 1 in view 1, and S3 crashed. S1 missed that view, but S3 counts its response twice and copies its empty log. S1 and S3 can now start a view without x = 1.',
          },
        ],
      },
      expect: [{ check: 'committed-operations-survive', holds: false }],
    },
  ],
}
