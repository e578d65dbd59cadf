import type { Scenario, WorkloadOpSpec } from '#kit'

const clientIds = ['c1', 'c2', 'c3', 'c4', 'c5']
const GUESTS_PER_CLIENT = 20
const invitations = clientIds.flatMap((client, c) =>
  Array.from({ length: GUESTS_PER_CLIENT }, (_, i): WorkloadOpSpec => ({
    atMs: 100 + 50 * i + 3 * c,
    client,
    op: 'add',
    key: 'guests',
    value: c * GUESTS_PER_CLIENT + i + 1,
  })),
)

export const scenario: Scenario = {
  v: 1,
  id: 'G6',
  title: 'Concurrent updates without a leader',
  question: 'Five people each add 20 guests to a shared list, and nothing fails. How many guests end up on the list?',
  sources: [
    {
      title: 'Call me maybe: Riak',
      author: 'Kyle Kingsbury',
      year: 2013,
      url: 'https://aphyr.com/posts/285-call-me-maybe-riak',
    },
    {
      title: 'Conflict Resolution, Riak KV 2.2.3 documentation',
      author: 'Basho',
      year: 2017,
      url: 'https://github.com/basho/basho_docs/blob/master/content/riak/kv/2.2.3/developing/usage/conflict-resolution.md',
    },
  ],
  model:
    'To add a guest, a client reads the list, appends a name and writes the whole list back. Our versions are counters, whereas Riak chose between concurrent versions by timestamp. In our fix, the servers merge the lists. With allow_mult, Riak keeps all concurrent versions, and the client merges them. The guest list, the cluster size and the timing are ours, so our loss rate is not a measurement of Riak. We leave out the test’s runs with partitions.',
  outage: {
    system: 'Riak',
    kind: 'test report',
    year: 2013,
    result: 'lost write',
    summary: 'Several clients add items to one list in a healthy cluster that resolves conflicts by last write wins.',
    report:
      'In Kyle Kingsbury’s Jepsen test, clients added 2,000 numbers to one value in Riak, without partitions or clock skew. All additions were acknowledged, but only 566 survived, because Riak kept just one of several concurrent writes. When the versions were merged by set union, all 2,000 survived, even with a partition. These numbers are from Kingsbury’s own summary of his tests.',
    versions:
      'In 2013, Riak kept only the concurrent version with the highest timestamp by default. Since Riak 2.0, a newly created bucket type keeps concurrent versions by default.',
    remedy:
      'Keep concurrent versions and merge them, or use a CRDT. The application then needs a merge function, and not all data has one. Merging does not make the store linearizable.',
    settings: [{ id: 'lists', name: 'allow_mult' }],
  },
  card: {
    minutes: 6,
    needs: ['read-and-write-quorums'],
    terms: ['concurrent', 'last write wins', 'lost update', 'CRDT'],
  },
  protocol: 'quorum',
  knobs: { coordination: 'client', readQuorum: 2, writeQuorum: 2 },
  nodes: [
    { id: 'n1', at: [0.31, 0.42] },
    { id: 'n2', at: [0.69, 0.42] },
    { id: 'n3', at: [0.5, 0.7] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.2] },
    { id: 'c2', name: 'Ben', at: [0.5, 0.12] },
    { id: 'c3', name: 'Chi', at: [0.88, 0.2] },
    { id: 'c4', name: 'Dana', at: [0.86, 0.72] },
    { id: 'c5', name: 'Eli', at: [0.14, 0.72] },
  ],
  network: { delayMs: [8, 20], clientDelayMs: [8, 20] },
  seed: 3,
  endMs: 2500,
  pace: 60,
  workload: invitations,
  script: [],
  stops: [
    {
      when: 139,
      say: 'All five clients have read the same empty list. Each now adds one guest and writes the list back. A server keeps only the newest version of the list.',
      ask: 'All 100 additions will be acknowledged. How many guests will be on the list?',
      options: [{ say: 'All 100' }, { say: 'About 95' }, { say: 'Fewer than 35', right: true }],
      because:
        'Five clients each write back a list containing one guest, and one list overwrites the other four. Each client modified a copy that did not include the guests added by the others. This anomaly is called a lost update.',
    },
    {
      when: 1300,
      say: 'All 100 additions were acknowledged, but only 28 guests are on the list. The other 72 are lost updates.',
    },
  ],
  beats: [
    { atMs: 112, say: 'Five friends edit one guest list at the same time.' },
    { atMs: 139, say: 'Each friend reads the list, adds a name and writes it back.' },
    {
      atMs: 165,
      say: 'One version of the list overwrites the others, so the names added in those versions are lost.',
      isBroken: true,
    },
    { atMs: 600, say: 'All servers are healthy, but names keep disappearing from the guest list.' },
    { atMs: 1270, say: 'All 100 additions were acknowledged, but the list has only 28 guests.' },
  ],
  lesson: {
    textbook: 'Lost update (read-modify-write under last write wins)',
    principle:
      'Under last write wins, concurrent read-modify-write operations overwrite each other, so updates can be lost even when nothing fails.',
    goal: 'Add one partition so that at least one addition is acknowledged and no acknowledged addition is lost. Do not change any settings.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Guests missing from the list: {came}.' },
        { measure: 'ok', min: 1, missed: 'At least one addition must be acknowledged.' },
      ],
      faultsMax: 1,
      faultKinds: ['partition', 'cut'],
      may: {},
    },
    hint: 'A lost update requires at least two concurrent writers.',
    because:
      'An update is lost only if two clients read the same version and both write it back. A client that reaches no quorum cannot do that.',
    solution: [
      {
        atMs: 50,
        do: 'partition',
        sides: [
          ['n1', 'n2', 'n3', 'c1'],
          ['c2', 'c3', 'c4', 'c5'],
        ],
      },
    ],
    notes:
      'Ask for a show of hands first, and expect few guesses below 80. Then ask what failed. Nothing did, which in one way is worse than a crash, because no alarm goes off. Merging the lists loses no guests, however many clients write. But merging cannot enforce a limit: “add a guest only if there are fewer than 50” requires coordination. A second solution is compare-and-set: write the list back only if it has not changed since it was read, and retry otherwise.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'replicas-converge', holds: true },
    { measure: 'ok', min: 100, max: 100 },
    { measure: 'ackedLost', min: 72, max: 72 },
    { measure: 'ackedLost', min: 65, over: { seeds: 20, share: [1, 1] } },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Merge the lists instead of overwriting them',
      patch: {
        knobs: { lists: 'join' },
        stops: [
          {
            when: 1300,
            say: 'The same five clients write at the same times. But each server now stores the union of its list and the incoming list, as a grow-only set (a CRDT) does. All 100 guests remain on the list.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: {
        words: 'A removed guest reappears with the next merge, unless removals are recorded as tombstones.',
      },
    },
  ],
}
