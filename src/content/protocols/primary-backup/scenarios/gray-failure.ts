import type { Scenario } from '#kit'

const inboundFaults: Scenario['script'] = ['n2', 'n3', 'c1'].map((from) => ({
  atMs: 5105,
  do: 'cut',
  from,
  to: 'n1',
  oneWay: true,
}))

export const scenario: Scenario = {
  v: 1,
  id: 'C4',
  title: 'Gray failure',
  question: 'A primary can still send messages but no longer receives any. Who notices?',
  sources: [
    {
      title: 'The Network is Reliable, ACM Queue 12(7)',
      author: 'Peter Bailis and Kyle Kingsbury',
      year: 2014,
      url: 'https://queue.acm.org/detail.cfm?id=2655736',
    },
  ],
  model:
    'In the real incident, a network card dropped all incoming packets but kept sending outgoing ones. The standby received heartbeats for five hours and never took over.',
  card: {
    minutes: 6,
    needs: ['asynchronous-replication'],
    terms: ['heartbeat', 'failure detector', 'failover', 'partial partition'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'automatic',
    detectMs: 500,
    stepDownMs: 60_000,
    clientTimeoutMs: 400,
    clientRetries: 2,
  },
  nodes: [
    { id: 'n1', at: [0.42, 0.42] },
    { id: 'n2', at: [0.76, 0.2] },
    { id: 'n3', at: [0.76, 0.7] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.12, 0.42] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 14_000,
  pace: 500,
  workload: [{ atMs: 100, every: 500, client: 'c1', op: 'write', key: 'x' }],
  script: inboundFaults,
  stops: [
    {
      when: 6010,
      say: 'No message has reached S1 for almost a second, but its outgoing messages still arrive. S1 is running, is still the primary, and sends ten heartbeats a second.',
      ask: 'Who notices that something is wrong?',
      options: [{ say: 'S2 and S3, immediately' }, { say: 'S1 itself' }, { say: 'Only Ana', right: true }],
      because:
        'S2 and S3 check only for heartbeats, which keep arriving. S1 could notice that it gets no replies, but its step-down timeout is a full minute here. Only Ana sees her requests time out. A failure that clients see but the failure detector misses is a gray failure.',
    },
    {
      when: 10_448,
      say: 'All three servers are up and the primary is sending heartbeats, but no request is served. Any monitoring that checks only heartbeats shows a healthy cluster.',
    },
  ],
  beats: [
    { atMs: 104, say: 'Ana writes to the primary, S1. S2 and S3 are its replicas.' },
    { atMs: 5105, say: 'S1 can still send messages but no longer receives any.' },
    { atMs: 6000, say: 'Ana gets no response, so she retries.' },
    { atMs: 6004, say: 'S2 still gets S1’s heartbeats, so it redirects Ana to S1.' },
    { atMs: 10_444, say: 'S1 keeps sending heartbeats but serves no requests.' },
  ],
  stakes: {
    measure: 'unknown',
    now: ['no request timed out', 'one request timed out', '{count} requests timed out'],
  },
  lesson: {
    textbook: 'Gray failure (one-way partition)',
    principle: 'A heartbeat shows that a server can send messages, not that it can serve requests.',
    goal: 'Set “Step-down timeout” to 1,000 ms. Then cut one more link so that Ana’s requests time out anyway.',
    reached: {
      expect: [{ measure: 'unknown', by: 'c1', min: 5, missed: 'Ana still gets responses.' }],
      faultsMax: 1,
      faultKinds: ['cut', 'partition'],
      settings: { stepDownMs: 1000 },
      may: {},
    },
    hint: 'After a failover, only clients that can reach the new primary are served.',
    solution: [
      { atMs: 50, do: 'set', knob: 'stepDownMs', value: 1000 },
      ...inboundFaults,
      { atMs: 5200, do: 'cut', from: 'c1', to: 'n2' },
    ],
    notes:
      'Ask what the monitoring of the students’ own systems would show. If it checks only heartbeats, everything looks healthy. The fix here is for the primary to check itself: if no majority responds, it must assume that it is at fault and step down. This does not work with two servers, because neither one is a majority alone. Another fix is an end-to-end health check: place an order every minute, as a customer would, and check that it arrives. That has its own cost; see the scenario “Failover under load”.',
  },
  expect: [
    { measure: 'unknown', min: 6 },
    { measure: 'leaderlessMs', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A primary without a majority steps down',
      patch: {
        knobs: { stepDownMs: 1000 },
        stops: [
          {
            when: { note: 'steppedDown' },
            say: 'S1 has received no replies for a second. It cannot tell where the fault is, so it steps down. It stops sending heartbeats, which lets S2 and S3 detect the failure.',
          },
        ],
      },
      expect: [
        { measure: 'unknown', max: 1 },
        { measure: 'timeToRestoreMs', max: 2500 },
      ],
      price: {
        measure: 'leaderlessMs',
        says: 'There is no primary for 0.6 s, even if the network problem lasts only a second.',
      },
    },
  ],
}
