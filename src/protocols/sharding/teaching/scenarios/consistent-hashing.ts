import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const join = { atMs: 105.3, do: 'op', node: 'keeper', op: 'join', key: 'd4' } as const
const leave = { atMs: 105.3, do: 'op', node: 'keeper', op: 'leave', key: 'd4' } as const

const exactly = (measure: string, value: number) => ({ measure, min: value, max: value })

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'K3',
  title: 'Consistent hashing',
  question:
    'Keys are assigned to shards by hash mod 3. You add a fourth shard and switch to hash mod 4. How many keys have to move?',
  sources: [
    {
      title: 'Consistent Hashing and Random Trees, STOC 1997',
      author: 'David Karger and others',
      year: 1997,
      url: 'https://doi.org/10.1145/258533.258660',
    },
    {
      title: 'Dynamo: Amazon’s Highly Available Key-value Store, §4.2 and §6.2, SOSP 2007',
      author: 'Giuseppe DeCandia and others',
      year: 2007,
      url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
    },
  ],
  model:
    'A controller sends every change of the shard map to all shards, and each shard hands over the keys that it no longer owns. There are 1,000 keys, each stored on one shard. The hash function comes from MurmurHash3 and does not depend on the random seed, so the numbers are specific to these keys and these four shards.',
  card: {
    minutes: 8,
    needs: [],
    terms: ['shard', 'hashing', 'consistent hashing', 'virtual node', 'token', 'rebalancing'],
  },
  protocol: 'sharding',
  knobs: { placement: 'modulo', keys: 1000, shards: 3, tokens: 100, resendMs: 60 },
  nodes: [
    { id: 'keeper', name: 'Controller', at: [0.5, 0.14] },
    { id: 'd1', name: 'S1', at: [0.17, 0.4] },
    { id: 'd2', name: 'S2', at: [0.34, 0.76] },
    { id: 'd3', name: 'S3', at: [0.66, 0.76] },
    { id: 'd4', name: 'S4', at: [0.83, 0.4] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.08, 0.86] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 3,
  endMs: 320,
  pace: 14,
  workload: [
    { atMs: 45.5, client: 'c1', op: 'write', key: 'k7', value: 'basket', to: 'd1' },
    { atMs: 205.5, client: 'c1', op: 'read', key: 'k7' },
  ],
  script: [join],
  stops: [
    {
      when: 95,
      say: 'S1, S2 and S3 store 1,000 keys in total. Each key’s hash is divided by 3, and the remainder selects its shard. This is called modulo hashing. S4 has just been added and is still empty.',
      ask: 'From now on, the hash is taken modulo 4. What fraction of the keys has to move?',
      options: [{ say: 'None' }, { say: 'A quarter' }, { say: 'Half' }, { say: 'Three quarters', right: true }],
      because:
        'A key stays only if its hash mod 3 equals its hash mod 4. That is true for only 3 of any 12 consecutive hashes. S4 needs just a quarter of the keys, but the old shards also exchange keys with each other.',
    },
    {
      when: 118,
      say: 'All four shards have the new map and have recomputed where their keys belong. Nine batches of keys are in flight: three to S4 and six between the old shards.',
    },
    {
      when: { note: 'trades' },
      say: 'S1 has sent 82 keys to S3, although only the new shard, S4, needed more keys.',
    },
    {
      when: { note: 'settled' },
      say: 'In total, 742 of the 1,000 keys have moved. Only 242 of them went to S4. The other 500 moved needlessly from one old shard to another.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Three shards store 1,000 keys, assigned by hash mod 3.' },
    { atMs: 95, say: 'S4 has been added and is still empty.', eye: { nodes: ['d4'] } },
    {
      atMs: 115.3,
      say: 'With hash mod 4, 742 keys are now on the wrong shard.',
      eye: { marks: ['headline'] },
    },
    { atMs: 125.3, say: 'S4 receives 242 of those keys.' },
    { atMs: 125.3, say: 'The other 500 keys only move from one old shard to another.' },
    { atMs: 213.5, say: 'Ana’s basket moved from S3 to S2, and she can still read it.' },
  ],
  stakes: {
    measure: 'keysOutOfReach',
    now: ['every key is available', 'one key is unavailable', '{count} keys are unavailable'],
  },
  lesson: {
    textbook: 'Consistent hashing',
    principle:
      'Modulo hashing moves most keys when a shard is added. Consistent hashing moves only the keys that the new shard takes over.',
    goal: 'Change the sharding scheme. When S4 then joins, at most 30% of the keys may move, and none may move between old shards. No shard may have more than 1.1 times the mean number of keys, and the map must have at most 400 entries.',
    reached: {
      expect: [
        { measure: 'movedShare', min: 0.1, missed: 'The last change of the shard map must move keys to S4.' },
        { measure: 'movedShare', max: 30, missed: 'Keys moved: {came}%.' },
        { measure: 'betweenOldShare', max: 0, missed: 'Keys moved between existing shards: {came}%.' },
        { measure: 'maxOverMean', max: 1.1, missed: 'The fullest shard has {came} times the mean number of keys.' },
        { measure: 'mapEntries', min: 1, max: 400, missed: 'Shard map entries: {came}.' },
      ],
      faultsMax: 0,
      settingsMax: 2,
      settings: { placement: null, tokens: null },
      may: { ask: ['remap'] },
    },
    hint: 'On a ring, more tokens balance the shards better, but each token is an entry in the map.',
    because:
      'Unlike modulo hashing, this scheme moves only the keys that S4 takes over. Many small parts balance the shards, but each needs an entry in the map.',
    solution: [
      { atMs: 5, do: 'set', knob: 'placement', value: 'ring' },
      { atMs: 7, do: 'op', node: 'keeper', op: 'remap' },
      join,
    ],
    notes:
      'Expect the answer “a quarter”, which is indeed all that S4 receives. Write the hashes 0 to 11 on the board with their remainders mod 3 and mod 4. The remainders match only for 0, 1 and 2. On the ring, the old shards exchange no keys, because S4 takes over only the arcs next to its own tokens. The cost is the shard map, which every client needs. It has 400 entries, and a lookup takes about nine comparisons instead of one division. Rendezvous hashing and jump hashing need no map, but each has its own cost. With one token per shard, the arcs have random lengths, and the largest is typically about twice the mean. The fraction of keys that move varies from ring to ring by 2.6 percentage points with 100 tokens and by 1.5 with 1,000 tokens. Changing the sharding scheme moves about as many keys as changing the modulus. To see this, run “Rebuild the shard map” on the controller.',
  },
  expect: [
    exactly('movedShare', 74.2),
    exactly('betweenOldShare', 50),
    exactly('mapEntries', 0),
    { check: 'no-key-lost', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Consistent hashing with 100 tokens per shard',
      patch: {
        knobs: { placement: 'ring' },
        stops: [
          {
            when: 95,
            say: 'Each shard now has 100 positions on a ring, called tokens. A key belongs to the shard with the first token after the key’s hash. This is consistent hashing. S4 will add 100 tokens of its own between the existing ones.',
          },
          {
            when: 118,
            say: 'Three batches of keys are in flight, all to S4. Its tokens give it small arcs of the ring, and only the keys in those arcs move.',
          },
          {
            when: { note: 'settled' },
            say: 'Only 264 of the 1,000 keys have moved, all of them to S4. No keys moved between old shards. In exchange, every node stores a map of 400 tokens.',
          },
        ],
      },
      expect: [
        exactly('movedShare', 26.4),
        exactly('betweenOldShare', 0),
        exactly('mapEntries', 400),
        { measure: 'maxOverMean', max: 1.1 },
        { check: 'no-key-lost', holds: true },
      ],
      price: {
        measure: 'mapEntries',
        says: 'The shard map on every node grows from 0 entries to 400.',
      },
    },
    {
      id: 'one-token',
      title: 'One token per shard: a small shard map, but uneven shard sizes',
      patch: { knobs: { placement: 'ring', tokens: 1 }, stops: null },
      expect: [
        exactly('betweenOldShare', 0),
        exactly('mapEntries', 4),
        exactly('movedShare', 42.5),
        exactly('maxOverMean', 1.7),
      ],
      price: { measure: 'maxOverMean' },
    },
    {
      id: 'thousand-tokens',
      title: '1,000 tokens per shard: a larger shard map',
      patch: { knobs: { placement: 'ring', tokens: 1000 }, stops: null },
      expect: [
        exactly('betweenOldShare', 0),
        exactly('mapEntries', 4000),
        exactly('movedShare', 24.1),
        { measure: 'maxOverMean', max: 1.1 },
      ],
      price: { measure: 'mapEntries' },
    },
    {
      id: 'slots',
      title: 'A directory of 64 explicitly assigned slots',
      patch: { knobs: { placement: 'directory' }, stops: null },
      expect: [exactly('betweenOldShare', 0), exactly('mapEntries', 64), { measure: 'movedShare', min: 20, max: 30 }],
      price: { measure: 'mapEntries' },
    },
    {
      id: 'four-to-three',
      title: 'Removing S4 with modulo hashing: just as many keys move',
      patch: { knobs: { shards: 4 }, script: [leave], stops: null },
      expect: [exactly('movedShare', 74.2), exactly('betweenOldShare', 74.2)],
    },
    {
      id: 'four-to-three-ring',
      title: 'Removing S4 with consistent hashing: only S4’s keys move',
      patch: { knobs: { placement: 'ring', shards: 4 }, script: [leave], stops: null },
      expect: [exactly('movedShare', 26.4)],
      price: { measure: 'mapEntries' },
    },
    {
      id: 'parcel-lost',
      title: 'Consistent hashing with a lost batch of keys',
      patch: {
        knobs: { placement: 'ring' },
        script: [join, { atMs: 113, do: 'drop', from: 'd1', to: 'd4', type: 'move', nth: 1 }],
        stops: [
          {
            when: 130,
            say: 'The batch from S1 to S4 is lost. S1 still has the keys on its disk, because it deletes them only after S4 acknowledges them.',
          },
          {
            when: { note: 'settled' },
            say: 'S1 has retransmitted the batch. The same keys have moved, but the migration took longer.',
          },
        ],
      },
      expect: [exactly('movedShare', 26.4), { check: 'no-key-lost', holds: true }, { check: 'one-home', holds: true }],
    },
  ],
}
