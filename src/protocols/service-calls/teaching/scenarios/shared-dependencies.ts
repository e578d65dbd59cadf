import type { NetworkSpec, Scenario, ScenarioNodeSpec } from '#kit'

const app: ScenarioNodeSpec['disk'] = { asks: [['db1', 'db2'], ['licences']] }
const services: readonly ScenarioNodeSpec[] = [
  { id: 'app1', name: 'App 1', at: [0.33, 0.28], disk: app },
  { id: 'app2', name: 'App 2', at: [0.33, 0.72], disk: app },
  { id: 'licences', name: 'License server', at: [0.62, 0.84], disk: {} },
  { id: 'db1', name: 'Database 1', at: [0.62, 0.16], disk: { asks: [['storage']] } },
]
const links: NonNullable<NetworkSpec['topology']> = [
  ['c1', 'app1'],
  ['c1', 'app2'],
  ['app1', 'db1'],
  ['app1', 'db2'],
  ['app1', 'licences'],
  ['app2', 'db1'],
  ['app2', 'db2'],
  ['app2', 'licences'],
  ['db1', 'storage'],
]

export const scenario: Scenario = {
  v: 1,
  id: 'A4',
  title: 'Shared dependencies',
  question:
    'A site has two app servers and two databases. How many of its machines could each bring down the whole site by failing?',
  sources: [
    {
      title: 'The Calculus of Service Availability, ACM Queue 15(2)',
      author: 'Ben Treynor, Mike Dahlin, Vivek Rau and Betsy Beyer',
      year: 2017,
      url: 'https://queue.acm.org/detail.cfm?id=3096459',
    },
  ],
  model:
    'Serving a page requires one of the two databases and a check with the license server. Both databases read from the same storage server. Real systems have dozens of such dependencies, and most of them do not appear in any diagram.',
  card: {
    minutes: 7,
    needs: ['single-point-of-failure'],
    terms: ['single point of failure', 'dependency', 'redundancy', 'failover'],
  },
  protocol: 'services',
  knobs: { clientTimeoutMs: 800, clientRetries: 1 },
  nodes: [
    ...services,
    { id: 'db2', name: 'Database 2', at: [0.62, 0.5], disk: { asks: [['storage']] } },
    { id: 'storage', name: 'Storage', at: [0.88, 0.33], disk: {} },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.5], disk: ['app1', 'app2'] }],
  network: { delayMs: [5, 5], clientDelayMs: [5, 5], topology: [...links, ['db2', 'storage']] },
  seed: 1,
  endMs: 19_000,
  pace: 1000,
  workload: [{ atMs: 100, every: 500, client: 'c1', op: 'ask', key: 'the page' }],
  script: [
    { atMs: 5105, do: 'crash', node: 'app1' },
    { atMs: 10_105, do: 'crash', node: 'db1' },
    { atMs: 15_105, do: 'crash', node: 'storage' },
  ],
  stops: [
    {
      when: 14_900,
      say: 'One app server and one database have crashed, but every page still loads for Ana.',
      ask: 'Suppose all six machines were up again. How many of them are single points of failure for the site?',
      options: [{ say: 'None' }, { say: 'One' }, { say: 'Two', right: true }, { say: 'All six' }],
      because:
        'The app servers and databases are redundant. But both databases read from the same storage server, and both app servers call the same license server. If either of those two machines fails, no page can be served. Each is a single point of failure.',
    },
    {
      when: 16_700,
      say: 'One app server and one database are healthy. But the app server is waiting for the database, which is waiting for the storage server, so Ana gets no response.',
    },
  ],
  beats: [
    { atMs: 105, say: 'To serve a page, App 1 needs a database and the license server.' },
    { atMs: 5105, say: 'App 1 crashes.' },
    { atMs: 5900, say: 'App 1 does not respond, so Ana retries with App 2.' },
    { atMs: 10_105, say: 'Database 1 crashes.' },
    { atMs: 10_406, say: 'Database 1 does not respond, so App 2 retries with Database 2.' },
    { atMs: 15_105, say: 'The storage server crashes. Both databases depend on it.' },
    { atMs: 15_706, say: 'App 2 and Database 2 are healthy but cannot respond.' },
    { atMs: 16_700, say: 'Neither app server can serve Ana’s page.' },
  ],
  stakes: {
    measure: 'unknown',
    op: 'ask',
    now: [
      'none of Ana’s page requests have timed out',
      'one of Ana’s page requests has timed out',
      '{count} of Ana’s page requests have timed out',
    ],
  },
  lesson: {
    textbook: 'Single point of failure (a shared dependency)',
    principle:
      'If all replicas depend on the same machine, that machine is a single point of failure, no matter how many replicas there are.',
    goal: 'Kill one server early enough that all of Ana’s page requests time out. There are two machines that you could kill to achieve this.',
    reached: {
      expect: [
        { measure: 'ok', max: 0, missed: 'Pages that loaded for Ana: {came}.' },
        { measure: 'unknown', min: 10, missed: 'Ana’s requests must keep timing out for the whole run.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: {},
    },
    hint: 'Kill one machine at a time and watch which others stop responding. Having two replicas does not help if a shared dependency fails.',
    solution: [
      { atMs: 50, do: 'crash', node: 'licences' },
      { atMs: 5105, do: 'crash', node: 'app1' },
      { atMs: 10_105, do: 'crash', node: 'db1' },
      { atMs: 15_105, do: 'crash', node: 'storage' },
    ],
    notes:
      'Before the question, ask the students to draw a system that they know. Expect their diagrams to cover only the upper half of this one. In “Hollywood Teaches Distributed Systems”, Simon Timms recalls a company that could not work when its only storage area network (SAN) failed. He also saw a local service stop because of a failure in a data center on the other side of the world. Such dependencies often accumulate without a plan. If components fail independently, their availabilities multiply. A page that needs four components, each 99.9% available, is 99.6% available. That is 35 hours of downtime per year instead of 9. Then ask who could name every machine that a login depends on.',
  },
  expect: [
    { measure: 'ok', min: 30, max: 30 },
    { measure: 'unknown', min: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Each database has its own storage',
      patch: {
        nodes: [
          ...services,
          { id: 'db2', name: 'Database 2', at: [0.62, 0.5], disk: { asks: [['storage2']] } },
          { id: 'storage', name: 'Storage', at: [0.88, 0.16], disk: {} },
          { id: 'storage2', name: 'Storage 2', at: [0.88, 0.5], disk: {} },
        ],
        network: { topology: [...links, ['db2', 'storage2']] },
        stops: [
          {
            when: 16_000,
            say: 'The storage server has crashed, as before. Database 2 has its own storage, so Ana is not affected. The license server is still a single point of failure.',
          },
        ],
      },
      expect: [{ measure: 'unknown', max: 0 }],
      price: { words: 'You need one more machine, and all data must be written twice.' },
    },
    {
      id: 'licences',
      title: 'The license server crashes',
      patch: {
        script: [{ atMs: 5105, do: 'crash', node: 'licences' }],
        stops: [
          {
            when: 7000,
            say: 'Both app servers, both databases and the storage server are up. Only the license server has crashed, yet no page can be served.',
          },
        ],
      },
      expect: [{ measure: 'ok', min: 10, max: 10 }],
    },
    {
      id: 'remembered',
      title: 'License checks are cached for five seconds',
      patch: {
        knobs: { answersForMs: 5000, clientTimeoutMs: 2000 },
        script: [{ atMs: 5105, do: 'crash', node: 'licences' }],
        stops: [
          {
            when: 9900,
            say: 'The license server crashed almost five seconds ago, but Ana’s pages still load. App 1 falls back on the last license response that it cached.',
          },
          {
            when: 14_000,
            say: 'The cached response has now expired. Caching it for five seconds may allow enough time to start another license server.',
          },
        ],
      },
      expect: [{ measure: 'ok', min: 11 }],
    },
  ],
}
