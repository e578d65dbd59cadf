import type { Scenario } from '#kit'

const END_MS = 14_000
const server = { workMs: 20 }

export const scenario: Scenario = {
  v: 1,
  id: 'K1',
  title: 'Load balancing',
  question:
    'Four servers take turns handling requests, but one of them is ten times slower. Which requests have to wait?',
  sources: [
    {
      title: 'The Power of Two Choices in Randomized Load Balancing, IEEE TPDS 12(10)',
      author: 'Michael Mitzenmacher',
      year: 2001,
      url: 'https://doi.org/10.1109/71.963420',
    },
  ],
  model:
    'Four servers handle 25 page requests per second. A request takes 20 ms on S1, S2 or S3 and 200 ms on S4, which is an old machine. The cited paper sends each request to the less busy of two random servers. Here, the load balancer knows the load of all four.',
  card: {
    minutes: 6,
    needs: ['queueing-and-pooled-capacity'],
    terms: ['load balancing', 'load', 'queue', 'utilisation'],
  },
  protocol: 'services',
  knobs: { balance: 'turns', callTimeoutMs: 60_000, clientTimeoutMs: 400, queueMax: 1000 },
  nodes: [
    { id: 'door', name: 'Load balancer', disk: { asks: [['s1', 's2', 's3', 's4']], workMs: 0 } },
    { id: 's1', name: 'S1', disk: server },
    { id: 's2', name: 'S2', disk: server },
    { id: 's3', name: 'S3', disk: server },
    { id: 's4', name: 'S4', disk: { workMs: 200 } },
  ],
  clients: [{ id: 'c1', name: 'Ana', disk: ['door'] }],
  network: {
    delayMs: [1, 1],
    clientDelayMs: [1, 1],
    topology: [
      ['c1', 'door'],
      ['door', 's1'],
      ['door', 's2'],
      ['door', 's3'],
      ['door', 's4'],
    ],
  },
  stage: { figure: 'flow' },
  seed: 1,
  endMs: END_MS,
  pace: 500,
  workload: [
    { atMs: 10, every: 40, untilMs: END_MS - 2000, node: 'door', op: 'job', key: 'page' },
    { atMs: 250, every: 480, untilMs: END_MS - 2000, client: 'c1', op: 'ask', key: 'page' },
  ],
  script: [],
  stops: [
    {
      when: 2200,
      say: 'The load balancer sends requests to the four servers in turn. This policy is called round robin. S1, S2 and S3 take 20 ms per request, but S4 is old and takes ten times as long. Four requests are waiting at S4, and Ana’s is the last of them.',
      ask: 'How many of Ana’s next requests will time out?',
      options: [
        { say: 'None of them' },
        { say: 'One in ten' },
        { say: 'One in four', right: true },
        { say: 'All of them' },
      ],
      because:
        'Round robin sends S4 a quarter of all requests, no matter how long its queue is. Requests arrive faster than S4 can handle them, so its queue keeps growing. The other three servers are idle most of the time.',
    },
    {
      when: 11_900,
      say: 'Every fourth request from Ana timed out while S4’s queue kept growing. Round robin gave all four servers the same number of requests, regardless of their speed.',
    },
  ],
  beats: [
    { atMs: 250, say: 'The load balancer sends requests to the four servers in turn.' },
    { atMs: 533, say: 'S4 is an old machine and is ten times slower.', eye: { nodes: ['s4'] } },
    { atMs: 2173, say: 'S4 is next in the rotation, so Ana’s request joins its queue.', eye: { nodes: ['s4', 'c1'] } },
    { atMs: 2570, say: 'Ana’s request times out after 0.4 s, while the other servers are mostly idle.' },
    { atMs: 4490, say: 'Every fourth request goes to S4, so Ana gets another timeout.' },
    { atMs: 9000, say: 'S4’s queue keeps growing.', eye: { nodes: ['s4'] } },
    {
      atMs: 12_200,
      say: 'No more requests arrive, but S4 is still working through its queue.',
      eye: { nodes: ['s4'] },
    },
  ],
  stakes: {
    measure: 'unknown',
    op: 'ask',
    now: ['none of Ana’s requests time out', 'one of Ana’s requests times out', '{count} of Ana’s requests time out'],
  },
  lesson: {
    textbook: 'Load balancing (round robin and least connections)',
    principle:
      'Round robin ignores how busy each server is, so it can overload a slow server while faster ones are idle.',
    goal: 'Keep round robin. Add one fault, but not to Ana or her link, so that at least half of Ana’s requests time out.',
    reached: {
      expect: [
        {
          measure: 'unknown',
          by: 'c1',
          min: 12,
          missed: 'Requests from Ana that timed out: {came}. At least 12 must time out.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['slow', 'pause', 'slowLink', 'bandwidth'],
      keepsHealthy: ['c1'],
      may: {},
    },
    hint: 'What if another server were as slow as S4? It needs a delay of at least 100 ms per event.',
    because:
      'Round robin ignores response times, so a slow server keeps its share of the requests. A delay at the load balancer affects them all.',
    solution: [{ atMs: 5, do: 'slow', node: 's3', delayMs: 200 }],
    notes:
      'First ask the class what “fair” means for a load balancer. With identical servers, round robin is hard to beat, which is why it is the default in so many load balancers. It fails as soon as one server is older, busy with other work, or degraded but still passing its health checks. The least-connections policy counts each server’s open requests, so it adapts to a slow server automatically. With many load balancers, none of them knows the total count. In that case, sampling two random servers and picking the less busy one is cheap and works nearly as well as knowing the load of every server.',
  },
  expect: [
    { measure: 'unknown', min: 6, max: 6 },
    { measure: 'ok', min: 19, max: 19 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Least connections: pick the least busy server',
      patch: {
        knobs: { balance: 'least' },
        stops: [
          {
            when: 11_900,
            say: 'The load balancer counts each server’s open requests and sends the next request to the server with the fewest. This policy is called least connections, and it does not need to be told that S4 is slow. S4 gets an occasional request and never builds up a queue. None of Ana’s requests took longer than 0.21 s.',
          },
        ],
      },
      expect: [
        { measure: 'unknown', max: 0 },
        // No page takes over 0.21 s and none is queued while a server is idle, as the narration says.
        { measure: 'longestWaitMs', max: 210 },
        { measure: 'besideIdlePct', max: 0 },
      ],
      price: {
        words: 'The load balancer has to track every open request. Round robin needs only one counter.',
      },
    },
  ],
}
