import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const inboundFaults: Scenario['script'] = ['n2', 'n3', 'c1'].map((from) => ({
  atMs: 5105,
  do: 'cut',
  from,
  to: 'n1',
  oneWay: true,
}))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'C4',
  title: 'Gray failure',
  question: 'A primary can still send messages but no longer receives any. Who notices?',
  sources: [
    {
      title: 'Re: bnx2 cards intermittantly going offline, Linux netdev mailing list',
      author: 'Marc A. Donges',
      year: 2012,
      url: 'https://www.spinics.net/lists/netdev/msg210485.html',
    },
    {
      title: 'Reply in the same thread',
      author: 'Sven Ulland',
      year: 2012,
      url: 'https://www.spinics.net/lists/netdev/msg210491.html',
    },
    {
      title: 'The network is reliable, “BCM5709 and friends”',
      author: 'Kyle Kingsbury and Peter Bailis',
      year: 2013,
      url: 'https://github.com/aphyr/partitions-post',
    },
  ],
  model:
    'The real system was a pair of NAT gateways, and keepalived moved their IP addresses from one to the other. We show the same fault in a database with three servers that elect their primary. Three one-way cuts stand for the faulty network card. The timing is invented.',
  outage: {
    system: 'keepalived',
    kind: 'incident',
    year: 2012,
    result: 'blocked',
    summary: 'The network card of the active server stops receiving packets but keeps sending them.',
    report:
      'In September 2012, an operator reported that a server with a Broadcom BCM5709 network card had stopped receiving packets but could still send them. The server kept announcing itself as the master, so its standby did not take over. The standby took over only when the server’s switch port was shut down.',
    versions:
      'The server ran Debian, and the fault was not in keepalived. Another operator saw the same symptom with Linux 2.6.32 but not with 2.6.38, and did not know which change had fixed it.',
    remedy:
      'The operator forced a failover by shutting down the switch port. Another operator with the same symptom reset the card each time, and later upgraded the kernel. Our fix is the textbook’s and not from the report: a primary steps down if no majority responds. It needs at least three servers, and does not help if only the clients cannot reach the primary.',
  },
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
    goal: 'Set “Step-down timeout” to 1,000 ms. Then cut one more link, other than Ana’s link to S1, so that at least two of Ana’s requests time out anyway.',
    reached: {
      expect: [
        {
          measure: 'unknown',
          by: 'c1',
          min: 2,
          missed: 'Requests from Ana that timed out: {came}. At least two must time out.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['cut', 'partition'],
      keepsConnected: ['c1', 'n1'],
      settings: { stepDownMs: 1000 },
      may: {},
    },
    hint: 'After a failover, only clients that can reach the new primary are served.',
    because:
      'A step-down helps only if the cluster gets a working primary, and the client can reach it. One more network fault can prevent either.',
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
