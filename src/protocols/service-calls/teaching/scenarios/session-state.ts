import type { NetworkSpec, Scenario, ScenarioNodeSpec, WorkloadOpSpec } from '#kit'

const END_MS = 8000
const loadBalancer: ScenarioNodeSpec = {
  id: 'door',
  name: 'Load balancer',
  disk: { asks: [['s1', 's2']], workMs: 0 },
}
const links: NonNullable<NetworkSpec['topology']> = [
  ['c1', 'door'],
  ['c2', 'door'],
  ['door', 's1'],
  ['door', 's2'],
]
const pageViews = (client: string, atMs: number, every: number, key: string): WorkloadOpSpec => ({
  atMs,
  every,
  untilMs: END_MS - 500,
  client,
  op: 'look',
  key,
})

export const scenario: Scenario = {
  v: 1,
  id: 'K2',
  title: 'Session state',
  question: 'An online shop is slow, so it adds a second server. What happens to your shopping basket?',
  sources: [
    {
      title: 'The Twelve-Factor App, VI. Processes',
      author: 'Adam Wiggins',
      year: 2011,
      url: 'https://12factor.net/processes',
    },
  ],
  model:
    'Each server stores baskets on its own disk, and the load balancer uses strict round robin. Real servers often keep baskets only in memory and lose them on every restart.',
  card: {
    minutes: 6,
    needs: ['load-balancing'],
    terms: ['load balancing', 'stateless', 'sticky sessions'],
  },
  protocol: 'services',
  knobs: { balance: 'turns' },
  nodes: [loadBalancer, { id: 's1', name: 'S1', disk: {} }, { id: 's2', name: 'S2', disk: {} }],
  clients: [
    { id: 'c1', name: 'Ana', disk: ['door'] },
    { id: 'c2', name: 'Ben', disk: ['door'] },
  ],
  network: { delayMs: [5, 5], clientDelayMs: [5, 5], topology: links },
  stage: { figure: 'flow' },
  seed: 1,
  endMs: END_MS,
  pace: 400,
  workload: [
    { atMs: 500, client: 'c1', op: 'put', key: 'Ana’s basket', value: 'tea' },
    { atMs: 900, client: 'c2', op: 'put', key: 'Ben’s basket', value: 'bread' },
    pageViews('c1', 1500, 600, 'Ana’s basket'),
    pageViews('c2', 2400, 1200, 'Ben’s basket'),
  ],
  script: [],
  stops: [
    {
      when: 2200,
      say: 'The shop now has two servers, and the load balancer alternates between them. Ana has added tea to her basket. The first time she checked, the tea was there. Now the basket is empty.',
      ask: 'What will Ana see if she keeps reloading her basket?',
      options: [
        { say: 'An empty basket, because the tea is lost' },
        { say: 'Tea, once the update has reached S2' },
        { say: 'Sometimes tea and sometimes an empty basket', right: true },
        { say: 'Two orders of tea' },
      ],
      because:
        'A shopping basket is session state: data that a server keeps about a user between requests. Each server stores its own session state and does not share it. Only S1 knows that Ana added tea, so she sees it only when her request goes to S1.',
    },
    {
      when: 7000,
      say: 'So far, seven of the fourteen reads have found an empty basket, although no server has failed and no data is lost. With a single server, this never happened.',
    },
  ],
  beats: [
    { atMs: 511, say: 'Ana adds tea to her basket, and S1 stores it.', eye: { nodes: ['c1', 'door', 's1'] } },
    {
      atMs: 911,
      say: 'Ben adds bread to his basket, and his request goes to S2.',
      eye: { nodes: ['c2', 'door', 's2'] },
    },
    { atMs: 1521, say: 'Ana checks her basket. S1 responds, and she sees her tea.' },
    { atMs: 2121, say: 'Ana’s next request goes to S2, which shows an empty basket.' },
    { atMs: 2421, say: 'Ben’s request goes to S1, but his bread is on S2.' },
    { atMs: 3321, say: 'Ana’s request goes to S1 again, and the tea reappears in her basket.' },
    { atMs: 4521, say: 'Ana’s request goes to S2, and her basket is missing the tea again.' },
    { atMs: 5721, say: 'The tea keeps disappearing from Ana’s basket because only S1 has stored it.' },
  ],
  stakes: {
    measure: 'foundEmpty',
    now: ['no read finds an empty basket', 'one read finds an empty basket', '{count} reads find an empty basket'],
  },
  lesson: {
    textbook: 'Stateless servers (session state)',
    principle: 'If servers keep no state between requests, any server can handle any request.',
    goal: 'Add one crash such that every request still gets a response and no read returns an empty basket.',
    reached: {
      expect: [
        { measure: 'foundEmpty', max: 0, missed: 'Reads that found an empty basket: {came}.' },
        { measure: 'ok', min: 17, missed: 'Requests that got an OK: {came} of 17.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: {},
    },
    hint: 'How many servers did the shop have before customers started finding their baskets empty?',
    because:
      'Each server stores only its own sessions. With your crash, every read goes to a server that has the basket.',
    solution: [{ atMs: 105, do: 'crash', node: 's2' }],
    notes:
      'Ask who has seen a basket empty and refill itself, or has been logged out on every other page. Then ask for fixes, and expect “always send a customer to the same server”. These sticky sessions work until a server crashes, as a variant shows. That server’s customers then lose their baskets, while the others are unaffected. Sticky sessions also make it hard to shut down a server. A shared store makes the servers stateless, so any server can handle any customer. The store itself now must not fail, but the problem has moved to a component that is responsible for replication. A third option is to keep the basket on the client, in a cookie.',
  },
  expect: [
    { measure: 'foundEmpty', min: 8, max: 8 },
    { measure: 'ok', min: 17, max: 17 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A shared store holds all baskets',
      patch: {
        nodes: [
          loadBalancer,
          { id: 's1', name: 'S1', disk: { asks: [['store']] } },
          { id: 's2', name: 'S2', disk: { asks: [['store']] } },
          { id: 'store', name: 'Store', disk: {} },
        ],
        network: { topology: [...links, ['s1', 'store'], ['s2', 'store']] },
        stops: [
          {
            when: 2200,
            say: 'Neither S1 nor S2 stores baskets anymore, so both servers are stateless. They read from a shared store, so it does not matter which one gets a request.',
          },
        ],
      },
      expect: [{ measure: 'foundEmpty', max: 0 }],
      price: {
        measure: 'answeredAfterMs',
        says: 'The response time at the load balancer is now 22 ms instead of 11 ms, because each request also goes to the store.',
      },
    },
    {
      id: 'sticky',
      title: 'Sticky sessions: each customer stays on one server',
      patch: {
        knobs: { balance: 'sticky' },
        script: [{ atMs: 4005, do: 'crash', node: 's1' }],
        stops: [
          {
            when: 3950,
            say: 'Ana’s requests always go to S1, and Ben’s always go to S2. This policy is called sticky sessions. Neither customer has seen an empty basket.',
          },
          {
            when: 4900,
            say: 'S1 has crashed, and it had the only copy of Ana’s basket. Her requests now go to S2, which shows an empty basket. Ben is not affected.',
          },
        ],
      },
      expect: [{ measure: 'foundEmpty', min: 5, max: 5 }],
    },
  ],
}
