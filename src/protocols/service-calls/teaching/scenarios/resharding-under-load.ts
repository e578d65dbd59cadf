import type { Scenario, WorkloadOpSpec } from '#kit'
import type { NoteName } from '../../spec.ts'

const END_MS = 19_000
/** Shop names with their opening times in ms. The number of open shops doubles every ten seconds. */
const shops = [
  ['tea', 0],
  ['books', 0],
  ['shoes', 0],
  ['toys', 0],
  ['bikes', 3219],
  ['hats', 5850],
  ['wine', 8074],
  ['lamps', 10_000],
  ['pens', 11_699],
  ['cakes', 13_219],
  ['coats', 14_594],
  ['fish', 15_850],
  ['rings', 17_004],
  ['seeds', 18_074],
] as const

const shopRequests = (key: string, fromMs: number, index: number, untilMs: number): WorkloadOpSpec => ({
  atMs: fromMs + 20 + ((index * 190) % 500),
  every: 500,
  untilMs,
  node: 'box1',
  op: 'job',
  key,
})
const periodicReads = (untilMs: number): WorkloadOpSpec => ({
  atMs: 500,
  every: 500,
  untilMs,
  client: 'c1',
  op: 'ask',
  key: 'books',
})

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'A10',
  title: 'Resharding under load',
  question:
    'A server is at full capacity, so you start moving half of its work to a second server. Does that help right away?',
  sources: [
    {
      title: 'Foursquare outage post mortem',
      author: 'Eliot Horowitz',
      year: 2010,
      url: 'https://groups.google.com/g/mongodb-user/c/UoqU8ofp134',
    },
    {
      title: 'Finding a needle in Haystack: Facebook’s photo storage, OSDI 10',
      author: 'Doug Beaver, Sanjeev Kumar, Harry C. Li, Jason Sobel and Peter Vajgel',
      year: 2010,
      url: 'https://www.usenix.org/legacy/event/osdi10/tech/full_papers/Beaver.pdf',
    },
    {
      title: 'Foursquare’s account of the outage, reprinted by Business Insider',
      author: 'Foursquare',
      year: 2010,
      url: 'https://www.businessinsider.com/heres-why-our-app-was-down-for-11-hours-yesterday-2010-10',
    },
  ],
  model:
    'Several online shops share one server, and the number of shops doubles every ten seconds. Each shop uses 10% of the server’s capacity. Migrating a shop temporarily uses another 20%. These numbers are invented, and the run does not re-enact Foursquare’s outage.',
  card: {
    minutes: 7,
    needs: ['single-point-of-failure'],
    terms: ['load', 'queue', 'scalability', 'shard'],
  },
  protocol: 'services',
  knobs: { callTimeoutMs: 60_000, clientTimeoutMs: 60_000, queueMax: 5, splitAt: 10, moveMs: 700 },
  nodes: [
    {
      id: 'box1',
      name: 'Server 1',
      at: [0.42, 0.32],
      upright: [0.48, 0.22],
      disk: { workMs: 50, splitsTo: 'box2' },
    },
    { id: 'box2', name: 'Server 2', at: [0.82, 0.32], upright: [0.84, 0.66], disk: { workMs: 50 } },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.32], upright: [0.1, 0.66], disk: ['box1'] }],
  network: {
    delayMs: [5, 5],
    clientDelayMs: [5, 5],
    topology: [
      ['c1', 'box1'],
      ['box1', 'box2'],
    ],
  },
  seed: 1,
  endMs: END_MS,
  pace: 600,
  workload: [
    ...shops.map(([key, opensMs], index) => shopRequests(key, opensMs, index, END_MS - 500)),
    periodicReads(END_MS - 500),
  ],
  script: [],
  stops: [
    {
      when: { note: 'splits' },
      say: 'Ten shops use 100% of Server 1’s capacity. Server 1 now starts migrating half of them to Server 2, one at a time. This is called resharding.',
      ask: 'Ana keeps browsing the bookshop. What will she notice in the next few seconds?',
      options: [
        { say: 'The service improves right away' },
        { say: 'Nothing changes until the migration ends' },
        { say: 'Performance gets worse at first', right: true },
      ],
      because:
        'The migration adds to Server 1’s load. It needs 20% of the server’s capacity, but the server is already fully loaded. Meanwhile, new shops keep opening.',
    },
    {
      when: 16_600,
      say: 'Four of Ana’s requests were rejected in two seconds. Server 1 has now migrated enough of the shops’ data to have spare capacity again.',
    },
  ],
  beats: [
    { atMs: 515, say: 'Ana browses the bookshop, one of four shops on Server 1.' },
    { atMs: 10_100, say: 'There are now eight shops, and the number of shops doubles every ten seconds.' },
    { atMs: 13_449, say: 'With ten shops, Server 1 is at full capacity, so it starts migrating half of them.' },
    { atMs: 14_005, say: 'The migration overloads Server 1, so it rejects Ana’s request.' },
    { atMs: 16_500, say: 'Enough shops have been migrated that Server 1 has spare capacity again.' },
  ],
  stakes: {
    measure: 'failed',
    now: [
      'none of Ana’s requests were rejected',
      'one of Ana’s requests was rejected',
      '{count} of Ana’s requests were rejected',
    ],
  },
  lesson: {
    textbook: 'Scaling out under load (resharding, live migration)',
    principle: 'Migrating data uses capacity, so start resharding before a server is fully loaded.',
    goal: 'Add one fault so that at least eight of Ana’s requests are rejected.',
    reached: {
      expect: [{ measure: 'failed', min: 8, missed: 'Requests from Ana that were rejected: {came}.' }],
      faultsMax: 1,
      faultKinds: ['crash', 'wipe', 'pause', 'cut', 'partition', 'lossy', 'drop', 'hold'],
      may: {},
    },
    hint: 'Server 1 continues the migration until Server 2 acknowledges that it has received the data.',
    because:
      'The migration uses capacity that Ana’s requests need. A server that cannot keep up fills its queue, and then rejects requests.',
    solution: [{ atMs: 13_505, do: 'crash', node: 'box2' }],
    notes:
      'In October 2010, one of Foursquare’s database shards was overloaded. According to Foursquare, the whole site went down when engineers added a shard, and moving data to it freed less space than expected. The outage lasted about eleven hours. Ask the class at what load they would start the migration. In this scenario, no request is rejected if the migration starts at eight shops or fewer. For a sense of scale, Facebook served a million photos per second at peak in 2010.',
  },
  expect: [
    { measure: 'failed', min: 4, max: 4 },
    { measure: 'refusedPct', min: 3, max: 3.3 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Start resharding when a server hosts six shops',
      patch: {
        knobs: { splitAt: 6 },
        stops: [
          {
            when: { note: 'splits' },
            say: 'Six shops use 60% of Server 1’s capacity, and the migration uses 20%. The server can handle both.',
          },
          {
            when: 16_100,
            say: 'The number of shops has doubled since the migration started, and no request has been rejected.',
          },
        ],
      },
      expect: [
        { measure: 'failed', max: 0 },
        { measure: 'refusedPct', max: 0 },
      ],
      price: { words: 'You pay for the second server seven seconds earlier, before it is needed.' },
    },
    {
      id: 'too-late',
      title: 'The second server starts too late to handle a traffic spike',
      patch: {
        endMs: 16_000,
        workload: [
          ...shops
            .slice(0, 12)
            .map(([key], index) =>
              index < 4 ? shopRequests(key, 0, index, 15_500) : shopRequests(key, 5000, index, 9000),
            ),
          periodicReads(15_500),
        ],
        script: [
          { atMs: 5, do: 'crash', node: 'box2' },
          { atMs: 10_005, do: 'restart', node: 'box2' },
        ],
        stops: [
          {
            when: 8800,
            say: 'For four seconds, a sales promotion adds as much load as eight more shops would. A second server was requested as soon as the first reached full capacity, but it takes five seconds to start.',
          },
          {
            when: 13_000,
            say: 'The second server is now running, but the traffic spike is already over. Adding servers automatically as the load grows is called autoscaling. Autoscaling helps only if the new servers are ready in time.',
          },
        ],
      },
      expect: [{ measure: 'refusedPct', min: 10 }],
    },
  ],
}
