import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'D13',
  title: 'Consistent cuts',
  question: 'Each process records its state at a different moment. Could all those states have existed together?',
  sources: [
    {
      title: 'Consistent Global States of Distributed Systems: Fundamental Concepts and Mechanisms',
      author: 'Özalp Babaoğlu and Keith Marzullo',
      year: 1993,
    },
    { title: 'Virtual Time and Global States of Distributed Systems', author: 'Friedemann Mattern', year: 1989 },
  ],
  model:
    'Each process records its state in a checkpoint, C1. The cut is drawn by an observer who sees the whole run. No process crashes.',
  card: {
    minutes: 5,
    needs: ['happened-before'],
    terms: ['consistent cut', 'orphan message', 'checkpoint', 'vector clock'],
  },
  protocol: 'logical-clocks',
  knobs: { clock: 'vector', checkpointing: 'uncoordinated', diagram: 'a b c *; d * e; f g *; b>d e>g' },
  nodes: [
    { id: 'n1', name: 'P1' },
    { id: 'n2', name: 'P2' },
    { id: 'n3', name: 'P3' },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 900,
  pace: 70,
  stage: { diagram: true, cut: ['c', 'd', 'g'] },
  script: [],
  stops: [
    {
      when: 720,
      say: 'P3 is about to record its state too. The dashed line is the cut that the three states form. It contains the events on its left: a, b and c at P1, d at P2, and f and g at P3.',
      ask: 'Could the states just after c, d and g have existed at the same time?',
      options: [
        { say: 'Yes, with other speeds and delays' },
        { say: 'No, because of m1' },
        { say: 'No, because of m2', right: true },
      ],
      because:
        'The cut contains g, which receives m2, but not e, which sends it. So m2 is an orphan message, and the cut is inconsistent. At no speed can a message arrive before it is sent.',
    },
    {
      when: 800,
      say: 'Consider another cut, which is not drawn: a to c at P1, d and e at P2, and only f at P3. Now m2 has been sent but not received.',
      ask: 'Is the cut just after c, e and f consistent?',
      options: [{ say: 'Yes', right: true }, { say: 'No, because m2 crosses the cut' }],
      because:
        'A message may be sent inside a cut and received outside it. It is in transit, and it belongs to the state of the channel. Drag the handles to try other cuts: 18 of the 36 are consistent.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A cut divides the events of each process into a past and a future.' },
    { atMs: 320, say: 'P2 receives m1, which P1 sent in event b.' },
    { atMs: 420, say: 'P1 has recorded its state after c, and P2 after d.' },
    { atMs: 640, say: 'P3 receives m2, which P2 sent in event e.' },
    { atMs: 740, say: 'P3 records its state after g.' },
  ],
  stakes: {
    measure: 'orphanMessages',
    now: [
      'the states recorded so far contain no orphan message',
      'the recorded states contain one orphan message',
      'the recorded states contain {count} orphan messages',
    ],
  },
  lesson: {
    textbook: 'Consistent cut',
    principle:
      'A cut is consistent if, for every event that it contains, it also contains all events that happened before that event. A message in transit is allowed, and an orphan message is not.',
    notes:
      'The vectors decide it too. A cut is consistent if no event in it has a vector entry for a process that exceeds the number of that process’s events in the cut. Here g has [2,2,2], but the cut contains only one event of P2. The count of 18 consistent cuts includes the empty cut. Chandy–Lamport snapshots record a consistent cut while the system runs.',
  },
  expect: [
    { check: 'strong-clock-condition', holds: true },
    { measure: 'orphanMessages', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'P1 starts a coordinated checkpoint',
      patch: {
        knobs: { checkpointing: 'coordinated', diagram: 'a b c *; d e; f g; b>d e>g' },
        stage: { cut: ['c', 'e', 'f'] },
        stops: [
          {
            when: 620,
            say: 'P2 and P3 recorded their states when P1’s markers arrived. The cut is consistent, and m2 is in transit. A message that is sent after a checkpoint also acts as a marker, so it can never become an orphan.',
          },
        ],
      },
      expect: [
        { measure: 'orphanMessages', max: 0 },
        { measure: 'markers', min: 6, max: 6 },
      ],
      price: {
        measure: 'markers',
        says: 'The checkpoint takes 6 markers, one from each process to each other process.',
      },
    },
  ],
}
