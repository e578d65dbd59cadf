import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const others = ['n1', 'n3', 'n4', 'n5']
/** Cuts every link except those to and from S2. */
const cuts: Scenario['script'] = others.flatMap((from, i) =>
  others.slice(i + 1).map((to) => ({ atMs: 1005, do: 'cut', from, to }) as const),
)
/** Makes S1 start the first election, so that it is the leader with every seed. */
const firstElection = { atMs: 10, do: 'timeout', node: 'n1', timer: 'election' } as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F5',
  title: 'Raft: partial partition',
  question: 'All five servers are running, and one of them can reach all the others. Can the cluster still be stuck?',
  sources: [
    {
      title: 'Examining Raft’s Behaviour during Partial Network Failures, HAOC 2021',
      author: 'Chris Jensen, Heidi Howard and Richard Mortier',
      year: 2021,
      url: 'https://doi.org/10.1145/3447851.3458739',
    },
    {
      title: 'A Byzantine failure in the real world',
      author: 'Tom Lianza and Chris Snook',
      year: 2020,
      url: 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
    },
  ],
  model:
    'Our five servers get stuck because PreVote is on and CheckQuorum is off: a leader never checks that it still has a majority. With three servers and one failed link, PreVote alone is enough. Cloudflare’s report on its outage of November 2, 2020, is further reading. This run does not re-enact that outage: the cluster, the failed links, the settings and the fix are our choices.',
  card: {
    minutes: 8,
    needs: ['raft-leader-election'],
    terms: ['partial partition', 'leader', 'majority', 'election timeout', 'heartbeat', 'pre-vote'],
  },
  protocol: 'raft',
  knobs: { preVote: true, checkQuorum: false, clientTimeoutMs: 400 },
  nodes: [
    { id: 'n1', at: [0.14, 0.46] },
    { id: 'n2', at: [0.5, 0.72] },
    { id: 'n3', at: [0.36, 0.18] },
    { id: 'n4', at: [0.66, 0.18] },
    { id: 'n5', at: [0.86, 0.46] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.14, 0.86] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 8000,
  pace: 400,
  workload: [{ atMs: 600, every: 100, untilMs: 7500, client: 'c1', op: 'write', key: 'x' }],
  script: [firstElection, ...cuts],
  stops: [
    {
      when: 1225,
      say: 'Six links have failed, but all five servers are running. S2 can still reach all the others. The leader, S1, can reach only S2. S4 gets no heartbeats, so it sends S2 a pre-vote request to ask whether S2 would vote for it. A server that still gets heartbeats from a leader says no.',
      ask: 'The links stay down. What happens next?',
      options: [
        { say: 'S2 becomes the leader, because it can reach every server' },
        { say: 'Nothing changes', right: true },
        { say: 'A new leader is elected every second' },
        { say: 'There are two leaders, each with its own followers' },
      ],
      because:
        'S2 gets a heartbeat from S1 every 50 ms, so it never starts an election and rejects S4’s pre-vote. S1 remains the leader, but it needs three servers to commit a write and has only two. This partial partition blocks all progress.',
    },
    {
      when: 4000,
      say: 'All five servers are running and one is the leader, but no write has been committed since the links failed. Every server is following the protocol.',
    },
  ],
  beats: [
    { atMs: 624, say: 'S1 is the leader. A majority stores each of Ana’s writes.' },
    { atMs: 1005, say: 'Six links fail. Only S2 can still reach every server.' },
    { atMs: 1221.419, say: 'S4 gets no heartbeats, so it starts a pre-vote.', eye: { nodes: ['n4', 'n2'] } },
    { atMs: 1231.419, say: 'S2 still gets S1’s heartbeats, so it rejects the pre-vote.', eye: { nodes: ['n1', 'n2'] } },
    {
      atMs: 1400,
      say: 'S1 reaches only S2, so only two of five servers store the write.',
      eye: { nodes: ['n1', 'n2'] },
    },
    { atMs: 3000, say: 'All servers are up and there is a leader, but no writes are being committed.' },
  ],
  stakes: {
    measure: 'ok',
    atLeast: 60,
    now: ['no request succeeds', 'one request succeeds', '{count} requests succeed'],
  },
  lesson: {
    textbook: 'Partial partition (CheckQuorum)',
    principle:
      'A leader that cannot reach a majority must step down (CheckQuorum). Otherwise, its heartbeats can prevent the election of a working leader.',
    goal: 'Add one more fault so that writes succeed again.',
    reached: {
      expect: [
        {
          measure: 'ok',
          min: 5,
          missed: 'Acknowledged writes: {came}. There must be more than the 4 of the original run.',
        },
      ],
      faultsMax: 1,
      may: {},
    },
    hint: 'Which server prevents S2 from granting its vote? Inject your fault after the links have failed.',
    solution: [firstElection, ...cuts, { atMs: 2505, do: 'crash', node: 'n1' }],
    notes:
      'The solution to the exercise surprises people: you kill a healthy server. Afterward, ask what S1 could have noticed on its own: most of its heartbeats get no reply. CheckQuorum makes the leader step down in that case. PreVote stops a poorly connected server from disrupting a working leader, but here it protects a leader that cannot make progress. The two should be used together.',
  },
  expect: [
    { measure: 'ok', min: 4, max: 4 },
    { measure: 'unknown', min: 10 },
    { check: 'one-leader-per-term', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'CheckQuorum: a leader without a majority steps down',
      patch: {
        knobs: { checkQuorum: true },
        stops: [
          {
            when: { note: 'lostTouch' },
            say: 'The same six links have failed. This time S1 notices that no majority is responding and steps down. This is CheckQuorum. Now S2 gets no heartbeats either.',
          },
          {
            when: 1700,
            say: 'S2 is the new leader, because it is the only server that can reach a majority. Ana’s writes are committed again.',
          },
        ],
      },
      expect: [
        { measure: 'ok', min: 60 },
        { check: 'one-leader-per-term', holds: true },
      ],
      price: {
        measure: 'leaderlessMs',
        says: 'The cluster has no leader for 272 ms, compared with 0 ms before. This gap occurs even if the links recover right away.',
      },
    },
  ],
}
