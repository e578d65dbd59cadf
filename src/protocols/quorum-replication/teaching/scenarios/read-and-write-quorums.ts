import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Returns the links from a client to the replicas, with the given one-way delays in ms. */
const clientLinks = (client: string, ms: readonly number[]) =>
  ms.map((delay, i) => ({
    from: client,
    to: `n${i + 1}`,
    both: true,
    delayMs: [delay, delay] as [number, number],
  }))

const slow = (to: string, atMs: number, delayMs: number) =>
  ({ atMs, do: 'slowLink', from: 'c1', to, type: 'put', oneWay: true, delayMs }) as const

/** Ana's write x = 2 reaches S2 late and S3 even later. Then S2 crashes while both clients continue. */
const script: Scenario['script'] = [
  slow('n2', 905, 200),
  slow('n3', 905, 400),
  slow('n2', 1007, 0),
  slow('n3', 1007, 0),
  { atMs: 1605, do: 'crash', node: 'n2' },
]

const quorums = (readQuorum: number, writeQuorum: number) => ({
  knobs: { readQuorum, writeQuorum },
  stops: null,
})

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'G2',
  title: 'Read and write quorums',
  question:
    'A write is acknowledged once one of three replicas has stored it, and a read waits for only one replica to respond. Which value does the read return?',
  sources: [
    {
      title: 'Dynamo: Amazon’s Highly Available Key-value Store, §4.5, SOSP 2007',
      author: 'Giuseppe DeCandia and others',
      year: 2007,
      url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
    },
    {
      title: 'Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB 2012',
      author: 'Peter Bailis and others',
      year: 2012,
      url: 'https://arxiv.org/abs/1204.6082',
    },
  ],
  model:
    'Ana and Ben contact the replicas directly, as Dynamo’s clients can. Every request goes to all three replicas, and the client waits for the first R or W responses. A single writer numbers the versions, and there is no read repair. We chose the network delays.',
  card: {
    minutes: 9,
    needs: ['asynchronous-replication'],
    terms: ['replica', 'quorum', 'stale read', 'overlap', 'eventual consistency'],
  },
  protocol: 'quorum',
  knobs: {
    coordination: 'client',
    versionsFrom: 'own-count',
    readQuorum: 1,
    writeQuorum: 1,
    quorumTimeoutMs: 600,
  },
  nodes: 3,
  clients: [
    { id: 'c1', name: 'Ana' },
    { id: 'c2', name: 'Ben' },
  ],
  network: { links: [...clientLinks('c1', [10, 15, 25]), ...clientLinks('c2', [10, 6, 2])] },
  stage: { figure: 'sets', roles: { replica: '' } },
  seed: 1,
  endMs: 2800,
  pace: 60,
  workload: [
    { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 1005, client: 'c1', op: 'write', key: 'x', value: 2 },
    { atMs: 1035, client: 'c2', op: 'read', key: 'x' },
    { atMs: 1245, client: 'c2', op: 'read', key: 'x' },
    { atMs: 1705, client: 'c1', op: 'write', key: 'x', value: 3 },
    { atMs: 1905, client: 'c2', op: 'read', key: 'x' },
  ],
  script,
  stops: [
    {
      when: 1025,
      say: 'Ana has written x = 2, and S1 has stored it. The write quorum is W = 1, so the write is complete. Her messages to S2 and S3 are slow and still in flight.',
      ask: 'Ben now reads x from all three replicas and uses the first response (R = 1). What does he get?',
      options: [
        { say: 'x = 2, because the write was acknowledged' },
        { say: 'Possibly x = 1, the old value', right: true },
        { say: 'An error, because the replicas disagree' },
        { say: 'Both values' },
      ],
      because:
        'Ana’s write quorum is S1, and Ben’s read quorum is whichever replica responds first. With R = 1 and W = 1, the two quorums do not have to overlap.',
    },
    {
      when: 1039,
      say: 'S3 is closest to Ben and responds first, with x = 1. This is a stale read: Ana’s write of x = 2 was acknowledged 14 ms ago.',
    },
    {
      when: 1605,
      say: 'Now S2 crashes. Reads and writes need only one response, so no request fails. With W = 3, no further write could be acknowledged.',
    },
  ],
  beats: [
    { atMs: 130, say: 'Ana writes x = 1, and all three replicas store it.' },
    { atMs: 1025, say: 'S1 stores x = 2. With W = 1, the write is complete.' },
    { atMs: 1039, say: 'S3 is closest to Ben, so he reads the stale x = 1.', isBroken: true },
    { atMs: 1249, say: 'Ben reads again and still gets the stale value.', eye: { nodes: ['n3', 'c2'] } },
    { atMs: 1430, say: 'x = 2 finally reaches S3.', eye: { nodes: ['n3'] } },
    { atMs: 1605, say: 'S2 crashes. Requests need only one response, so none of them fail.' },
  ],
  stakes: {
    measure: 'staleReads',
    now: ['no read was stale', 'one read was stale', 'two reads were stale', '{count} reads were stale'],
  },
  lesson: {
    textbook: 'Quorum overlap: R + W > N',
    principle:
      'If R + W > N, every read quorum overlaps every write quorum, so a read returns the latest acknowledged write or a newer one. Larger quorums increase latency.',
    goal: 'Set R and W at the start of the run so that no read is stale and every request succeeds, even though S2 crashes.',
    reached: {
      expect: [
        { measure: 'staleReads', max: 0, missed: 'Stale reads: {came}.' },
        { measure: 'ok', min: 6, missed: 'Successful requests: {came} of 6.' },
      ],
      faultsMax: 0,
      settingsMax: 2,
      settings: { readQuorum: null, writeQuorum: null },
      may: {},
    },
    hint: 'Read and write quorums always overlap if R + W > 3. How many replicas can still respond after one has crashed?',
    because:
      'If R + W > 3, every read quorum overlaps every write quorum. A quorum of two is still available after one of the three replicas crashes.',
    solution: [
      { atMs: 5, do: 'set', knob: 'readQuorum', value: 2 },
      { atMs: 5, do: 'set', knob: 'writeQuorum', value: 2 },
      ...script,
    ],
    notes:
      'Have the class fill in the table of (R, W) first: (1,1), (1,2) and (2,1) allow stale reads, while (2,2), (1,3) and (3,1) do not. Writes tolerate N − W crashed servers, reads tolerate N − R, and an acknowledged write survives W − 1 lost disks. Without the slow links, stale reads would be rarer: a read right after the acknowledgement is stale only if one message is more than three times as slow as another. That never happens with delays of 5 to 15 ms. With 5 to 50 ms, 5% of reads are stale, and with 1 to 100 ms, 11%. R + W > N does not solve everything, because it covers only completed writes (see the scenario “Quorums and linearizability”).',
  },
  expect: [
    { check: 'linearizable', holds: false },
    { measure: 'staleReads', min: 2, max: 2 },
    { measure: 'ok', min: 6, max: 6 },
    { measure: 'ackLatencyMs', min: 20, max: 20 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'R = 2, W = 2: the quorums overlap',
      patch: {
        knobs: { readQuorum: 2, writeQuorum: 2 },
        stops: [
          {
            when: 1039,
            say: 'S3 has returned x = 1, but Ben waits for a second response. Ana’s write is not complete yet either, because only S1 has stored x = 2.',
          },
          {
            when: 1257,
            say: 'S2 has now stored Ana’s write, so it is complete. Ben receives x = 1 from S3 and x = 2 from S2 and uses the newer version. Any two replicas include at least one from the write quorum.',
          },
          {
            when: 1605,
            say: 'S2 crashes. The two remaining replicas still form a quorum for both reads and writes.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { check: 'quorums-meet', holds: true },
        { measure: 'staleReads', max: 0 },
        { measure: 'ok', min: 6, max: 6 },
        { measure: 'ackLatencyMs', min: 50, max: 50 },
      ],
      price: {
        measure: 'ackLatencyMs',
        says: 'A typical write takes 50 ms instead of 20 ms, and a typical read takes 12 ms instead of 4 ms.',
      },
    },
    {
      id: 'r1-w2',
      title: 'R = 1, W = 2: reads can still be stale',
      patch: quorums(1, 2),
      expect: [
        { check: 'linearizable', holds: false },
        { measure: 'staleReads', min: 1, max: 1 },
      ],
    },
    {
      id: 'r2-w1',
      title: 'R = 2, W = 1: reads can still be stale',
      patch: quorums(2, 1),
      expect: [
        { check: 'linearizable', holds: false },
        { measure: 'staleReads', min: 1, max: 1 },
      ],
    },
    {
      id: 'r1-w3',
      title: 'R = 1, W = 3: fast reads, but writes need every replica',
      patch: {
        ...quorums(1, 3),
        stops: [
          {
            when: { note: 'leavesOpen' },
            say: 'S2 has crashed, and W = 3 requires all three replicas. S1 and S3 have stored Ana’s x = 3, but the write cannot complete.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'staleReads', max: 0 },
        { measure: 'unknown', min: 1, max: 1 },
        { measure: 'readLatencyMs', max: 4 },
      ],
      price: { measure: 'ackLatencyMs' },
    },
    {
      id: 'r3-w1',
      title: 'R = 3, W = 1: fast writes, but reads need every replica',
      patch: {
        ...quorums(3, 1),
        stops: [
          {
            when: { note: 'refuses' },
            say: 'S2 has crashed, and R = 3 requires all three replicas. Ben gets only two responses, so his read fails.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'staleReads', max: 0 },
        { measure: 'failed', min: 1, max: 1 },
        { measure: 'ackLatencyMs', max: 20 },
      ],
      price: { measure: 'readLatencyMs' },
    },
    {
      id: 'luck',
      title: 'Random delays of 1 to 100 ms instead of slow links',
      patch: {
        network: { links: null, clientDelayMs: [1, 100] },
        script: [],
        workload: [
          { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 1 },
          { atMs: 106, client: 'c1', op: 'read', key: 'x' },
        ],
        endMs: 1000,
        stops: null,
      },
      expect: [
        {
          measure: 'staleReads',
          over: {
            seeds: 400,
            mean: [0.08, 0.14],
            published: { value: 0.11, says: 'an independent model with N = 3, R = W = 1 and the same delays' },
          },
        },
      ],
    },
  ],
}
