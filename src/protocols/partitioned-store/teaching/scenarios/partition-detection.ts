import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const partition = (atMs: number, untilMs: number): Scenario['script'] => [
  { atMs, do: 'partition', sides: [['n1', 'c1'], ['n2', 'c2']] }, // prettier-ignore
  { atMs: untilMs, do: 'heal' },
]

/** The operator ends the split brain by making server B discard its data and rejoin server A. */
const discardB: Scenario['script'][number] = { atMs: 7505, do: 'op', node: 'n2', op: 'rejoin' }

const orders = (client: string, value: string, to: string, firstMs: number, count: number) =>
  Array.from({ length: count }, (_, i) => ({
    atMs: firstMs + 350 * i,
    client,
    op: 'order',
    key: 'seat',
    value,
    to,
  }))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'H2',
  title: 'Partition detection',
  question: 'Two servers sell the same ten seats. The link between them fails. Which server may keep selling?',
  sources: [
    {
      title: 'Using VoltDB: Avoiding Network Partitions',
      author: 'Volt Active Data',
      year: 2024,
      url: 'https://docs.voltactivedata.com/UsingVoltDB/KsafeNetPart.php',
    },
    {
      title: 'The VoltDB Main Memory DBMS, IEEE Data Engineering Bulletin 36(2)',
      author: 'Michael Stonebraker and Ariel Weisberg',
      year: 2013,
    },
    {
      title: 'The network is reliable, “VoltDB split-brain on EC2”',
      author: 'Kyle Kingsbury and Peter Bailis',
      year: 2013,
      url: 'https://github.com/aphyr/partitions-post',
    },
  ],
  model:
    'Each of the two servers stores a full replica (K = 1) in memory. To make the run easy to follow, a message takes 0.1 s and the failure detection timeout is 1.5 s. The ticket shop and the operator who discards B’s data are invented.',
  outage: {
    system: 'VoltDB',
    kind: 'documented behavior',
    result: 'split brain',
    summary: 'Two servers each store all the data, partition detection is off, and the link between them fails.',
    report:
      'VoltDB’s manual warns that both sides of a partition can have enough data to continue, while each assumes that the other has failed. Kingsbury and Bailis retell the case of a user on Amazon EC2 who had not enabled partition detection. Both servers ran as isolated primaries, and data was lost.',
    versions:
      'The manuals of versions 8 and 12 describe this risk. The account of the user’s case names no version or date. VoltDB’s configuration enables partition detection by default.',
    remedy:
      'With partition detection, a side continues only if it has a majority, or exactly half of the servers including the one with the lowest id. The other side shuts down. With two servers, a crash of the server with the lowest id therefore stops the whole database.',
    settings: [
      { id: 'partition-detection', name: 'partition-detection enabled="true"' },
      { id: 'kSafety', name: 'kfactor' },
      { id: 'timeoutMs', name: 'heartbeat timeout' },
    ],
  },
  card: {
    minutes: 8,
    needs: ['cap-theorem'],
    terms: ['split brain', 'partition detection', 'K-safety', 'replica', 'failure detector', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, stock: 10, heartbeatMs: 500, timeoutMs: 1500, clientTimeoutMs: 2000 },
  rulesOff: ['partition-detection'],
  nodes: [
    { id: 'n1', name: 'A', at: [0.3, 0.34] },
    { id: 'n2', name: 'B', at: [0.7, 0.34] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.78] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.78] },
  ],
  network: { delayMs: [100, 100], clientDelayMs: [50, 50] },
  seed: 2,
  endMs: 9500,
  pace: 300,
  workload: [
    ...orders('c1', 'Ana', 'n1', 305, 1),
    ...orders('c1', 'Ana', 'n1', 3005, 7),
    ...orders('c2', 'Ben', 'n2', 3105, 8),
  ],
  script: [...partition(1205, 6505), discardB],
  stops: [
    {
      when: 2950,
      say: 'A and B both store all ten seats and replicate every sale. Now a partition separates them, and each is about to declare the other dead. The safety rule that handles this case, partition detection, is turned off.',
      ask: 'How many databases will be running after the partition heals?',
      options: [
        { say: 'One: the servers merge their data' },
        { say: 'None: both servers shut down' },
        { say: 'Two: both servers accept writes', right: true },
        { say: 'One server, plus a read-only replica' },
      ],
      because:
        'Each server has all the data and believes that the other has crashed, so each continues alone. This is called split brain. Healing does not end it, because each server has removed the other from its cluster.',
      verdictAtMs: 6505,
    },
    {
      when: 3220,
      say: 'A has sold seat 2 to Ana, and B has sold seat 2 to Ben. Both sales were acknowledged.',
    },
    {
      when: 6505,
      say: 'The partition heals, but the split brain remains. Sixteen tickets have been sold for nine seats, and seat 10 is still free. No rule says whose sales to discard, so the two databases cannot merge automatically.',
    },
    {
      when: { note: 'discards' },
      say: 'An operator has to decide which copy to keep. A keeps its data, and B discards its own data and copies A’s. All eight of Ben’s acknowledged seat orders are lost.',
    },
  ],
  beats: [
    { atMs: 455, say: 'A sells seat 1 to Ana and replicates the sale to B.' },
    { atMs: 1205, say: 'A partition separates A from B.' },
    { atMs: 2950, say: 'Neither server has received a heartbeat for almost two seconds.' },
    { atMs: 3000, say: 'Each server declares the other dead and continues alone.', isBroken: true },
    { atMs: 3205, say: 'A sells seat 2 to Ana, and B sells it to Ben.', isBroken: true },
    { atMs: 5655, say: 'Both servers kept selling: sixteen tickets for nine seats.' },
    { atMs: 6505, say: 'The partition heals, but the two databases do not merge.' },
    { atMs: 7505, say: 'An operator resets server B, so Ben’s eight seat reservations are lost.', isBroken: true },
  ],
  stakes: {
    measure: 'oversold',
    now: ['no seat is sold twice', 'one seat is sold twice', '{count} seats are sold twice'],
  },
  lesson: {
    textbook: 'Split brain (network partition detection)',
    principle:
      'With only two servers, neither can distinguish a crash of the other server from a failure of the link between them.',
    goal: 'Leave partition detection off. Shorten the partition so that no seat is sold twice, no sale is lost and no order is refused. It must last at least 0.1 s.',
    reached: {
      expect: [
        { measure: 'oversold', max: 0, missed: 'Seats sold twice: {came}.' },
        { measure: 'ackedLost', max: 0, missed: 'Sales lost: {came}.' },
        { measure: 'ordersRefused', max: 0, missed: 'Orders refused: {came}. Both servers must keep serving.' },
      ],
      faultsMax: 0,
      keepsFaults: true,
      may: { move: ['heal'] },
    },
    hint: 'No server is declared dead until the failure detection timeout expires, 1.5 s after its last heartbeat. Heal the partition early enough for another heartbeat to arrive. Heartbeats are 500 ms apart.',
    because:
      'The partition heals before the failure detection timeout expires, so the two sides never sell seats independently.',
    solution: [...partition(1205, 2005), discardB],
    notes:
      'Expect the objection “but it has transactions”. It does, and each side is perfectly consistent with itself. Then show the fix, followed by the variant in which A simply crashes. B shuts down even though there is no partition, because a crash and a partition look the same to B. Orders placed before the failure is detected are blocked, and a client that times out sooner sees the outcome “unknown”. A third server resolves the dilemma, because the side with two of the three servers can continue.',
  },
  expect: [
    { check: 'one-database', holds: false },
    { check: 'one-writer-at-once', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { measure: 'oversold', min: 7, max: 7 },
    { measure: 'ackedLost', min: 8, max: 8 },
    { measure: 'ordersRefused', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Partition detection on',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'stopsAsHalf' },
            say: 'Each side has exactly half of the servers. The tie is broken in favor of the side that contains A, the server with the lowest ID. B cannot know whether A is still running, so it shuts down as a precaution.',
          },
          {
            when: 3220,
            say: 'Server A sells seat 2 to Ana. Ben’s order goes to server B, which has shut down, so he gets no seat. Ensuring that no seat is sold twice reduces availability.',
          },
        ],
      },
      expect: [
        { check: 'one-database', holds: true },
        { check: 'one-writer-at-once', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'oversold', max: 0 },
        { measure: 'ok', min: 8, max: 8 },
        { measure: 'ordersRefused', min: 8, max: 8 },
      ],
      price: {
        measure: 'ordersRefused',
        says: 'B shuts down, so 8 of Ben’s orders are refused, compared with 0 in the original run.',
      },
    },
    {
      id: 'a-dies',
      title: 'Partition detection on: A crashes, and B shuts down unnecessarily',
      patch: {
        rulesOff: [],
        script: [{ atMs: 1205, do: 'crash', node: 'n1' }],
        stops: [
          {
            when: { note: 'stopsAsHalf' },
            say: 'There is no partition. A has crashed, and B is healthy and has all the data. But B cannot tell a crash from a partition, so it shuts down. One crash has stopped the whole database.',
          },
        ],
      },
      expect: [
        { check: 'one-database', holds: true },
        { measure: 'ok', min: 1, max: 1 },
        { measure: 'ordersRefused', min: 8 },
      ],
      price: {
        words:
          'With two servers, a crash of A, which has the lowest id, stops the whole database. Without partition detection, the database would survive either crash.',
      },
    },
    {
      id: 'b-dies',
      title: 'Detection on, no partition: B crashes and A continues',
      patch: {
        rulesOff: [],
        script: [{ atMs: 1205, do: 'crash', node: 'n2' }],
        stops: [
          {
            when: { note: 'goesOnAlone' },
            say: 'This time B has crashed. A has the lowest server ID, so it is allowed to keep running without B. Whether the database stays available depends on which of the two servers crashes.',
          },
        ],
      },
      expect: [
        { check: 'one-database', holds: true },
        { measure: 'ok', min: 8, max: 8 },
        { measure: 'oversold', max: 0 },
      ],
    },
  ],
}
