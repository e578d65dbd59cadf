import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const partition = (atMs: number, sideA: string[], sideB: string[]) =>
  ({ atMs, do: 'partition', sides: [sideA, sideB] }) as const

/** Returns two reads by the client Chi. They are script entries, so a user can redirect them to another server. */
const chiReads = (to: string): Scenario['script'] => [
  { atMs: 1500, do: 'op', client: 'c3', op: 'read', key: 'x', to },
  { atMs: 1905, do: 'op', client: 'c3', op: 'read', key: 'x', to },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'H1',
  title: 'CAP theorem',
  question: 'A replica is partitioned from the others and receives a read request. What can it do?',
  sources: [
    {
      title:
        'Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services, SIGACT News 33(2)',
      author: 'Seth Gilbert and Nancy Lynch',
      year: 2002,
      url: 'https://doi.org/10.1145/564585.564601',
    },
    {
      title: 'CAP Twelve Years Later: How the “Rules” Have Changed, IEEE Computer 45(2)',
      author: 'Eric Brewer',
      year: 2012,
      url: 'https://www.infoq.com/articles/cap-twelve-years-later-how-the-rules-have-changed/',
    },
  ],
  model:
    'Each server waits up to 100 ms for a majority. Only then does “Behavior without a quorum” apply: the server either rejects the request or responds from its local copy. In both modes, reads write back, and servers hand off missed writes after the partition heals. If two versions conflict, the higher one wins. In the CAP theorem, an error does not count as a response, however fast it is.',
  card: {
    minutes: 8,
    needs: ['read-and-write-quorums'],
    terms: ['partition', 'consistency', 'availability', 'CAP', 'linearizability', 'majority'],
  },
  protocol: 'quorum',
  knobs: {
    readQuorum: 2,
    writeQuorum: 2,
    quorumTimeoutMs: 100,
    withoutQuorum: 'answer',
    repair: 'before-answer',
    handoffEveryMs: 300,
  },
  nodes: [
    { id: 'n1', name: 'A', at: [0.24, 0.28] },
    { id: 'n2', name: 'B', at: [0.44, 0.46] },
    { id: 'n3', name: 'C', at: [0.78, 0.32] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.76] },
    { id: 'c2', name: 'Ben', at: [0.44, 0.82] },
    { id: 'c3', name: 'Chi', at: [0.82, 0.78] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 4500,
  pace: 80,
  workload: [
    { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 0 },
    { atMs: 1100, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 1305, client: 'c2', op: 'read', key: 'x' },
    { atMs: 2905, client: 'c2', op: 'read', key: 'x' },
  ],
  script: [partition(1050, ['n1', 'n2', 'c1', 'c2'], ['n3', 'c3']), ...chiReads('n3'), { atMs: 2550, do: 'heal' }],
  stops: [
    {
      when: 1502,
      say: 'A partition separates C from A and B. Ana has written x = 1 on the majority side and received an OK, but C has not seen the write. Chi now reads x from C.',
      ask: 'What can C do?',
      options: [
        { say: 'Return the correct value from its own copy' },
        { say: 'Reject the read, or risk returning a stale value', right: true },
        { say: 'Reach A by another route' },
        { say: 'Wait briefly and then return the correct value' },
      ],
      because:
        'C cannot tell whether Ana has written, so any value that it returns could be wrong. Waiting does not help while the partition lasts. This is the CAP theorem: C must give up either consistency or availability.',
    },
    {
      when: { note: 'goesOnAlone' },
      say: 'C has waited 100 ms without reaching a majority. It is configured to stay available, so it returns x = 0 anyway. The read is stale, because Ana’s x = 1 was already acknowledged.',
    },
    {
      when: { note: 'catchesUp' },
      say: 'The partition has healed. Server A recorded that C missed x = 1 and now sends it the write (hinted handoff). Chi is never told that the value she read, x = 0, was stale.',
    },
  ],
  beats: [
    { atMs: 149, say: 'Ana writes x = 0, and all three servers store it.' },
    { atMs: 1050, say: 'A partition separates C and Chi from the others.' },
    { atMs: 1144, say: 'A and B store x = 1, so Ana gets an OK.', eye: { nodes: ['n1', 'n2', 'c1'] } },
    { atMs: 1500, say: 'On the minority side, Chi reads x from C.', eye: { nodes: ['n3', 'c3'] } },
    {
      atMs: 1602,
      say: 'C cannot reach a majority, so it returns its local value, x = 0.',
      eye: { nodes: ['n3', 'c3'] },
    },
    { atMs: 1604, say: 'Chi reads 0, although Ana’s x = 1 was already acknowledged.', isBroken: true },
    { atMs: 2732, say: 'The partition has healed, so A sends C the missed write.' },
  ],
  stakes: {
    measure: 'staleReads',
    now: ['no read was stale', 'one read was stale', 'two reads were stale', '{count} reads were stale'],
  },
  lesson: {
    textbook: 'CAP theorem',
    principle:
      'During a partition, a replicated store cannot be both linearizable and available. A server that is cut off must either reject requests or risk returning stale data.',
    goal: 'Keep C partitioned from A and B. Make every request succeed while the history stays linearizable. Chi must still read x twice.',
    reached: {
      expect: [
        {
          check: 'linearizable',
          holds: true,
          missed: 'The history must include a successful read and be linearizable.',
        },
        { measure: 'leastAnsweredShare', min: 1, missed: 'At least one request did not succeed.' },
        { measure: 'ok', by: 'c3', min: 2, missed: 'Only {came} of Chi’s 2 reads succeeded.' },
      ],
      faultsMax: 0,
      keepsApart: ['n1', 'n2', 'n3'],
      may: { alter: ['partition', 'read'] },
    },
    hint: 'C cannot reach A and B, but Chi could reach them from their side of the partition. Make a new partition with C alone on one side. Then make Chi read from A or B.',
    because:
      'All requests go to the side with a majority. That does not contradict CAP, whose availability also requires C to answer any request that it gets.',
    solution: [partition(1050, ['n1', 'n2', 'c1', 'c2', 'c3'], ['n3']), ...chiReads('n2'), { atMs: 2550, do: 'heal' }],
    notes:
      'CAP does not mean “pick two of three”. Without a partition, both modes are consistent and available, and during a partition, the choice is made per request. Rejecting requests without a quorum costs the majority side nothing and affects only C’s side. The theorem defines availability strictly: every running server must respond. A service whose users can all reach the majority may never appear to be down (see the exercise). A service whose users cannot reach any server is down in either mode.',
  },
  expect: [
    { check: 'linearizable', holds: false },
    { measure: 'leastAnsweredShare', min: 1 },
    { measure: 'staleReads', min: 2, max: 2 },
    { check: 'replicas-converge', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Reject requests without a majority',
      patch: {
        knobs: { withoutQuorum: 'refuse' },
        stops: [
          {
            when: 1502,
            say: 'C is partitioned from A and B and has not seen Ana’s write of x = 1. Chi now reads x from C.',
          },
          {
            when: { note: 'refuses' },
            say: 'C has waited 100 ms without reaching a majority. Its copy may be stale, so it rejects the read, choosing consistency over availability. Ana and Ben, on the majority side, are not affected.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'leastAnsweredShare', max: 0 },
        { measure: 'staleReads', max: 0 },
        { measure: 'failed', min: 2, max: 2 },
        { measure: 'ok', min: 4, max: 4 },
      ],
      price: {
        measure: 'leastAnsweredShare',
        says: 'Chi cannot read during the partition, so 2 of the 6 requests fail, compared with 0 in the original run.',
      },
    },
    {
      id: 'whole',
      title: 'Without a partition, availability does not weaken consistency',
      patch: { script: chiReads('n3'), stops: null },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'leastAnsweredShare', min: 1 },
        { measure: 'staleReads', max: 0 },
      ],
    },
    {
      id: 'whole-refuse',
      title: 'Without a partition, consistency does not reduce availability',
      patch: { script: chiReads('n3'), knobs: { withoutQuorum: 'refuse' }, stops: null },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'leastAnsweredShare', min: 1 },
      ],
    },
    {
      id: 'both-write',
      title: 'Both sides write: an acknowledged write is lost',
      patch: {
        script: [
          partition(1050, ['n1', 'n2', 'c1', 'c2'], ['n3', 'c3']),
          { atMs: 1405, do: 'op', client: 'c3', op: 'write', key: 'x', value: 2, to: 'n3' },
          { atMs: 1705, do: 'op', client: 'c3', op: 'write', key: 'x', value: 3, to: 'n3' },
          { atMs: 2005, do: 'op', client: 'c1', op: 'write', key: 'x', value: 4, to: 'n1' },
          { atMs: 2550, do: 'heal' },
        ],
        stops: [
          {
            when: { note: 'acknowledgesAlone', nth: 2 },
            say: 'C also accepts writes without a quorum. It has acknowledged Chi’s x = 2 and x = 3, which are stored only on C. Ana is about to write x = 4 on the majority side.',
          },
          {
            when: { note: 'catchesUp' },
            say: 'The partition has healed, and two writes both have version 3: Ana’s x = 4 and Chi’s x = 3. The server name breaks the tie, and C beats A, so x = 3 wins. Ana’s later write is lost on every server, and she is not notified.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: false },
        { check: 'replicas-converge', holds: true },
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
      ],
    },
  ],
}
