import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'N6',
  title: 'Ricart–Agrawala: a crashed node',
  question: 'Ricart–Agrawala has no coordinator. Does it keep working when a node crashes?',
  sources: [
    {
      title: 'An Optimal Algorithm for Mutual Exclusion in Computer Networks, CACM 24(1)',
      author: 'Glenn Ricart and Ashok K. Agrawala',
      year: 1981,
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.2',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model: 'Every message takes 10 ms. The algorithm assumes that no node crashes. Here S4 crashes and never restarts.',
  card: {
    minutes: 4,
    needs: ['ricart-agrawala-equal-timestamps'],
    terms: ['single point of failure', 'liveness', 'synchronization delay'],
  },
  protocol: 'mutex',
  knobs: { algorithm: 'ricart-agrawala' },
  nodes: 4,
  clients: 0,
  stage: { figure: 'cards' },
  seed: 1,
  endMs: 190,
  pace: 12,
  workload: [
    { atMs: 5, node: 'n1', op: 'request' },
    { atMs: 8, node: 'n2', op: 'request' },
    { atMs: 125, node: 'n1', op: 'request' },
  ],
  script: [{ atMs: 120, do: 'crash', node: 'n4' }],
  stops: [
    {
      when: 127,
      say: 'S1 and S2 have each been in the critical section once. S4 never wanted it and has now crashed. S1 makes another request, and no other node is competing.',
      ask: 'S4 has crashed, and only S1 wants the critical section. Can S1 enter?',
      options: [
        { say: 'No', right: true },
        { say: 'Yes, because S4 does not want the critical section' },
        { say: 'Yes, because a majority will reply' },
      ],
      because:
        'S1 needs a REPLY from every other node. It cannot tell whether S4 has crashed or is in the critical section and has deferred its reply.',
    },
    {
      when: 150,
      say: 'S1 has two of three replies and will wait forever. The crash of any node has this effect, so each of the four nodes is a single point of failure.',
    },
  ],
  beats: [
    { atMs: 5, say: 'S1 requests the critical section, and S2 follows.' },
    { atMs: 25, say: 'S1 has all three replies and enters.' },
    { atMs: 55, say: 'S1 exits and sends its deferred REPLY to S2.' },
    { atMs: 65, say: 'S2 enters, one message delay after S1’s exit.' },
    { atMs: 95, say: 'S2 exits.' },
    { atMs: 120, say: 'S4 crashes.' },
    { atMs: 125, say: 'S1 requests the critical section again.' },
    { atMs: 145, say: 'S2 and S3 have replied, but S4 never will.', isBroken: true },
  ],
  stakes: {
    measure: 'entries',
    of: 3,
    now: ['all three requests are granted', 'one request is not granted', '{count} requests are not granted'],
  },
  lesson: {
    textbook: 'Fault tolerance of Ricart–Agrawala',
    principle:
      'An algorithm that needs a reply from every node stops when any node crashes. Removing the coordinator does not make a system fault-tolerant.',
    notes:
      'A central server tolerates the crash of any node that is not the coordinator and neither holds nor has requested the lock. Maekawa’s algorithm tolerates the crash of a node outside the requester’s voting set, if that node neither holds nor has requested votes. Treating a timeout as a reply is unsafe, because the silent node may be in the critical section.',
  },
  expect: [
    { check: 'every-request-granted', holds: false },
    { measure: 'synchronizationDelayMs', min: 10, max: 10 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'S3 acts as a central server',
      patch: {
        knobs: { algorithm: 'central', coordinator: 'S3' },
        stops: [
          {
            when: 76,
            say: 'S2 enters 20 ms after S1’s exit, because the lock passes through the coordinator. This synchronization delay was 10 ms with Ricart–Agrawala.',
          },
          {
            when: 146,
            say: 'S1 needs only the coordinator’s GRANT, so it enters although S4 has crashed. The coordinator is still a single point of failure.',
          },
        ],
      },
      expect: [
        { check: 'every-request-granted', holds: true },
        { measure: 'synchronizationDelayMs', min: 20, max: 20 },
      ],
      price: {
        measure: 'synchronizationDelayMs',
        says: 'The synchronization delay is two message delays instead of one.',
      },
    },
  ],
}
