import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 505, do: 'cut', from: 'S1', to: 'S2' },
  { atMs: 4005, do: 'heal' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D6',
  title: 'Lamport clocks',
  question:
    'Ana’s write has Lamport timestamp 5, and Ben’s has timestamp 1. Do the timestamps show which write came first?',
  sources: [
    {
      title: 'Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7)',
      author: 'Leslie Lamport',
      year: 1978,
      url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    },
    {
      title: 'Distributed Systems, lecture notes, §3.4 (logical time)',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
  ],
  model:
    'The servers do not use physical clocks. Following Lamport’s rule, each server numbers its writes and advances its counter to any higher timestamp that it receives. Keeping only the write with the higher timestamp is this store’s policy, not part of Lamport’s algorithm.',
  card: {
    minutes: 7,
    needs: ['last-write-wins-ties'],
    terms: ['happened-before', 'concurrent', 'partition'],
  },
  protocol: 'register',
  knobs: { order: 'lamport', syncEveryMs: 500 },
  nodes: [
    { id: 'S1', name: 'S1', at: [0.3, 0.6] },
    { id: 'S2', name: 'S2', at: [0.72, 0.6] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.3, 0.16] },
    { id: 'c2', name: 'Ben', at: [0.72, 0.16] },
  ],
  network: {
    delayMs: [100, 100],
    clientDelayMs: [40, 40],
    topology: [
      ['S1', 'S2'],
      ['c1', 'S1'],
      ['c2', 'S2'],
    ],
  },
  seed: 1,
  endMs: 7000,
  pace: 250,
  workload: [
    ...[1, 2, 3, 4, 5].map((n) => ({
      atMs: 800 + 200 * n,
      client: 'c1',
      op: 'write',
      key: 'x',
      value: `Ana ${n}`,
      to: 'S1',
    })),
    { atMs: 3000, client: 'c2', op: 'write', key: 'x', value: 'Ben 1', to: 'S2' },
    { atMs: 5500, client: 'c2', op: 'read', key: 'x', to: 'S2' },
  ],
  script,
  stops: [
    {
      when: 3090,
      say: 'The servers are partitioned. Each numbers its writes with a counter called a Lamport clock. Ana has written five times through S1, whose clock is now 5. Ben has written once through S2, whose clock is now 1.',
      ask: 'What do the timestamps 5 and 1 tell you about which write came first in real time?',
      options: [
        { say: 'Ben’s write came first, because its timestamp is lower' },
        { say: 'Ana’s write came first, because she started earlier' },
        { say: 'Nothing', right: true },
      ],
      because:
        'If one write could have influenced another (happened-before), it has the lower timestamp. The converse does not hold. These two writes are concurrent, so their timestamps show only which server handled more writes.',
      verdictAtMs: 0,
    },
    {
      when: 4610,
      say: 'The store treated the higher timestamp as the later write. In real time, Ben wrote more than a second after Ana, but his write is lost.',
    },
  ],
  beats: [
    { atMs: 505, say: 'A partition separates the two servers.' },
    { atMs: 1880, say: 'Ana writes five times through S1, whose Lamport clock reaches 5.' },
    { atMs: 3080, say: 'A second later, Ben writes through S2 and gets timestamp 1.' },
    { atMs: 4005, say: 'The partition heals, and the servers synchronize.' },
    { atMs: 4600, say: 'Timestamp 5 is higher than 1, so S2 discards Ben’s write.', isBroken: true },
    { atMs: 5580, say: 'Ben’s write was acknowledged, but he reads Ana’s value.' },
  ],
  lesson: {
    textbook: 'Happened-before and Lamport clocks',
    principle:
      'If event a happened before event b, then a has the lower Lamport timestamp. The converse does not hold: events with different timestamps may be concurrent.',
    goal: 'Without changing any settings, heal the partition early enough that Ben’s write is not lost. It must last at least 0.1 s.',
    reached: {
      expect: [
        {
          check: 'replicas-converge',
          holds: true,
          missed: 'The two servers must be connected and have the same value at the end.',
        },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 0,
      keepsFaults: true,
      may: { move: ['heal'] },
    },
    hint: 'S2’s Lamport clock continues from the highest timestamp that it has received.',
    because:
      'A Lamport clock moves past every timestamp that it receives. S2 receives S1’s writes first, so Ben’s write gets a higher timestamp.',
    solution: [
      { atMs: 505, do: 'cut', from: 'S1', to: 'S2' },
      { atMs: 2200, do: 'heal' },
    ],
    notes:
      'Two people count in separate rooms, and then the door opens. Ask what their numbers reveal about who was first. The exam answer has two parts, and students often forget the second. If a happened before b, then a has the lower timestamp. If a has the lower timestamp, it may or may not have happened before b. “Happened before” means that a could have influenced b. Real-time order is a separate question, and Lamport timestamps determine neither. To detect whether one event could have influenced another, you need one counter per writer (see “Vector clocks”). If ties are broken by server name, Lamport timestamps give a total order, but not the real-time order.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Version vectors: one counter per server',
      patch: {
        knobs: { order: 'version vector', after: 'client' },
        stops: [
          {
            when: { note: 'keepsBoth' },
            say: 'Each write now carries a version vector, which counts the preceding writes from each server. The vectors show that the two writes are concurrent, so both are kept.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'siblings', min: 2, max: 2 },
      ],
      price: {
        measure: 'siblingsPerRead',
        says: 'Ben reads two values instead of one and has to choose between them.',
      },
    },
  ],
}
