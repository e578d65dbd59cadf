import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I10',
  title: 'Central deadlock detection',
  question: 'A detector merges the wait-for graphs that the sites report. Can it trust the result?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, Distributed deadlocks',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
    {
      title: 'Protocols for Deadlock Detection in Distributed Database Systems',
      author: 'Gary Ho and C. V. Ramamoorthy',
      year: 1982,
    },
  ],
  model:
    'T1 and x are on S1, T2 and y are on S2, and S3 is the detector. A site reports its whole wait-for graph whenever the graph changes. A message takes 40 ms, except for one delayed report.',
  card: {
    minutes: 6,
    needs: ['distributed-deadlock'],
    terms: ['wait-for graph', 'phantom deadlock', 'victim', 'deadlock'],
  },
  protocol: 'locking',
  knobs: { algorithm: 'central', schedule: 'w1(y) w2(x) w1(x) - w2(y) - - c2 c1', placement: 'detector@S3' },
  rulesOff: ['confirm-cycle'],
  nodes: [
    { id: 'n1', at: [0.25, 0.68] },
    { id: 'n2', at: [0.75, 0.68] },
    { id: 'n3', at: [0.5, 0.2] },
  ],
  clients: 0,
  network: { delayMs: [40, 40] },
  seed: 1,
  endMs: 1200,
  pace: 60,
  stage: { figure: 'schedule' },
  workload: [{ atMs: 480, op: 'abort', node: 'n1' }],
  script: [{ atMs: 470, do: 'hold', from: 'n1', to: 'n3', type: 'edges', nth: 1, forMs: 300 }],
  stops: [
    {
      when: 360,
      say: 'T1 holds y and waits for T2, which holds x. S1 has reported the edge T1 → T2 to the detector, S3. If the reports form a cycle, the detector aborts the cycle’s youngest transaction.',
    },
    {
      when: 512,
      say: 'T1’s client has aborted it, so the edge T1 → T2 is gone, but S1’s new report is delayed. T1’s RELEASE has not reached S2 yet. T2 has just requested y there, so S2 reports T2 → T1.',
      ask: 'T1 has aborted, but S1’s new report is delayed. What does the detector do when S2 reports T2 → T1?',
      options: [
        { say: 'Nothing, because there is no deadlock' },
        { say: 'It aborts T1' },
        { say: 'It aborts T2', right: true },
      ],
      because:
        'The detector still has S1’s old report, so it sees T1 → T2 → T1 and aborts the younger transaction. The two edges never existed at the same time. This is a phantom deadlock.',
    },
    {
      when: { note: 'aborts' },
      say: 'T2 already had both its locks and was not waiting for anything. It is aborted anyway and has to repeat its work.',
    },
  ],
  beats: [
    { atMs: 100, say: 'T1 locks y on S2, and then T2 locks x on S1.' },
    { atMs: 300, say: 'T1 needs x, so S1 reports T1 → T2.' },
    { atMs: 480, say: 'T1’s client aborts it. S1’s new report is delayed.' },
    { atMs: 500, say: 'T2 needs y before T1’s RELEASE arrives, so S2 reports T2 → T1.' },
    { atMs: 540, say: 'The detector sees a cycle that never existed, and chooses T2 as the victim.', isBroken: true },
  ],
  stakes: {
    measure: 'aborts',
    now: ['the detector aborts no transaction', 'the detector causes one abort', 'the detector causes {count} aborts'],
  },
  lesson: {
    textbook: 'Phantom deadlock',
    principle:
      'Reports from different times are not a consistent global state. If transactions can abort, the reports can contain a cycle that never existed, so a detector must confirm the cycle or accept needless aborts.',
    notes:
      'Ask why the example needs an abort. Under two-phase locking, a blocked transaction releases nothing, so an edge of a cycle can disappear only if a transaction aborts. Confirmation works here because an edge that has disappeared never returns: edges that are in both rounds of reports all existed when the detector asked. It misses no real deadlock, because a deadlock is a stable property.',
  },
  expect: [
    { check: 'no-phantom-deadlocks', holds: false },
    { measure: 'aborts', min: 1, max: 1 },
    { measure: 'deadlockMs', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The detector confirms the cycle first',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'suspects' },
            say: 'The detector sees the same cycle. This time it asks both sites for a new report, and it aborts T2 only if both edges are still there.',
          },
          {
            when: { note: 'dismisses' },
            say: 'S2 has already reported that T2 no longer waits, so the cycle is not confirmed. T2 keeps running.',
          },
        ],
      },
      expect: [
        { check: 'no-phantom-deadlocks', holds: true },
        { measure: 'aborts', max: 0 },
        { measure: 'commits', min: 1 },
      ],
      price: {
        words: 'Confirming takes four more messages here, and a real deadlock would last one round trip longer.',
      },
    },
    {
      id: 'wound-wait',
      title: 'Wound-wait needs no detector',
      patch: {
        knobs: { algorithm: 'wound-wait' },
        rulesOff: [],
        script: [],
        stops: [
          {
            when: { note: 'wounds' },
            say: 'With wound-wait, there are no reports that could be out of date. But T1 wounds the younger T2 as soon as they conflict, although there is no deadlock.',
          },
        ],
      },
      expect: [{ measure: 'aborts', min: 1, max: 1 }],
    },
  ],
}
