import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 50.5, do: 'skew', node: 'S1', offsetMs: 3000 },
  {
    atMs: 300.5,
    do: 'partition',
    sides: [
      ['S1', 'c1'],
      ['S2', 'c2', 'c3'],
    ],
  },
  { atMs: 2500.5, do: 'heal' },
]

const writes: Scenario['workload'] = [
  { atMs: 800, client: 'c1', op: 'write', key: 'cart', value: 'tea', to: 'S1' },
  { atMs: 1500, client: 'c2', op: 'write', key: 'cart', value: 'milk', to: 'S2' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D7',
  title: 'Vector clocks',
  question: 'Two clients write on opposite sides of a partition. Did either write happen before the other?',
  sources: [
    {
      title: 'Dynamo: Amazon’s Highly Available Key-value Store, §4.4',
      author: 'Giuseppe DeCandia and others',
      year: 2007,
      url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
    },
    {
      title: 'Distributed Systems, lecture notes, §3.4 (logical time)',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
    {
      title: 'Dotted Version Vectors: Logical Clocks for Optimistic Replication',
      author: 'Nuno Preguiça, Carlos Baquero, Paulo Sérgio Almeida, Victor Fonte and Ricardo Gonçalves',
      year: 2010,
      url: 'https://arxiv.org/abs/1011.5808',
    },
  ],
  model:
    'A version vector counts the writes to one key, with one entry per server. As in Riak since version 2, each write also carries its own ID (a dot), which distinguishes two clients of the same server. Clients track the versions that they have read and written.',
  card: {
    minutes: 9,
    needs: ['last-write-wins-ties', 'last-write-wins-clock-skew'],
    terms: ['version vector', 'vector clock', 'concurrent', 'happened-before', 'siblings', 'partition'],
  },
  protocol: 'register',
  knobs: { after: 'client', syncEveryMs: 1000 },
  nodes: [
    { id: 'S1', name: 'S1', at: [0.32, 0.2], upright: [0.28, 0.12] },
    { id: 'S2', name: 'S2', at: [0.55, 0.52], upright: [0.72, 0.42] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.84], upright: [0.1, 0.88] },
    { id: 'c2', name: 'Ben', at: [0.88, 0.84], upright: [0.9, 0.88] },
    { id: 'c3', name: 'Cleo', at: [0.42, 0.86], upright: [0.46, 0.88] },
  ],
  network: { delayMs: [100, 100], clientDelayMs: [40, 40] },
  seed: 7,
  endMs: 6500,
  pace: 300,
  workload: [
    ...writes,
    { atMs: 4300, client: 'c1', op: 'read', key: 'cart', to: 'S1' },
    { atMs: 4400, client: 'c2', op: 'read', key: 'cart', to: 'S2' },
  ],
  script,
  stops: [
    {
      when: 3030,
      say: 'During a partition, Ana put tea in the cart through S1, and 0.7 s later Ben put milk in it through S2. Both writes were acknowledged. Now S1 and S2 exchange their data.',
      ask: 'Which of the two writes causally depends on the other?',
      options: [
        { say: 'Tea: it has the higher timestamp' },
        { say: 'Milk: it was written 0.7 s later' },
        { say: 'Neither: they are independent', right: true },
        { say: 'Both: they update the same cart' },
      ],
      because:
        'No chain of messages connects the two writes, so they are concurrent, although milk came later in real time. This store compares only timestamps, and S1’s clock is 3 s fast, so it discards the milk. With version vectors, it would compare {S1:1} with {S2:1} and detect that neither includes the other.',
    },
    {
      when: { note: 'replaces' },
      say: 'S2 overwrites milk with tea. Ben’s write was acknowledged, but it is lost, and no client ever sees the conflict.',
    },
  ],
  beats: [
    { atMs: 300, say: 'A partition separates S1 and Ana from S2 and Ben.' },
    { atMs: 880, say: 'Ana puts tea in the cart and gets an OK.', eye: { nodes: ['S1', 'c1'] } },
    { atMs: 1580, say: 'Ben puts milk in the same cart and gets an OK.', eye: { nodes: ['S2', 'c2'] } },
    { atMs: 2501, say: 'The partition heals, so the servers can synchronize.' },
    { atMs: 3100, say: 'S1’s clock is fast, so Ana’s tea overwrites Ben’s milk.', isBroken: true },
    { atMs: 4480, say: 'Ben’s “milk” was acknowledged, but his read returns “tea”.' },
  ],
  lesson: {
    textbook: 'Concurrent writes (happened-before)',
    principle:
      'Two writes are concurrent if no chain of messages leads from one to the other, even if one is later in real time. Version vectors can detect this, but physical and Lamport timestamps cannot.',
    goal: 'Set “Write ordering” to “version vector” and change no other setting. Then create three concurrent versions (siblings) of the cart, and have one client replace all three with a single write.',
    reached: {
      expect: [
        { measure: 'siblingsPerRead', min: 3, missed: 'No read returned three versions of the cart.' },
        { measure: 'siblings', max: 1, missed: 'Siblings left at the end of the run: {came}.' },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 0,
      settings: { order: 'version vector' },
      may: { ask: ['write', 'read'] },
    },
    hint: 'Cleo has not read anything yet, so her write would be concurrent with the other writes. A write replaces the versions that the client has already read.',
    because:
      'Version vectors keep concurrent writes as siblings. A client that has read all the siblings writes a version that replaces them all.',
    solution: [
      { atMs: 10, do: 'set', knob: 'order', value: 'version vector' },
      ...script.slice(0, 2),
      { atMs: 1900, do: 'op', client: 'c3', op: 'write', key: 'cart', value: 'sugar', to: 'S2' },
      ...script.slice(2),
      { atMs: 4800, do: 'op', client: 'c1', op: 'write', key: 'cart', value: 'all three', to: 'S1' },
    ],
    notes:
      'Draw the two writes as points on a space-time diagram and ask whether a causal path leads from one to the other. A vector clock records exactly this: V(a) < V(b) if and only if a happened before b. In a store, this holds only if every write carries its client’s causal context. A write without that context is concurrent with every other write, even the same client’s previous one. Turn off the safety rule that gives each version its own ID (a dot) and have Ben and Cleo write through S2: {S2:2} appears to supersede {S2:1}, and Ben’s write is lost. The store detects conflicts but does not resolve them. The application must merge the siblings, as Dynamo’s shopping cart did.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'replicas-converge', holds: true },
    { measure: 'ackedLost', min: 1, max: 1 },
    { measure: 'siblings', min: 1, max: 1 },
    { measure: 'siblingsPerRead', min: 1, max: 1 },
    { measure: 'entriesPerValue', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Version vectors',
      patch: {
        knobs: { order: 'version vector' },
        stops: [
          {
            when: 3030,
            say: '“Tea” is the first write handled by S1, so its version vector is {S1:1}. “Milk” is the first write handled by S2, so its vector is {S2:1}. The servers are about to compare the two vectors.',
          },
          {
            when: { note: 'keepsBoth', nth: 2 },
            say: 'Each version vector includes a write that the other does not, so the writes are concurrent. Both servers keep both values as siblings.',
          },
          {
            when: 4390,
            say: 'Ana reads the cart and gets both conflicting versions (siblings). The database cannot merge them for her, but her next write will replace both.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'replicas-converge', holds: true },
        { check: 'siblings-are-concurrent', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'siblings', min: 2, max: 2 },
        { measure: 'siblingsPerRead', min: 2, max: 2 },
      ],
      price: {
        measure: 'siblingsPerRead',
        says: 'A read of the cart may return two values instead of one, and the client has to merge them.',
      },
    },
    {
      id: 'merged',
      title: 'Version vectors: Ana merges the siblings',
      patch: {
        knobs: { order: 'version vector' },
        workload: [
          ...writes,
          { atMs: 4300, client: 'c1', op: 'read', key: 'cart', to: 'S1' },
          { atMs: 4800, client: 'c1', op: 'write', key: 'cart', value: 'tea, milk', to: 'S1' },
          { atMs: 5600, client: 'c2', op: 'read', key: 'cart', to: 'S2' },
        ],
        stops: [
          {
            when: 4790,
            say: 'Ana has read the siblings tea {S1:1} and milk {S2:1}. Her next write includes both version vectors as its causal context.',
            ask: 'What is in the cart after Ana’s write?',
            options: [
              { say: 'Tea, milk and her new value, as three siblings' },
              { say: 'Only the value that Ana just wrote', right: true },
              { say: 'Ana’s new value and “milk”, because she wrote through S1' },
            ],
            because:
              'Ana’s write is the second write handled by S1, and she had already read the first write handled by S2, so its version vector is {S1:2, S2:1}. That vector dominates both {S1:1} and {S2:1}, so her write replaces both siblings.',
          },
          {
            when: { note: 'supersedes', nth: 2 },
            say: 'S2 receives Ana’s write and also discards both siblings. One value remains, but its version vector has two entries: one for each server that has ever accepted a write.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'replicas-converge', holds: true },
        { measure: 'siblings', min: 1, max: 1 },
        { measure: 'siblingsPerRead', min: 2, max: 2 },
        { measure: 'entriesPerValue', min: 2, max: 2 },
      ],
      price: { measure: 'entriesPerValue' },
    },
    {
      id: 'blind',
      title: 'Version vectors without causal context',
      patch: {
        knobs: { order: 'version vector', after: 'nothing' },
        workload: [
          ...writes,
          { atMs: 4300, client: 'c1', op: 'read', key: 'cart', to: 'S1' },
          { atMs: 4800, client: 'c1', op: 'write', key: 'cart', value: 'tea, milk', to: 'S1' },
          { atMs: 5600, client: 'c2', op: 'read', key: 'cart', to: 'S2' },
        ],
        stops: [
          {
            when: 5690,
            say: 'Ana read both values and wrote a third, but her write did not record which versions she had read. The store treats it as concurrent with all other versions, even her own earlier write of “tea”.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'siblings', min: 3, max: 3 },
        { measure: 'siblingsPerRead', min: 3, max: 3 },
      ],
    },
  ],
}
