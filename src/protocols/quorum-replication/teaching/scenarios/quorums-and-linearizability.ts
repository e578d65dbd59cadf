import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Adds 300 ms of delay in one direction to the messages sent between `atMs` and `untilMs`. */
const slow = (from: string, to: string, atMs: number, untilMs: number): Scenario['script'] => [
  { atMs, do: 'slowLink', from, to, oneWay: true, delayMs: 300 },
  { atMs: untilMs, do: 'slowLink', from, to, oneWay: true, delayMs: 0 },
]

/** Ana's write x = 2 reaches only S1 at first. Then Ben's link to S3 and Chi's link to S1 are slow. */
const script: Scenario['script'] = [
  { atMs: 905, do: 'hold', from: 'c1', to: 'n2', type: 'put', forMs: 600 },
  { atMs: 905, do: 'hold', from: 'c1', to: 'n3', type: 'put', forMs: 600 },
  ...slow('c2', 'n3', 1033, 1060),
  ...slow('c3', 'n1', 1103, 1130),
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'G3',
  title: 'Quorums and linearizability',
  question:
    'Reads and writes both use majority quorums, and nothing fails. Can a later read return an older value than an earlier read?',
  sources: [
    {
      title: 'Sharing Memory Robustly in Message-Passing Systems, Journal of the ACM 42(1)',
      author: 'Hagit Attiya, Amotz Bar-Noy and Danny Dolev',
      year: 1995,
      url: 'https://doi.org/10.1145/200836.200869',
    },
    {
      title: 'Distributed Systems, lecture notes, lectures 5 and 7',
      author: 'Martin Kleppmann',
      year: 2021,
      url: 'https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf',
    },
  ],
  model:
    'Two of Ana’s messages are delayed by 600 ms, and two links are slow. Random delays almost never produce this case. There is only one writer, so a write takes one round trip. With several writers, each would first have to query the highest version.',
  card: {
    minutes: 10,
    needs: ['read-and-write-quorums'],
    terms: ['quorum', 'majority', 'linearizability', 'read repair', 'write-back', 'compare-and-set'],
  },
  protocol: 'quorum',
  knobs: {
    coordination: 'client',
    versionsFrom: 'own-count',
    readQuorum: 2,
    writeQuorum: 2,
    quorumTimeoutMs: 1000,
  },
  nodes: 3,
  clients: [
    { id: 'c1', name: 'Ana' },
    { id: 'c2', name: 'Ben' },
    { id: 'c3', name: 'Chi' },
  ],
  // S2's response reaches Ben first, which shows that he takes the newest value and not the first.
  network: { clientDelayMs: [10, 10], links: [{ from: 'c2', to: 'n2', both: true, delayMs: [8, 8] }] },
  stage: { figure: 'sets', roles: { replica: '' } },
  seed: 1,
  endMs: 3000,
  pace: 60,
  workload: [
    { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 1005, client: 'c1', op: 'write', key: 'x', value: 2 },
    { atMs: 1035, client: 'c2', op: 'read', key: 'x' },
    { atMs: 1105, client: 'c3', op: 'read', key: 'x' },
  ],
  script,
  stops: [
    {
      when: 1055,
      say: 'Only S1 has Ana’s x = 2, because her messages to S2 and S3 are delayed. Ben has received x = 2 from S1 and x = 1 from S2. That is a majority, so his read returns the newer version, x = 2.',
      ask: 'Chi now starts a read and also waits for a majority. Can she get x = 1?',
      options: [
        { say: 'No: any two majorities overlap' },
        { say: 'Yes, while the write is in progress', right: true },
        { say: 'Only if a server crashes' },
        { say: 'Only if the clocks are skewed' },
      ],
      because:
        'Quorum overlap guarantees only that a read sees writes that have reached a majority. This write has reached just one replica, which may or may not be in Chi’s quorum.',
    },
    {
      when: 1125,
      say: 'Chi’s link to S1 is slow, so S2 and S3 respond first, both with x = 1. Her read started after Ben’s had finished but returned an older value. This violates linearizability.',
    },
    {
      when: 1625,
      say: 'Ana’s write finally reaches a majority and completes. For 600 ms, a read could return either 1 or 2, depending on which replicas responded.',
    },
  ],
  beats: [
    { atMs: 125, say: 'Ana writes x = 1, and all three replicas store it.' },
    { atMs: 1015, say: 'Ana’s x = 2 reaches S1. Her other messages are delayed.' },
    {
      atMs: 1055,
      say: 'Ben reads from S1 and S2 and gets the newer x = 2.',
      eye: { nodes: ['n1', 'n2', 'c2'] },
    },
    { atMs: 1125, say: 'Chi reads after Ben but gets the older x = 1.', isBroken: true },
    { atMs: 1625, say: 'All replicas finally store x = 2, and Ana’s write completes.' },
  ],
  lesson: {
    textbook: 'Linearizability (read with write-back)',
    principle:
      'Overlapping quorums guarantee only that reads see completed writes. For linearizability, a reader that sees an incomplete write must write its value back to a quorum before returning it.',
    goal: 'Set “Read repair” to “write-back” from the start, so that no read returns the old value after the new one. Then make Ben and Chi both succeed with a compare-and-set on the same value.',
    reached: {
      expect: [
        { measure: 'casWinners', min: 2, missed: 'No two compare-and-set operations succeeded on the same value.' },
      ],
      faultsMax: 0,
      settings: { repair: 'before-answer' },
      may: { ask: ['cas'], break: ['sequential'] },
    },
    hint: 'A compare-and-set reads from a majority, compares the value and then writes to a majority. Another compare-and-set can run between its read and its write.',
    because:
      'Both compare-and-sets read the old value before the other’s write replaces it. Write-back does not make a read and a write atomic: that needs consensus.',
    solution: [
      { atMs: 5, do: 'set', knob: 'repair', value: 'before-answer' },
      ...script,
      { atMs: 2105, do: 'op', client: 'c2', op: 'cas', key: 'x', value: [2, 3] },
      { atMs: 2107, do: 'op', client: 'c3', op: 'cas', key: 'x', value: [2, 4] },
    ],
    notes:
      'No single reader sees the value go backward, and the history is sequentially consistent. Only comparing Ben’s read with Chi’s shows that it is not linearizable. With delays of 5 to 15 ms, this never happened in 100,000 random schedules. With a writer ten times slower than the rest, it happened in 1.6% of them. That is one reason why random testing finds so few bugs. Write-back gives a linearizable read/write register and nothing more: two compare-and-set operations can still both succeed. Preventing that requires consensus.',
  },
  expect: [
    { check: 'linearizable', holds: false },
    { check: 'sequential', holds: true },
    { check: 'quorums-meet', holds: true },
    { measure: 'readLatencyMs', min: 20, max: 20 },
    { measure: 'messagesPerRead', min: 6, max: 6 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Write-back before a read returns',
      patch: {
        knobs: { repair: 'before-answer' },
        stops: [
          {
            when: { note: 'writesBack', nth: 1 },
            say: 'Ben has received x = 2 and x = 1, so x = 2 may be on only one replica. Before his read returns, he sends x = 2 to the other replicas. This is the write-back phase.',
          },
          {
            when: { note: 'writesBack', nth: 2 },
            say: 'S2 received x = 2 from Ben’s write-back and is in Chi’s read quorum. Chi therefore reads x = 2 and also writes it back.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'readLatencyMs', min: 40, max: 40 },
        { measure: 'messagesPerRead', min: 12, max: 12 },
      ],
      price: {
        measure: 'readLatencyMs',
        says: 'Each read takes 40 ms instead of 20 ms and needs 12 messages instead of 6.',
      },
    },
    {
      id: 'after-answer',
      title: 'Read repair after the response is too late',
      patch: { knobs: { repair: 'after-answer' }, stops: null },
      expect: [
        { check: 'linearizable', holds: false },
        { check: 'replicas-converge', holds: true },
        { measure: 'readLatencyMs', max: 20 },
      ],
    },
    {
      id: 'cas',
      title: 'Write-back does not make compare-and-set atomic',
      patch: {
        knobs: { repair: 'before-answer' },
        workload: [
          { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 1 },
          { atMs: 1005, client: 'c2', op: 'cas', key: 'x', value: [1, 2] },
          { atMs: 1007, client: 'c3', op: 'cas', key: 'x', value: [1, 3] },
        ],
        script: [],
        stops: [
          {
            when: 1027,
            say: 'Ben and Chi have each read x = 1 from a majority. Ben now sets x to 2, and Chi sets it to 3.',
          },
          {
            when: 1047,
            say: 'Both compare-and-set operations report success, although only one should have succeeded. Neither client is notified of the conflict.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: false },
        { measure: 'casWinners', min: 2, max: 2 },
      ],
    },
  ],
}
