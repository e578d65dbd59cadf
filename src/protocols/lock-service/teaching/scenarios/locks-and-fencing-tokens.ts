import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const pauseAna = (fromMs: number, untilMs: number): Scenario['script'] => [
  { atMs: fromMs, do: 'pause', node: 'c1' },
  { atMs: untilMs, do: 'resume', node: 'c1' },
]

/** Delays Ana's write in the network for 15 s, instead of pausing her process. */
const delayedWrite: Scenario['script'] = [
  { atMs: 1011, do: 'hold', from: 'c1', to: 'n2', type: 'store', forMs: 15_000 },
]

/**
 * A client (Ana) is paused until after her lock expires. Her late write then overwrites another client's.
 * Ana gets the lock at 45 ms, checks it at 1,005 ms and is about to write at 1,025 ms. The lock expires at 10,045 ms,
 * Ben writes at 11,145 ms, and Ana's write arrives at 16,051 ms.
 */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E11',
  title: 'Locks and fencing tokens',
  question: 'Ana holds the lock and sees that her lease has nine seconds left. Then she writes. What can go wrong?',
  sources: [
    {
      title: 'How to do distributed locking',
      author: 'Martin Kleppmann',
      year: 2016,
      url: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
    },
    {
      title: 'The Chubby lock service for loosely-coupled distributed systems, §2.4',
      author: 'Mike Burrows',
      year: 2006,
      url: 'https://research.google.com/archive/chubby-osdi06.pdf',
    },
  ],
  model:
    'As in Kleppmann’s article, the client is paused between its lease check and its write. Each client reads the file, adds its own line and writes the whole file back, so an overwritten change shows up as a missing line. The lock service is a single server.',
  card: {
    minutes: 9,
    needs: [],
    terms: ['lock', 'lease', 'fencing token', 'process pause', 'mutual exclusion', 'lost update'],
  },
  protocol: 'lock-service',
  knobs: { leaseMs: 10_000, workMs: 840, prepareMs: 20, askAgainMs: 20_000, clientTimeoutMs: 30_000 },
  rulesOff: ['fencing'],
  nodes: [
    { id: 'n1', name: 'Locks', at: [0.5, 0.2], disk: { token: 32 } },
    { id: 'n2', name: 'Storage', at: [0.5, 0.76] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.48] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.48] },
  ],
  network: { delayMs: [40, 40], clientDelayMs: [40, 40] },
  seed: 1,
  endMs: 20_000,
  pace: 400,
  workload: [
    { atMs: 5, client: 'c1', op: 'edit', key: 'file', value: 'Ana' },
    { atMs: 2005, client: 'c2', op: 'edit', key: 'file', value: 'Ben' },
    { atMs: 18_005, client: 'c2', op: 'read', key: 'file' },
  ],
  script: pauseAna(1011, 16_011),
  stage: { diagram: 'causal', outerLanes: ['n1', 'n2'] },
  stops: [
    {
      when: { note: 'ranOut' },
      say: 'Ana acquired the lock with a ten-second lease and token number 33. At 1 s she checked that the lease was still valid. Before she could write, a long garbage collection paused her process. Now the lease has expired, and Ben can acquire the lock with token 34.',
    },
    {
      when: 16_011,
      say: 'Ben’s write has been acknowledged. Now Ana’s process resumes. From her point of view, she has just checked her lease, so her next step is to write.',
      ask: 'What stops Ana’s write?',
      options: [
        { say: 'The lock service, because her lease expired six seconds ago' },
        { say: 'Ana’s own client, because it checks the lease before writing' },
        { say: 'Nothing, unless the storage server rejects it', right: true },
        { say: 'The network, because Ana’s client was paused for too long' },
      ],
      because:
        'The write does not go through the lock service, and Ana has already checked her lease. A pause of any length can occur between the check and the write. Only the storage server can reject a late write, by comparing tokens. This is called fencing, and it is turned off in this run.',
    },
    {
      when: { note: 'wroteStale' },
      say: 'The write with token 33 arrives after the write with token 34, but the storage server does not check fencing tokens. Ana writes back her old copy of the file, so Ben’s acknowledged write is lost.',
    },
  ],
  beats: [
    { atMs: 45, say: 'Ana gets the lock for ten seconds, with token 33.' },
    { atMs: 1005, say: 'Ana checks her lease. It has nine seconds left.' },
    { atMs: 1011, say: 'Before she can write, her process is paused.' },
    { atMs: 10125, say: 'Ana’s lease has expired, so Ben gets the lock with token 34.', eye: { nodes: ['n1', 'c2'] } },
    { atMs: 11185, say: 'Ben adds his line to the file and gets an OK.', eye: { nodes: ['n2', 'c2'] } },
    { atMs: 16011, say: 'Ana’s process resumes and sends her write.' },
    { atMs: 16051, say: 'Fencing tokens are not checked, so Ana overwrites the line that Ben added.', isBroken: true },
    { atMs: 18085, say: 'Ben reads the file and finds his line missing.' },
  ],
  lesson: {
    textbook: 'Fencing token',
    principle:
      'A lease can expire between a client’s check and its write, so the storage server must reject late writes by checking a fencing token.',
    goal: 'Corrupt the file without pausing any process.',
    reached: {
      expect: [
        { measure: 'ackedLost', min: 1, missed: 'No line of the file was lost.' },
        { measure: 'pausedMs', max: 0, missed: 'A client was paused for {came} ms.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink', 'bandwidth', 'cut', 'partition', 'skew', 'drift'],
      may: { change: ['pause', 'resume'], break: ['one-writer-at-once'] },
    },
    hint: 'A network delay can have the same effect on Ana’s write as a process pause. Delete the pause, and delay her write to the storage for 15 s, which is longer than her lease.',
    solution: delayedWrite,
    notes:
      'Ask whether a second lease check would help, then point out that the pause can come after that check too. A 5 s pause does no harm, which is how such bugs survive testing. The client must send the token with every access, including the first read; one variant shows what happens otherwise. Fencing cannot protect storage that is unable to compare tokens. In that case, use a conditional write that succeeds only if the data is unchanged.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'no-lost-update', holds: false },
    { check: 'writes-in-token-order', holds: false },
    { check: 'tokens-are-unique', holds: true },
    { check: 'linearizable', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
    { measure: 'ok', min: 3, max: 3 },
    { measure: 'refusedWrites', max: 0 },
    { measure: 'holdersAtOnce', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The storage server checks fencing tokens',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 16_011,
            say: 'As before, Ben has written with token 34, and Ana resumes and sends her write with token 33. This time the storage server remembers the highest token that it has seen. A token used in this way is called a fencing token.',
          },
          {
            when: { note: 'refused' },
            say: 'Token 33 is lower than 34, so the storage server rejects the write. Ben’s edit is preserved. Ana learns that her write failed and has to start over.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'no-lost-update', holds: true },
        { check: 'writes-in-token-order', holds: true },
        { check: 'linearizable', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'refusedWrites', min: 1, max: 1 },
        { measure: 'failed', min: 1, max: 1 },
        // Fencing cannot prevent two clients from believing that they hold the lock at the same time.
        { measure: 'holdersAtOnce', min: 2, max: 2 },
      ],
      price: {
        measure: 'refusedWrites',
        says: 'Ana’s write is rejected, so 1 of the 3 requests fails, compared with 0 before.',
      },
    },
    {
      id: 'held',
      title: 'A delayed packet instead of a pause',
      patch: {
        script: delayedWrite,
        stops: [
          {
            when: { note: 'wroteStale' },
            say: 'Ana sent her write immediately, with nine seconds left on her lease, but it took 15 seconds to arrive. No client-side check could have detected that delay. Fencing is turned off, so the storage server accepts the write.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
        { measure: 'pausedMs', max: 0 },
      ],
    },
    {
      id: 'held-fenced',
      title: 'A delayed packet, with fencing',
      patch: { rulesOff: [], script: delayedWrite, stops: null },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'refusedWrites', min: 1, max: 1 },
      ],
    },
    {
      id: 'read-without-token',
      title: 'Fencing on writes only: Ana resumes between Ben’s read and write',
      patch: {
        rulesOff: ['reads-carry-token'],
        script: pauseAna(1011, 10_511),
        stops: [
          {
            when: 10_511,
            say: 'Ben holds the lock and has read the file. In this run, reads do not carry a token, so the storage server has not seen one yet. Now Ana resumes.',
          },
          {
            when: { note: 'wroteOver' },
            say: 'The storage server accepted and acknowledged Ana’s write because it had not seen a higher token. Now Ben writes back the copy that he read earlier. The tokens arrived in order, but Ana’s write is lost anyway.',
          },
        ],
      },
      expect: [
        { check: 'writes-in-token-order', holds: true },
        { check: 'no-lost-update', holds: false },
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
      ],
    },
    {
      id: 'short',
      title: 'No fencing, but only a five-second pause',
      patch: { script: pauseAna(1011, 6011), stops: null },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'no-lost-update', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'holdersAtOnce', min: 1, max: 1 },
      ],
    },
    {
      id: 'lock-delay',
      title: 'Chubby’s lock-delay instead of fencing',
      patch: {
        knobs: { lockDelayMs: 8000 },
        stops: [
          {
            when: 16_011,
            say: 'Fencing is turned off, but the service waits eight seconds before it grants an expired lock again. This is a lock-delay. Ana’s late write does no harm, but Ben has to wait about six seconds longer for the lock.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'no-lost-update', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'ackLatencyMs' },
    },
  ],
}
