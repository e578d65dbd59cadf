import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I12',
  title: 'Wait-die and wound-wait',
  question:
    'Timestamps can prevent deadlocks without a detector. When two transactions conflict, which one waits and which one aborts?',
  sources: [
    {
      title: 'System Level Concurrency Control for Distributed Database Systems',
      author: 'Daniel Rosenkrantz, Richard Stearns and Philip Lewis',
      year: 1978,
    },
  ],
  model:
    'A transaction’s number is its timestamp, so T1 is the oldest. T1 and x are on S1, T2 is on S2, and T3 and z are on S3. A message takes 40 ms. An aborted transaction restarts after 200 ms with its original timestamp. A request is compared with the holders and with the conflicting requests ahead of it in the queue. Many textbooks mention only the holder.',
  card: {
    minutes: 6,
    needs: ['distributed-deadlock'],
    terms: ['wait-die', 'wound-wait', 'deadlock', 'timestamp', 'starvation'],
  },
  protocol: 'locking',
  knobs: { algorithm: 'wait-die', schedule: 'w1(x) w3(z) w2(x) w1(z) - - - c3 - c1 c2', restartMs: [200, 200] },
  nodes: 3,
  clients: 0,
  network: { delayMs: [40, 40] },
  seed: 1,
  endMs: 1400,
  pace: 80,
  stage: { figure: 'schedule' },
  script: [],
  stops: [
    {
      when: 420,
      say: 'These sites use wait-die: a transaction may wait only for younger ones. T2 needed x, which the older T1 holds, so T2 died. Now T1 requests z from the younger T3. T1 will keep x until it commits at 1 s.',
      ask: 'T2 has died and restarts while T1 still holds x. What happens to T2?',
      options: [
        { say: 'It waits for x this time' },
        { say: 'It dies again', right: true },
        { say: 'It aborts T1 and takes x' },
      ],
      because:
        'T2 keeps its timestamp, so it is still younger than T1. It dies on every attempt while T1 holds x, although there is no deadlock.',
      verdictAtMs: 620,
    },
    {
      when: { note: 'commits', nth: 3 },
      say: 'T2 commits on its fourth attempt. It could not starve, because it kept its timestamp: once T1 had ended, T2 was the oldest transaction.',
    },
  ],
  beats: [
    { atMs: 100, say: 'T1 locks x, and then T3 locks z.' },
    { atMs: 340, say: 'T2 is younger than T1, so it dies instead of waiting for x.' },
    { atMs: 440, say: 'T1 is older than T3, so it may wait for z.' },
    { atMs: 620, say: 'T2 has restarted, but T1 still holds x, so T2 dies again.' },
    { atMs: 900, say: 'T2 dies a third time.' },
    { atMs: 1220, say: 'T1 has committed, so T2 gets x and commits.' },
  ],
  stakes: {
    measure: 'aborts',
    atMost: 1,
    now: ['no transaction is aborted', 'there is one abort', 'there are {count} aborts'],
  },
  lesson: {
    textbook: 'Deadlock prevention: wait-die and wound-wait',
    principle:
      'In wait-die, an older requester waits and a younger one aborts. In wound-wait, an older requester aborts the younger holder, and a younger one waits. Both prevent deadlocks, and neither aborts the oldest transaction.',
    notes:
      'In both names, the first word is what an older requester does, and the second is what a younger one does. Lasting waits go in only one direction of age, so they cannot form a cycle. Ask what would happen if a restarted transaction got a new timestamp.',
  },
  expect: [
    { check: 'every-transaction-ends', holds: true },
    { check: 'oldest-never-aborted', holds: true },
    { measure: 'aborts', min: 3, max: 3 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Wound-wait: the younger transaction waits',
      patch: {
        knobs: { algorithm: 'wound-wait' },
        stops: [
          {
            when: { note: 'waits' },
            say: 'With wound-wait, the younger T2 waits for x. It is not aborted at all.',
          },
          {
            when: { note: 'wounds' },
            say: 'But the older T1 does not let T3 finish. It wounds T3, which aborts and gives up z. When T3 restarts, it waits for T1.',
          },
        ],
      },
      expect: [
        { check: 'every-transaction-ends', holds: true },
        { check: 'oldest-never-aborted', holds: true },
        { measure: 'aborts', min: 1, max: 1 },
      ],
      price: {
        words: 'T3 is aborted although it already had its lock, and it has to wait for T1 before it can commit.',
      },
    },
  ],
}
