import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const crash = (atMs: number, node: string) => ({ atMs, do: 'crash', node }) as const

const square: Scenario['nodes'] = [
  { id: 'n1', at: [0.3, 0.26] },
  { id: 'n2', at: [0.7, 0.26] },
  { id: 'n3', at: [0.7, 0.62] },
  { id: 'n4', at: [0.3, 0.62] },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'H3',
  title: 'Partition detection: even splits',
  question: 'Four servers each store all the data. Two of them crash. Do the other two keep running?',
  sources: [
    {
      title: 'Using VoltDB: Avoiding Network Partitions',
      author: 'Volt Active Data',
      year: 2024,
      url: 'https://docs.voltactivedata.com/UsingVoltDB/KsafeNetPart.php',
    },
  ],
  model:
    'The number of remaining servers is compared with the cluster size before the failure. If they form a majority, they continue. In an even split, only the half with the lowest server id continues. This rule comes from VoltDB’s documentation. The simulated servers decide within a second.',
  card: {
    minutes: 6,
    needs: ['partition-detection'],
    terms: ['partition detection', 'majority', 'split brain', 'availability'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, kSafety: 4, stock: 60 },
  nodes: square,
  clients: [{ id: 'c1', name: 'Ana', at: [0.5, 0.84] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 8000,
  pace: 400,
  workload: [{ atMs: 100, every: 200, untilMs: 7500, client: 'c1', op: 'order', key: 'seat' }],
  script: [crash(2005, 'n1'), crash(2005, 'n2')],
  stops: [
    {
      when: 2790,
      say: 'S1 and S2 have crashed. S3 and S4 are healthy and store every order. After almost a second without heartbeats, they are about to declare S1 and S2 dead. Partition detection is on, and it uses the lowest server id to break ties.',
      ask: 'What do S3 and S4 do next?',
      options: [
        { say: 'They continue, because they have all the data' },
        { say: 'They shut down, but a different pair of remaining servers might keep running', right: true },
        { say: 'They shut down, as would any other two remaining servers' },
        { say: 'They ask S1 and S2 for permission' },
      ],
      because:
        'S3 and S4 cannot distinguish a crash from a partition. If it is a partition, S1 and S2 may be selling the same seats right now. Only one half of the cluster may continue, and both halves must reach the same decision without communicating. The tie-breaking rule selects the half that contains S1.',
    },
    {
      when: { note: 'stopsAsHalf' },
      say: 'S3 and S4 are healthy, and no data is lost. They shut down because S1 and S2 might still be accepting orders.',
    },
  ],
  beats: [
    { atMs: 116, say: 'Each of the four servers stores all of Ana’s orders.' },
    { atMs: 2005, say: 'S1 and S2 crash at the same time.', eye: { nodes: ['n1', 'n2'] } },
    { atMs: 2400, say: 'S3 and S4 cannot tell a crash from a partition.' },
    {
      atMs: 2800,
      say: 'S3 and S4 shut down because their half does not include S1.',
      eye: { nodes: ['n3', 'n4'] },
    },
    { atMs: 4200, say: 'Two healthy servers have all the data but cannot process any ticket sales.' },
  ],
  stakes: {
    measure: 'ok',
    atLeast: 30,
    now: ['no request succeeds', 'one request succeeds', '{count} requests succeed'],
  },
  lesson: {
    textbook: 'Majority (partition detection)',
    principle:
      'If a cluster splits into two equal halves, at most one half may continue, so the tie-breaking rule must be agreed on in advance.',
    goal: 'Kill two servers at the same time, but choose them so that no order is refused.',
    reached: {
      expect: [{ measure: 'ordersRefused', max: 0, missed: 'Orders refused: {came}.' }],
      faultsMax: 0,
      keepsHealthy: ['c1'],
      may: { alter: ['crash'] },
    },
    hint: 'In an even split, the half that contains the server with the lowest id keeps running.',
    because:
      'In an even split, the half with the lowest server id keeps running. No order is refused as long as that server and a replica of every shard survive.',
    solution: [crash(2005, 'n3'), crash(2005, 'n4')],
    notes:
      'Take a vote before showing the result of the two crashes. Students will probably say that two full replicas are enough. Then ask what S3 would need to know to continue safely, and where it could get that information. With four servers, the data can survive two crashes, but the service may stop. The fourth server adds no fault tolerance here: four servers tolerate any single crash, and so do three. The variant shows that the same two crashes cause only two short pauses if they are some time apart, because the membership is updated after the first crash.',
  },
  expect: [
    { measure: 'ok', min: 10, max: 10 },
    { measure: 'ordersRefused', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Five servers instead of four',
      patch: {
        nodes: [...square, { id: 'n5', at: [0.5, 0.44] }],
        stops: [
          {
            when: { note: 'goesOn' },
            say: 'The same two servers have crashed, but three of five remain, which is a majority. Even if S1 and S2 were running, they would know that they are a minority. So S3, S4 and S5 continue as soon as they agree on the new membership.',
          },
        ],
      },
      expect: [
        { measure: 'ordersRefused', max: 0 },
        { measure: 'ok', min: 30 },
      ],
      price: { words: 'You pay for five servers instead of four.' },
    },
    {
      id: 'one-by-one',
      title: 'The same two servers crash one after the other',
      patch: {
        script: [crash(2005, 'n1'), crash(4505, 'n2')],
        stops: [
          {
            when: { note: 'goesOn', nth: 4 },
            say: 'S1 crashed first, and the other three servers continued as a cluster of three. Now S2 has crashed too, and two of three servers are still a majority.',
          },
        ],
      },
      expect: [{ measure: 'ordersRefused', max: 0 }],
    },
  ],
}
