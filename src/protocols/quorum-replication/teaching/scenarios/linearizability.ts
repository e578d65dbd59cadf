import type { Scenario } from '#kit'

/** Delays the writes sent to S3 by two seconds. */
const slow = {
  atMs: 2505,
  do: 'slowLink',
  from: 'n1',
  to: 'n3',
  type: 'put',
  oneWay: true,
  delayMs: 2000,
} as const

export const scenario: Scenario = {
  v: 1,
  id: 'H6',
  title: 'Linearizability',
  question:
    'A write is still in progress, and Ben has already read the new value. Is Chi now allowed to read the old value?',
  sources: [
    {
      title: 'Linearizability: A Correctness Condition for Concurrent Objects, ACM TOPLAS 12(3)',
      author: 'Maurice Herlihy and Jeannette Wing',
      year: 1990,
      url: 'https://doi.org/10.1145/78969.78972',
    },
  ],
  model:
    'A write is acknowledged once all three servers have stored it, and a read uses one server. The write to S3 is delayed by two seconds so that you have time to judge each read. The C in CAP means linearizability. The C in ACID is different: it means that the data satisfies its integrity constraints.',
  card: {
    minutes: 7,
    needs: ['read-and-write-quorums'],
    terms: ['linearizability', 'concurrent', 'stale', 'quorum'],
  },
  protocol: 'quorum',
  knobs: { readQuorum: 1, writeQuorum: 3, quorumTimeoutMs: 5000, clientTimeoutMs: 10_000 },
  nodes: [
    { id: 'n1', at: [0.5, 0.24], upright: [0.5, 0.2] },
    { id: 'n2', at: [0.3, 0.62], upright: [0.24, 0.6] },
    { id: 'n3', at: [0.7, 0.62], upright: [0.76, 0.6] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.24, 0.16], upright: [0.1, 0.1] },
    { id: 'c2', name: 'Ben', at: [0.12, 0.78], upright: [0.08, 0.94] },
    { id: 'c3', name: 'Chi', at: [0.88, 0.78], upright: [0.92, 0.94] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 6500,
  pace: 300,
  workload: [
    { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 0, to: 'n1' },
    { atMs: 3005, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' },
    { atMs: 3505, client: 'c3', op: 'read', key: 'x', to: 'n3' },
    { atMs: 3805, client: 'c2', op: 'read', key: 'x', to: 'n2' },
    { atMs: 4105, client: 'c3', op: 'read', key: 'x', to: 'n3' },
  ],
  script: [slow],
  stops: [
    {
      when: 3506,
      say: 'x was 0. Ana’s write of x = 1 is in progress: S1 and S2 have stored it, but S3 has not. Chi reads from S3. The store claims to be linearizable, which means that it behaves as if there were a single copy of x.',
      ask: 'Is Chi’s read allowed to return 0?',
      options: [
        { say: 'Yes, that is allowed', right: true },
        { say: 'No, the write of 1 started first' },
        { say: 'No, the read must wait for the write' },
      ],
      because:
        'Ana’s write has not completed, so it may take effect at any instant before its acknowledgement. That instant, its linearization point, can be placed after Chi’s read.',
      verdictAtMs: 3509,
    },
    {
      when: 4106,
      say: 'Meanwhile, Ben has read 1 from S2, which is also allowed. Now Chi reads from S3 again. Ana’s write has still not been acknowledged.',
      ask: 'Is Chi’s second read allowed to return 0?',
      options: [
        { say: 'Yes, the write has still not completed' },
        { say: 'No, it must return 1', right: true },
        { say: 'Yes, if Ben and Chi never communicate' },
      ],
      because:
        'If there were only one copy of x, it would already be 1 when Ben’s read returned, and Chi’s read started after that. No linearization point for Ana’s write is consistent with both results.',
      verdictAtMs: 4109,
    },
  ],
  beats: [
    { atMs: 129, say: 'Ana writes x = 0, and all three servers store it.' },
    { atMs: 3017, say: 'Ana writes x = 1. The message to S3 is delayed.' },
    {
      atMs: 3509,
      say: 'Chi reads 0, which is allowed while the write is in progress.',
      eye: { nodes: ['n3', 'c3'] },
    },
    { atMs: 3809, say: 'Ben reads 1, which is also allowed.', eye: { nodes: ['n2', 'c2'] } },
    { atMs: 4109, say: 'Chi reads 0 after Ben has read 1, which violates linearizability.', isBroken: true },
    { atMs: 5029, say: 'Ana’s write is finally acknowledged.' },
  ],
  lesson: {
    textbook: 'Linearizability',
    principle:
      'In a linearizable system, each operation takes effect at one instant between its call and its response. Once a read has returned a new value, no later read may return an older one.',
    goal: 'Keep the slow link. Delay one message so that the history, including all three reads, is linearizable.',
    reached: {
      expect: [
        {
          check: 'linearizable',
          holds: true,
          missed: 'The history must include a successful read and be linearizable.',
        },
        { measure: 'ok', min: 5, missed: 'Successful requests: {came} of 5.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      keepsFaults: true,
      may: {},
    },
    hint: 'The history would be linearizable if the reads returned 0, 0 and 1, in that order. Whose read has to come last?',
    because:
      'With your delay, no read returns the old value if it starts after another operation has completed with the new value.',
    solution: [slow, { atMs: 3705, do: 'hold', from: 'c2', to: 'n2', type: 'request', forMs: 600 }],
    notes:
      'Have the class judge each read and give reasons before you reveal the answer. Most wrong answers assume that a write takes effect when it is sent or when it is acknowledged. It takes effect at one instant in between, the linearization point. That instant does not have to be known, but it must be the same for all clients. Draw the three reads on the board and have the class look for it. A valid point exists after the first two reads, but not after the third.',
  },
  expect: [
    { check: 'linearizable', holds: false },
    { check: 'sequential', holds: true },
    { measure: 'ok', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Each read waits for two servers',
      patch: {
        knobs: { readQuorum: 2 },
        stops: [
          {
            when: 4129,
            say: 'S3 still stores 0, but each read now waits for a second server and returns the newer version. All three reads return 1.',
          },
        ],
      },
      expect: [{ check: 'linearizable', holds: true }],
      price: { measure: 'readLatencyMs', says: 'A read takes 24 ms instead of 4 ms.' },
    },
  ],
}
