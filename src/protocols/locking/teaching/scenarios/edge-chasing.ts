import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I11',
  title: 'Edge chasing',
  question:
    'Three deadlocked transactions start looking for a cycle at the same time. What do they find, and what happens next?',
  sources: [
    { title: 'Distributed Deadlock Detection', author: 'K. Mani Chandy, Jayadev Misra and Laura Haas', year: 1983 },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, Distributed deadlocks',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'The probes follow the paper’s algorithm for the AND model, in which a transaction needs every lock that it requests. The paper only detects the deadlock. Here a probe also records its path, so that a victim can be chosen. Probes travel between the transactions’ home sites. Coulouris et al. send them between the sites of the keys, through the transactions’ coordinators, so their count differs. A message takes 40 ms, and an aborted transaction is not restarted.',
  card: {
    minutes: 6,
    needs: ['distributed-deadlock'],
    terms: ['edge chasing', 'distributed deadlock', 'victim', 'wait-for graph'],
  },
  protocol: 'locking',
  knobs: { algorithm: 'edge-chasing', restart: false },
  rulesOff: ['one-victim'],
  nodes: 3,
  clients: 0,
  network: { delayMs: [40, 40] },
  seed: 1,
  endMs: 700,
  pace: 40,
  stage: { figure: 'schedule' },
  workload: [
    { atMs: 50, op: 'run', node: 'n1', value: 'w1(x) w1(y)' },
    { atMs: 50, op: 'run', node: 'n2', value: 'w2(y) w2(z)' },
    { atMs: 50, op: 'run', node: 'n3', value: 'w3(z) w3(x)' },
  ],
  script: [],
  stops: [
    {
      when: 250,
      say: 'Each blocked transaction has sent a probe to the transaction that it waits for. PROBE(i, j, k) means that Ti started the probe and that Tj waits for Tk. A blocked transaction forwards a probe, until the probe returns to its initiator.',
      ask: 'Each of the three transactions in the cycle starts a probe. How many PROBE messages are sent in total?',
      options: [{ say: '3' }, { say: '6' }, { say: '9', right: true }],
      because:
        'A probe needs one message for each of the three edges. One initiator would send 3 messages, but here all three transactions are initiators.',
      verdictAtMs: 330,
    },
    {
      when: 330,
      say: 'The probes are on their last edge. In this run, a transaction aborts itself when its own probe returns.',
      ask: 'A transaction aborts itself when its own probe returns. How many transactions abort?',
      options: [{ say: 'One' }, { say: 'Two' }, { say: 'All three', right: true }],
      because:
        'All three probes return before any RELEASE arrives, so each initiator finds the same cycle. One abort would have been enough.',
    },
  ],
  beats: [
    { atMs: 50, say: 'Each transaction locks the key on its own site.' },
    { atMs: 150, say: 'All three request the next site’s key at the same time.' },
    { atMs: 230, say: 'Each transaction is blocked, so each starts a probe.' },
    { atMs: 270, say: 'Each site forwards the probe that it receives along the next edge.' },
    { atMs: 350, say: 'All three probes return, and all three transactions abort.', isBroken: true },
  ],
  stakes: {
    measure: 'aborts',
    atMost: 1,
    now: ['no transaction is aborted', 'one transaction is aborted', '{count} transactions are aborted'],
  },
  lesson: {
    textbook: 'Edge chasing (Chandy–Misra–Haas)',
    principle:
      'A probe that follows wait-for edges and returns to its initiator has found a cycle. Several initiators can find the same cycle, so they need a common rule for choosing the victim.',
    notes:
      'No site ever builds the global graph. For a cycle of k transactions on k sites, one initiator needs k probes and k message delays. To show that, enter T1 as the only transaction that starts probes.',
  },
  expect: [
    { check: 'one-victim-per-cycle', holds: false },
    { measure: 'aborts', min: 3, max: 3 },
    { measure: 'commits', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Every initiator chooses the youngest transaction',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'detects', nth: 3 },
            say: 'All three initiators find the cycle again, but each chooses the youngest transaction on its probe’s path. Only T3 aborts, so T2 and T1 can commit.',
          },
        ],
      },
      expect: [
        { check: 'one-victim-per-cycle', holds: true },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'commits', min: 2, max: 2 },
      ],
      price: {
        words: 'A probe has to record the transactions that it passes, and S1 and S2 each send an ABORT to S3.',
      },
    },
  ],
}
