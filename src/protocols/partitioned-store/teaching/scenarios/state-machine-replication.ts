import type { Scenario, WorkloadOpSpec } from '#kit'
import type { NoteName } from '../../spec.ts'

const calls = (op: string, ...times: readonly number[]): readonly WorkloadOpSpec[] =>
  times.map((atMs) => ({ atMs, client: 'c1', op, key: 'ticket', to: 'n1' }))

const reads = (atMs: number): readonly WorkloadOpSpec[] =>
  ['n2', 'n1'].map((to, i) => ({ atMs: atMs + 500 * i, client: 'c2', op: 'read', key: 'ticket', to }))

const rulesExceptRandomness = ['call-time', 'ordered-rows', 'compare-writes']

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'J4',
  title: 'State machine replication',
  question: 'Two replicas run the same program on the same data. Do they stay identical?',
  sources: [
    {
      title: 'The VoltDB Main Memory DBMS, IEEE Data Engineering Bulletin 36(2)',
      author: 'Michael Stonebraker and Ariel Weisberg',
      year: 2013,
    },
    {
      title: 'Using VoltDB: Designing Stored Procedures to Access the Database',
      author: 'Volt Active Data',
      year: 2024,
      url: 'https://docs.voltdb.com/UsingVoltDB/DesignProc.php',
    },
    {
      title: 'Jepsen: VoltDB 6.3',
      author: 'Kyle Kingsbury',
      year: 2016,
      url: 'https://jepsen.io/analyses/voltdb-6-3',
    },
  ],
  model:
    'Each of the two servers stores a full replica. The simulator compares the rows that the replicas wrote. VoltDB compares the SQL statements and their parameters, which detects fewer differences. Newer versions of VoltDB, at least in the paid edition, continue with one replica of each shard instead of shutting down when replicas diverge. Most other databases replicate the written data instead of the call, so random numbers do no harm. Clocks have a resolution of one second, because messages are slowed down to make them visible. A table that was copied from another server is stored in reverse order.',
  card: {
    minutes: 8,
    needs: [],
    terms: ['state machine replication', 'determinism', 'stored procedure', 'replica', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, stock: 10, heartbeatMs: 400, timeoutMs: 900 },
  rulesOff: ['seeded-random', ...rulesExceptRandomness],
  nodes: [
    { id: 'n1', name: 'A', at: [0.3, 0.34] },
    { id: 'n2', name: 'B', at: [0.7, 0.34] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.78] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.78] },
  ],
  network: { delayMs: [100, 100], clientDelayMs: [50, 50] },
  seed: 1,
  endMs: 6500,
  pace: 200,
  workload: [...calls('roll', 505), ...reads(1505), ...calls('roll', 3005, 3505, 4005, 4505)],
  script: [],
  stops: [
    {
      when: 600,
      say: 'In a raffle, a stored procedure picks one of the oldest tickets and rolls a die to choose its prize. Replica A has executed the procedure, and ticket 1 has won prize 4. Now A sends B the call instead of the result. This is state machine replication.',
      ask: 'B executes the same call on the same data. What does B write?',
      options: [
        { say: 'Always the same result as A' },
        { say: 'Possibly a different prize', right: true },
        { say: 'Nothing: it reports an error' },
        { say: 'The same result, copied from A' },
      ],
      because:
        'The call says “roll a die” but does not include the result, and B has its own random number generator. The procedure is nondeterministic. In this run, the safety rules that enforce determinism and compare the replicas are turned off.',
    },
    {
      when: { note: 'runsToo' },
      say: 'A rolled a 4 and B rolled a 3. The replicas have diverged on the very first call, and neither server notices. Ana’s response says that the prize is 4.',
    },
    {
      when: 2120,
      say: 'Ben reads the prize from B and then from A. He gets two different results, even though no server has failed.',
    },
  ],
  beats: [
    { atMs: 555, say: 'A rolls a die for Ana’s ticket and gets 4.' },
    { atMs: 600, say: 'A sends B the procedure call instead of its result.' },
    { atMs: 655, say: 'B rolls the die itself and gets 3.', isBroken: true },
    { atMs: 805, say: 'Ana gets the result 4. The replicas are not compared.' },
    { atMs: 1605, say: 'Ben reads the prize from B and gets 3.' },
    { atMs: 2105, say: 'Then Ben reads it from A and gets 4.' },
    {
      atMs: 4655,
      say: 'After five procedure calls, the replicas store different values for four of the five tickets.',
    },
  ],
  lesson: {
    textbook: 'Deterministic state machine replication',
    principle:
      'Replicas that execute the same calls in the same order are guaranteed to stay identical only if every call is deterministic.',
    goal: 'Turn on the safety rule for random numbers at the start of the run. Then make the replicas execute the same calls but store different rows, after at least one call has produced the same result on both.',
    reached: {
      expect: [
        {
          check: 'same-calls-same-rows',
          holds: false,
          missed: 'The replicas never stored different rows after executing the same calls.',
        },
        {
          measure: 'callsAlike',
          nothing: 'No call was executed by both replicas.',
          min: 1,
          missed: 'The replicas diverged on the first call.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['skew', 'drift'],
      settings: { 'seeded-random': true },
      may: { ask: ['rejoin', 'stamp', 'roll'] },
    },
    hint: 'The procedure picks whichever of the oldest tickets is stored first. A server that has copied its table from the other server stores the tickets in a different order.',
    solution: [
      { atMs: 5, do: 'set', rule: 'seeded-random', on: true },
      { atMs: 2705, do: 'op', node: 'n2', op: 'rejoin' },
    ],
    notes:
      'Ask who has called now() or random() in code that is replayed elsewhere, for example in event sourcing, in a workflow engine, or in a migration that runs at two sites. Two replicas may agree by chance: after k rolls of a die, the probability is (1/6)^k. So a test that passes once proves little. The variants show two more ways in which replicas diverge. In each, the replicas agree until something else changes.',
  },
  expect: [
    { check: 'same-calls-same-rows', holds: false },
    { check: 'no-answer-after-parting', holds: false },
    { check: 'replicas-converge', holds: false },
    { measure: 'callsAlike', max: 0 },
    { measure: 'callsServedAfterMismatch', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Deterministic procedures',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'runsToo' },
            say: 'B still generates its own random number, but both replicas seed the generator with the call’s sequence number, so they get the same result.',
          },
          {
            when: 5000,
            say: 'After five calls, the replicas are identical. Determinism has a cost: each replica must read all the remaining tickets, not just one, so that both pick the same ticket.',
          },
        ],
      },
      expect: [
        { check: 'same-calls-same-rows', holds: true },
        { check: 'no-answer-after-parting', holds: true },
        { check: 'replicas-converge', holds: true },
        { measure: 'rowsReadPerCall', min: 8, max: 8 },
      ],
      price: { measure: 'rowsReadPerCall', says: 'On average, a call now reads 8 rows instead of 1.' },
    },
    {
      id: 'compared',
      title: 'With replica comparison: the database shuts down',
      patch: {
        rulesOff: ['seeded-random', 'call-time', 'ordered-rows'],
        stops: [
          {
            when: { note: 'parted' },
            say: 'The rules for determinism are still off, but A now compares both replicas’ writes before it responds to Ana. They differ, and there is no way to tell which is right. The whole database shuts down rather than return conflicting results.',
          },
        ],
      },
      expect: [
        { check: 'no-answer-after-parting', holds: true },
        { measure: 'callsServedAfterMismatch', max: 0 },
        { measure: 'ok', max: 0 },
      ],
      price: { measure: 'ok' },
    },
    {
      id: 'now',
      title: 'With now() instead of a random number, the replicas agree',
      patch: {
        rulesOff: rulesExceptRandomness,
        workload: [...calls('stamp', 505), ...reads(1505), ...calls('stamp', 3005, 3505, 4005, 4505)],
        stops: [
          {
            when: { note: 'runsToo' },
            say: 'The procedure now writes the current time, and the safety rule for timestamps is off. B’s clock is accurate, and B executes the call within the same second as A. Both write the same value, so a test would not find the bug.',
          },
        ],
      },
      expect: [{ check: 'same-calls-same-rows', holds: true }],
    },
    {
      id: 'now-skewed',
      title: 'now() with one clock two seconds ahead',
      patch: {
        rulesOff: rulesExceptRandomness,
        workload: [...calls('stamp', 505), ...reads(1505), ...calls('stamp', 3005, 3505, 4005, 4505)],
        script: [{ atMs: 2505, do: 'skew', node: 'n2', offsetMs: 2000 }],
        stops: [
          {
            when: { note: 'runsToo', nth: 2 },
            say: 'The same stored procedure gave matching results a moment ago. But B’s clock has jumped ahead and the safety rule for timestamps is off, so A and B write different timestamps.',
          },
        ],
      },
      expect: [
        { check: 'same-calls-same-rows', holds: false },
        { measure: 'callsAlike', min: 1, max: 1 },
      ],
    },
    {
      id: 'limit',
      title: 'LIMIT 1 without ORDER BY, after B rejoins',
      patch: {
        rulesOff: rulesExceptRandomness,
        script: [{ atMs: 1005, do: 'op', node: 'n2', op: 'rejoin' }],
        workload: [...calls('roll', 505, 4505, 5005), ...reads(5505)],
        stops: [
          {
            when: 4600,
            say: 'B was reset and has copied its table from A. It has the same tickets, but in a different order in memory. The procedure uses LIMIT 1 to pick any one of the oldest tickets.',
            ask: 'Both replicas execute the same call on the same data. What happens?',
            options: [
              { say: 'They always pick the same ticket' },
              { say: 'They may pick different tickets', right: true },
              { say: 'The call fails with an error' },
              { say: 'The slower replica copies the faster one’s result' },
            ],
            because:
              'All the tickets are equally old, so any of them is a valid result. The safety rule that requires ORDER BY is off, so each replica picks the ticket that comes first in its own memory, and the replicas may pick different ones.',
          },
          {
            when: { note: 'runsToo', nth: 2 },
            say: 'A gave a prize to ticket 2, and B gave one to ticket 10. Without an ORDER BY that breaks ties, the “first” row depends on how the rows happen to be stored.',
          },
        ],
      },
      expect: [
        { check: 'same-calls-same-rows', holds: false },
        { measure: 'callsAlike', min: 1, max: 1 },
        { measure: 'rowsReadPerCall', min: 1, max: 1 },
      ],
    },
  ],
}
