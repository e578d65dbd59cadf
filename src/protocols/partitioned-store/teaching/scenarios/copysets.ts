import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const crash = (...nodes: readonly string[]): Scenario['script'] =>
  nodes.map((node) => ({ atMs: 2005, do: 'crash', node }))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'A8',
  title: 'Copysets',
  question: 'Each shard is stored on three of nine servers. Three servers crash. Is any data lost?',
  sources: [
    {
      title: 'Copysets: Reducing the Frequency of Data Loss in Cloud Storage, USENIX ATC 13',
      author: 'Asaf Cidon, Stephen Rumble, Ryan Stutsman, Sachin Katti, John Ousterhout and Mendel Rosenblum',
      year: 2013,
      url: 'https://www.usenix.org/conference/atc13/technical-sessions/presentation/cidon',
    },
  ],
  model:
    'Nine shards are stored on nine servers, in memory only, so a server that crashes loses its data. The paper does the same calculation for thousands of servers with disks, a few of which never restart after a power outage.',
  card: {
    minutes: 7,
    needs: ['availability-mttf-and-mttr'],
    terms: ['replica', 'K-safety', 'correlated failure', 'copyset'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 9, kSafety: 2 },
  nodes: 9,
  clients: [{ id: 'c1', name: 'Ana' }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  stage: { figure: 'sets' },
  seed: 1,
  endMs: 6000,
  pace: 300,
  workload: [{ atMs: 100, every: 200, untilMs: 4500, client: 'c1', op: 'order', key: 'seats' }],
  script: crash('n2', 'n3', 'n4'),
  stops: [
    {
      when: 1990,
      say: 'Nine servers store nine shards in memory. Each shard is replicated on three neighboring servers, as the outlines show. Three servers are about to crash at the same time.',
      ask: 'Is any data lost?',
      options: [
        { say: 'No: six of the nine servers remain' },
        { say: 'Yes: three crashes destroy three replicas' },
        { say: 'It depends on which servers crash', right: true },
      ],
      because:
        'A shard is lost only if all three of its servers crash. Such a set of servers is called a copyset. There are 84 ways to choose three of nine servers, and here 9 of them are copysets.',
    },
    {
      when: 2801,
      say: 'S2, S3 and S4 formed a copyset, and they held the only replicas of Ana’s ten orders. The other six servers shut down, because the database could give only incomplete results without that shard.',
    },
  ],
  beats: [
    { atMs: 128, say: 'Ana books seats. Each order is stored on three of nine servers.' },
    { atMs: 2005, say: 'S2, S3 and S4 crash at the same time.', isBroken: true },
    { atMs: 2600, say: 'These three servers held every replica of Ana’s orders.', isBroken: true },
    { atMs: 3100, say: 'A shard is lost, so the other six servers shut down.' },
  ],
  lesson: {
    textbook: 'Copysets',
    principle:
      'A copyset is a set of servers that holds all replicas of some data. The more copysets there are, the more likely it is that simultaneous failures lose data.',
    goal: 'Kill a different set of three servers, so that Ana’s orders survive but the database still shuts down.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Ana’s orders that were lost: {came}.' },
        { measure: 'ordersRefused', min: 1, missed: 'No order was refused, so the database is still running.' },
      ],
      faultsMax: 0,
      may: { alter: ['crash'] },
    },
    hint: 'Ana’s orders are in one of the nine shards. Which three servers hold all the replicas of some other shard?',
    because:
      'The three servers held all replicas of a shard, but not of Ana’s. The database shuts down if any shard has no replica left.',
    solution: crash('n5', 'n6', 'n7'),
    notes:
      'Ask the class to pick any three of the nine servers, and count on the board how many picks lose data: 9 of the 84 possible sets do. Then ask what happens with nine thousand servers and a power outage that permanently destroys 1% of them. If millions of shards are each placed on three random servers, nearly every such outage loses some shards. With placement on neighbors, as here, 0.9% of outages lose data. With fixed groups, 0.3% do, but each of them loses more. The expected amount of lost data is the same. If you have to explain every incident to customers, choose fixed groups.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 10, max: 10 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Three fixed groups of three servers',
      patch: {
        knobs: { placement: 'groups' },
        stops: [
          {
            when: { note: 'goesOn' },
            say: 'The same three servers have crashed, but now the copysets are S1 to S3, S4 to S6, and S7 to S9. Every copyset still has a running server, so no data is lost. Only 3 of the 84 sets of three servers are copysets now, instead of 9.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { words: 'If all three servers in a group crash, three shards are lost instead of one.' },
    },
  ],
}
