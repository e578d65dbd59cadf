import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'N1',
  title: 'Mutual exclusion with a central server',
  question:
    'A coordinator lets one node at a time into the critical section. What happens when the coordinator restarts?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.2',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'Every message takes 10 ms. The textbook algorithm assumes that no node crashes. Here the coordinator crashes once, while no message is in flight.',
  card: { minutes: 5, needs: [], terms: ['mutual exclusion', 'critical section', 'coordinator'] },
  protocol: 'mutex',
  knobs: { algorithm: 'central' },
  rulesOff: ['durable-coordinator'],
  nodes: [{ id: 'n0' }, { id: 'n1' }, { id: 'n2' }],
  clients: 0,
  stage: { figure: 'cards' },
  seed: 1,
  endMs: 190,
  pace: 14,
  workload: [
    { atMs: 5, node: 'n1', op: 'requestFor', value: 100 },
    { atMs: 65, node: 'n2', op: 'request' },
  ],
  script: [
    { atMs: 40, do: 'crash', node: 'n0' },
    { atMs: 55, do: 'restart', node: 'n0' },
  ],
  stops: [
    {
      when: 26,
      say: 'S1 sent REQUEST to the coordinator S0 and got GRANT. Now S1 may use the shared resource: it is in the critical section. When it exits, it will send RELEASE. No other node may enter before then. This guarantee is called mutual exclusion.',
    },
    {
      when: 68,
      say: 'The coordinator has crashed and restarted. It kept its state only in memory. S1 is still in the critical section, and S2 has sent REQUEST.',
      ask: 'The coordinator has restarted while S1 is in the critical section. When does S2 enter?',
      options: [
        { say: 'After S1 has sent RELEASE' },
        { say: 'While S1 is still inside', right: true },
        { say: 'Never' },
      ],
      because:
        'The restarted coordinator has no record of its GRANT to S1, so the lock looks free. S1 does not notice the restart and stays inside.',
    },
    { when: 86, say: 'S1 and S2 are both in the critical section. Each has a valid GRANT from the same coordinator.' },
  ],
  beats: [
    { atMs: 5, say: 'S1 sends REQUEST to the coordinator.' },
    { atMs: 15, say: 'The lock is free, so the coordinator sends GRANT.' },
    { atMs: 25, say: 'S1 enters the critical section.' },
    { atMs: 40, say: 'The coordinator crashes.' },
    { atMs: 55, say: 'The coordinator restarts.' },
    { atMs: 65, say: 'S2 sends REQUEST.' },
    { atMs: 75, say: 'The coordinator has forgotten S1 and sends GRANT to S2.' },
    { atMs: 85, say: 'S1 and S2 are both in the critical section.', isBroken: true },
    { atMs: 115, say: 'S2 exits. It shared the critical section with S1 for 30 ms.' },
  ],
  stakes: {
    measure: 'overlappingEntries',
    now: [
      'no node enters while another is inside',
      'one node enters while another is inside',
      'a node enters {count} times while another is inside',
    ],
  },
  lesson: {
    textbook: 'Central server algorithm for mutual exclusion',
    principle:
      'A central server needs only three messages per entry, but it is a single point of failure. It must store each grant durably before it sends the grant.',
    notes:
      'Count the messages: REQUEST, GRANT and RELEASE. The client delay is one round trip. So is the synchronization delay from one exit to the next entry: RELEASE, then GRANT. The disk keeps the algorithm safe but not live, because a REQUEST or RELEASE that arrives at a crashed coordinator is lost. The second variant shows that the order of arrival can differ from happened-before order.',
  },
  expect: [{ check: 'mutual-exclusion', holds: false }],
  variants: [
    {
      id: 'fixed',
      title: 'The coordinator keeps its state on disk',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 76,
            say: 'After the restart, the coordinator read from its disk that S1 holds the lock. It puts S2 in the queue.',
          },
          {
            when: 146,
            say: 'S2 enters 20 ms after S1’s exit: one message delay for RELEASE and one for GRANT. This gap is the synchronization delay.',
          },
        ],
      },
      expect: [
        { check: 'mutual-exclusion', holds: true },
        { measure: 'messagesPerEntry', min: 3, max: 3 },
        { measure: 'synchronizationDelayMs', min: 20, max: 20 },
      ],
      price: {
        words:
          'The coordinator must write to disk for every REQUEST and RELEASE, and after a crash it still grants nothing until it restarts.',
      },
    },
    {
      id: 'overtaken',
      title: 'A later request is granted first',
      patch: {
        rulesOff: [],
        script: [],
        network: { links: [{ from: 'n1', to: 'n0', delayMs: [40, 40] }] },
        workload: [
          { atMs: 5, node: 'n1', op: 'request' },
          { atMs: 8, node: 'n1', op: 'send', key: 'n2' },
          { atMs: 20, node: 'n2', op: 'request' },
        ],
        stops: [
          {
            when: 41,
            say: 'S1 sent its REQUEST and then a message to S2. S2 made its request after it had received that message, so S1’s request happened before S2’s. But S1’s link to the coordinator is slow, and S2 enters first. A central server does not guarantee happened-before order.',
          },
        ],
      },
      expect: [
        { check: 'mutual-exclusion', holds: true },
        { check: 'happened-before-order', holds: false },
      ],
    },
  ],
}
