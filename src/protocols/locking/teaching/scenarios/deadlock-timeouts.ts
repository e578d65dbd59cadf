import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I9',
  title: 'Deadlock timeouts',
  question: 'A site aborts every transaction that waits too long for a lock. Which transactions does that affect?',
  sources: [
    {
      title: 'Concurrency Control and Recovery in Database Systems',
      author: 'Philip Bernstein, Vassos Hadzilacos and Nathan Goodman',
      year: 1987,
    },
  ],
  model:
    'T1, T3 and x are on S1, and T2, T4 and y are on S2. A message takes 40 ms. A transaction’s home site starts the timer when it learns that the transaction has to wait.',
  card: {
    minutes: 5,
    needs: ['distributed-deadlock'],
    terms: ['deadlock', 'timeout', 'shared lock', 'lock upgrade', 'wait-for graph'],
  },
  protocol: 'locking',
  knobs: { algorithm: 'timeout', timeoutMs: 450, schedule: 'w1(x) w2(x) r3(y) r4(y) w3(y) - w4(y) c1 c2 c3 c4' },
  nodes: 2,
  clients: 0,
  network: { delayMs: [40, 40] },
  seed: 1,
  endMs: 2300,
  pace: 100,
  stage: { figure: 'schedule', wraps: true },
  script: [],
  stops: [
    {
      when: 420,
      say: 'T2 has been waiting for T1’s lock on x since 280 ms. T3 and T4 have both read y, because shared locks do not conflict. Next, both want to write y, which needs a lock upgrade.',
    },
    {
      when: 705,
      say: 'Neither upgrade can be granted while the other transaction holds its shared lock, so T3 and T4 are deadlocked. A transaction is aborted after it has waited for 450 ms.',
      ask: 'T2, T3 and T4 are waiting, and the timeout is 450 ms. Which transaction is aborted first?',
      options: [
        { say: 'T2, which is not deadlocked', right: true },
        { say: 'T3, which asked for an upgrade first' },
        { say: 'T4, which completed the cycle' },
      ],
      because:
        'A timeout does not look at the wait-for graph. T2 has waited longest, so its timer expires first, at 730 ms. T1 commits only 70 ms later.',
    },
    {
      when: { note: 'timesOut', nth: 2 },
      say: 'Now T3 times out. Its abort ends the real deadlock, so T4 can write y. Of the two aborts, only this one was necessary.',
    },
  ],
  beats: [
    { atMs: 280, say: 'T2 waits for T1, which holds x.' },
    { atMs: 400, say: 'T3 and T4 share a lock on y.' },
    { atMs: 700, say: 'T3 and T4 both want to upgrade their lock on y, so they wait for each other.' },
    { atMs: 730, say: 'T2 times out and aborts, although it is not deadlocked.', isBroken: true },
    { atMs: 1030, say: 'T3 times out and aborts, which ends the deadlock.' },
    { atMs: 1700, say: 'T2 and T3 have restarted, and all four transactions have committed.' },
  ],
  stakes: {
    measure: 'aborts',
    atMost: 1,
    now: ['no transaction is aborted', 'one transaction is aborted', 'there are {count} aborts'],
  },
  lesson: {
    textbook: 'Deadlock resolution by timeout',
    principle:
      'A timeout ends every deadlock without extra messages, but it cannot tell a deadlock from a long wait. A short timeout causes needless aborts, and a long one lets deadlocks last.',
    notes:
      'This is the trade-off of a failure detector again. Ask for the best timeout in this run, and then ask what happens to it if T1 takes twice as long. Also point out that reading a key and then writing it is enough for a deadlock. SELECT FOR UPDATE avoids that by taking the exclusive lock at once.',
  },
  expect: [
    { check: 'no-phantom-deadlocks', holds: false },
    { check: 'every-transaction-ends', holds: true },
    { measure: 'aborts', min: 2, max: 2 },
    { measure: 'deadlockMs', min: 370, max: 370 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A longer timeout of 1 s',
      patch: {
        knobs: { timeoutMs: 1000 },
        stops: [
          {
            when: { note: 'timesOut' },
            say: 'T2 got its lock in time and committed. But T3 and T4 have been deadlocked for almost a second before T3 times out.',
          },
        ],
      },
      expect: [
        { check: 'no-phantom-deadlocks', holds: true },
        { check: 'every-transaction-ends', holds: true },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'deadlockMs', min: 920, max: 920 },
      ],
      price: { measure: 'deadlockMs', says: 'The real deadlock lasts 920 ms instead of 370 ms.' },
    },
  ],
}
