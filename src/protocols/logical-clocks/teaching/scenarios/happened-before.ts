import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'D12',
  title: 'The happened-before relation',
  question: 'Three processes timestamp every event. What do two timestamps tell you about the order of their events?',
  sources: [
    {
      title: 'Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7)',
      author: 'Leslie Lamport',
      year: 1978,
      url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    },
    { title: 'Virtual Time and Global States of Distributed Systems', author: 'Friedemann Mattern', year: 1989 },
  ],
  model:
    'Clocks start at 0, and every event increments them: a local event, a send and a receive. Some textbooks do not increment on a receive, and a setting selects that variant.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['Lamport clock', 'vector clock', 'happened-before', 'concurrent'],
  },
  protocol: 'logical-clocks',
  knobs: { clock: 'lamport', diagram: 'a b c; d e; f g; b>d e>g' },
  nodes: [
    { id: 'n1', name: 'P1' },
    { id: 'n2', name: 'P2' },
    { id: 'n3', name: 'P3' },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 800,
  pace: 60,
  stage: { diagram: true },
  script: [],
  stops: [
    {
      when: 570,
      say: 'Event c has the Lamport timestamp 3, and event g has 5. An event happened before another if a chain of local steps and messages leads from the first to the second.',
      ask: 'Did c happen before g?',
      options: [
        { say: 'Yes, because 3 is less than 5' },
        { say: 'Yes, because c is further left' },
        { say: 'No, g happened before c' },
        { say: 'No, they are concurrent', right: true },
      ],
      because:
        'P1 sends nothing after c, so no chain leads from c to g, and none leads back. The two events are concurrent. If a → b, then L(a) < L(b), but the converse is false.',
    },
  ],
  beats: [
    { atMs: 100, say: 'Each process increments its Lamport clock for every event.' },
    { atMs: 200, say: 'P1 sends m1 in event b. The message carries the timestamp 2.' },
    { atMs: 320, say: 'P2 receives m1 in event d, which gets the timestamp max(0, 2) + 1 = 3.' },
    { atMs: 420, say: 'P2 sends m2 in event e, with the timestamp 4.' },
    { atMs: 540, say: 'P3 receives m2 in event g, which gets the timestamp max(1, 4) + 1 = 5.' },
    {
      atMs: 600,
      say: 'Of the 21 pairs of events, 8 are concurrent. The timestamps put 6 of those in an order anyway.',
    },
  ],
  stakes: {
    measure: 'orderedConcurrentPairs',
    now: [
      'the timestamps order no concurrent events',
      'the timestamps order one pair of concurrent events',
      'the timestamps order {count} pairs of concurrent events',
    ],
  },
  lesson: {
    textbook: 'Clock condition',
    principle:
      'If a happened before b, then a has the lower Lamport timestamp, but a lower timestamp does not prove that order. With vector clocks, a happened before b if and only if V(a) < V(b).',
    goal: 'Event a happened before event g. Hold one message so that a and g become concurrent.',
    reached: {
      expect: [{ measure: 'concurrentPairs', min: 10, missed: 'Events a and g are not concurrent in this run.' }],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'The chain from a to g passes through P2. What if P2 sends m2 before it receives m1?',
    because:
      'P2 sends m2 without having received m1. No chain of local steps and messages leads from a to g, so they are concurrent.',
    solution: [{ atMs: 150, do: 'hold', from: 'n1', to: 'n2', type: 'msg', nth: 1, forMs: 200 }],
    notes:
      'Have students select two events in the diagram and predict the result first. There are 23 total orders that extend this happened-before relation, and Lamport timestamps with a tie-break pick one of them. With vector clocks and m1 held until after e, g gets [0,1,2]: its first entry shows that no event of P1 happened before it.',
  },
  expect: [
    { check: 'clock-condition', holds: true },
    { measure: 'concurrentPairs', min: 8, max: 8 },
    { measure: 'orderedConcurrentPairs', min: 6, max: 6 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Vector clocks: one counter per process',
      patch: {
        knobs: { clock: 'vector' },
        stops: [
          {
            when: 570,
            say: 'Event c has the vector [3,0,0], and g has [2,2,2]. The first entry is greater in c, and the others are greater in g. Neither vector is less than the other, so the timestamps show that the events are concurrent.',
          },
        ],
      },
      expect: [
        { check: 'strong-clock-condition', holds: true },
        { measure: 'orderedConcurrentPairs', max: 0 },
      ],
      price: { measure: 'timestampSize', says: 'Each message carries 3 numbers instead of 1: one per process.' },
    },
  ],
}
