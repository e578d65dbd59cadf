import type { Scenario, WorkloadOpSpec } from '#kit'
import type { NoteName } from '../../spec.ts'

const servers = ['n1', 'n2', 'n3']
const clientIds = ['c1', 'c2', 'c3', 'c4', 'c5']

const partition = (sideA: string[], sideB: string[]) =>
  ({ atMs: 1005, do: 'partition', sides: [sideA, sideB] }) as const

const majoritySideReads = clientIds.slice(0, 4).map((client, i): WorkloadOpSpec => ({
  atMs: 1100 + 30 * i,
  every: 200,
  untilMs: 3500,
  client,
  op: 'read',
  key: 'x',
  to: 'n1',
}))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'H4',
  title: 'CAP: what availability means',
  question: 'One of three servers is partitioned from the others and rejects all requests. How many users notice?',
  sources: [
    {
      title: 'A Critique of the CAP Theorem',
      author: 'Martin Kleppmann',
      year: 2015,
      url: 'https://arxiv.org/abs/1509.05393',
    },
    {
      title: 'CAP Twelve Years Later: How the “Rules” Have Changed, IEEE Computer 45(2)',
      author: 'Eric Brewer',
      year: 2012,
      url: 'https://www.infoq.com/articles/cap-twelve-years-later-how-the-rules-have-changed/',
    },
  ],
  model:
    'A server that cannot reach a majority rejects every request. In this scenario, only one of the 50 requests goes to that server. A different distribution of requests would give a different success rate.',
  card: {
    minutes: 6,
    needs: ['cap-theorem'],
    terms: ['availability', 'CAP', 'majority', 'partition'],
  },
  protocol: 'quorum',
  knobs: { readQuorum: 2, writeQuorum: 2, quorumTimeoutMs: 100 },
  nodes: [
    { id: 'n1', at: [0.3, 0.42] },
    { id: 'n2', at: [0.48, 0.7] },
    { id: 'n3', at: [0.78, 0.42] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.24] },
    { id: 'c2', name: 'Ben', at: [0.46, 0.14] },
    { id: 'c3', name: 'Chi', at: [0.1, 0.54] },
    { id: 'c4', name: 'Dana', at: [0.18, 0.8] },
    { id: 'c5', name: 'Eli', at: [0.86, 0.76] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 4000,
  pace: 150,
  workload: [
    { atMs: 100, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' },
    ...majoritySideReads,
    { atMs: 1500, client: 'c5', op: 'read', key: 'x', to: 'n3' },
  ],
  script: [partition(['n1', 'n2'], ['n3'])],
  stops: [
    {
      when: 1560,
      say: 'S3 is partitioned from S1 and S2. Eli has sent a read to S3, which will reject it because it cannot reach a majority. In terms of the CAP theorem, this store is “not available”. The other four users read from S1, which can still reach S2.',
      ask: 'Which users are affected by this loss of availability?',
      options: [
        { say: 'All five' },
        { say: 'About a third of them, since one of three servers is cut off' },
        { say: 'Only Eli', right: true },
        { say: 'None of them, since two servers are enough' },
      ],
      because:
        'CAP availability requires every running server to serve every request, so one rejection violates it. Users care only whether their own requests succeed. The other four are served because S1 can still reach a majority.',
    },
    {
      when: { note: 'refuses' },
      say: 'Eli’s read is rejected, so the store is not available in the CAP sense. Ana, Ben, Chi and Dana are not affected at all.',
    },
  ],
  beats: [
    { atMs: 144, say: 'Ana writes x = 1, and all three servers store it.' },
    { atMs: 1005, say: 'A partition separates S3 from S1 and S2.' },
    { atMs: 1126, say: 'Ana and three other users read successfully from S1.', eye: { nodes: ['n1', 'n2'] } },
    { atMs: 1502, say: 'Eli reads from S3, which cannot reach any other server.', eye: { nodes: ['n3', 'c5'] } },
    { atMs: 1604, say: 'S3 cannot reach a majority, so it rejects the read.', eye: { nodes: ['n3', 'c5'] } },
    { atMs: 3414, say: 'Only one of the 50 requests was rejected.' },
  ],
  stakes: {
    measure: 'failed',
    now: ['no request was rejected', 'one request was rejected', '{count} requests were rejected'],
  },
  lesson: {
    textbook: 'CAP availability versus user-perceived availability',
    principle:
      'CAP availability means that every running server responds to every request without an error. The availability that users experience is the fraction of their requests that succeed, so measure it at the clients.',
    goal: 'Change the partition so that all three servers stay connected and consistent, but no request succeeds after Ana’s write.',
    reached: {
      expect: [
        { measure: 'ok', min: 1, max: 1, missed: 'Successful requests: {came}. Ana’s write must be the only one.' },
        {
          measure: 'failed',
          max: 0,
          missed: 'At least one request was rejected by a server that could not reach a majority.',
        },
      ],
      faultsMax: 0,
      keepsConnected: ['n1', 'n2', 'n3'],
      may: { alter: ['partition'] },
    },
    hint: 'A partition can also separate the servers from the clients.',
    because:
      'CAP’s availability covers only the requests that reach a server. A client that is cut off gets no service, even from a consistent cluster.',
    solution: [partition(servers, clientIds)],
    notes:
      'Ask how a status page would report 98% availability, and what Eli would think of it. In the CAP theorem, availability is a yes-or-no property of every running server. For an operator, it is the fraction of successful requests. Both definitions are valid, but they must not be mixed. The exercise shows the opposite extreme: three healthy, consistent servers that no user can reach. A monitor inside the data center would then report 100% availability.',
  },
  expect: [
    { measure: 'ok', min: 49, max: 49 },
    { measure: 'failed', min: 1, max: 1 },
    { measure: 'leastAnsweredShare', max: 0 },
    { check: 'linearizable', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Clients contact all replicas directly',
      patch: {
        knobs: { coordination: 'client' },
        stops: [
          {
            when: 1504,
            say: 'The partition is the same, but Eli no longer depends on S3. His client sends the read to all three servers and collects a quorum itself. The partition affects only the links between servers, so he can reach S1 and S2.',
          },
        ],
      },
      expect: [
        { measure: 'ok', min: 50, max: 50 },
        { measure: 'failed', max: 0 },
        { check: 'linearizable', holds: true },
      ],
      price: { measure: 'messagesSent', says: 'The same fifty requests take 306 messages instead of 254.' },
    },
  ],
}
