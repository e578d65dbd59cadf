import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'L2',
  title: 'Distributed tracing',
  question: 'Something went wrong last night, and all you have is three server logs. What happened?',
  sources: [
    {
      title: 'Dapper, a Large-Scale Distributed Systems Tracing Infrastructure',
      author: 'Benjamin Sigelman et al., Google',
      year: 2010,
      url: 'https://research.google/pubs/pub36356/',
    },
    {
      title: 'Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7)',
      author: 'Leslie Lamport',
      year: 1978,
      url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    },
  ],
  model:
    'As in Dapper, every message carries the request that it belongs to and the event that caused it. Real systems do this only if they are instrumented for it, and they usually record only a sample of the requests.',
  card: {
    minutes: 6,
    needs: ['last-write-wins-ties', 'asynchronous-replication'],
    terms: ['primary', 'failover', 'clock skew', 'happened-before', 'tracing'],
  },
  protocol: 'primary-backup',
  knobs: { failover: 'automatic', detectMs: 200, heartbeatMs: 50, clientTimeoutMs: 300 },
  nodes: [
    { id: 'n1', at: [0.3, 0.3] },
    { id: 'n2', at: [0.7, 0.3], clock: { offsetMs: -500 } },
    { id: 'n3', at: [0.5, 0.74] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.14, 0.7] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 4300,
  pace: 250,
  logs: 'clock',
  workload: [{ atMs: 1005, every: 250, untilMs: 3100, client: 'c1', op: 'write', key: 'ana' }],
  script: [{ atMs: 2360, do: 'crash', node: 'n1' }],
  stops: [
    {
      when: 2700,
      say: 'S2’s log says that it became the primary at 2.136 s. S1’s log says that it acknowledged Ana’s write at 2.257 s.',
      ask: 'What can you conclude from these two log lines?',
      options: [
        { say: 'S2 took over while S1 was healthy' },
        { say: 'Nothing about the order of the two events', right: true },
        { say: 'S1 ignored the change of primary' },
        { say: 'Both servers acted as primary for 0.1 seconds' },
      ],
      because:
        'Each timestamp comes from the clock of the server that wrote the line, and S2’s clock was half a second behind. This is clock skew. In fact, S1 replied to Ana and then crashed, and S2 took over only after that.',
    },
  ],
  beats: [
    { atMs: 1009, say: 'Ana sends a write. You can see only what the servers log.', hides: ['n1'] },
    { atMs: 2636, say: 'S2 logs that it is now the primary.', hides: ['n1'] },
    { atMs: 2710, say: 'S1 has crashed, but a server cannot log its own crash.' },
    { atMs: 2809, say: 'Now S2 replies to Ana.' },
  ],
  lesson: {
    textbook: 'Happened-before (distributed tracing)',
    principle:
      'Timestamps from different clocks do not reliably order events. To find out what happened before what, record the cause of each message.',
    goal: 'Change only one clock so that the logs show two primaries at the same time for two seconds.',
    reached: {
      expect: [
        {
          measure: 'overlapByClocksMs',
          min: 2000,
          missed: 'According to the logs, two servers were primary at the same time for {came} ms.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['skew', 'drift'],
      may: {},
    },
    hint: 'Use Skew clock. Which clock provides the timestamp for the failover, and which one for S1’s last response?',
    because:
      'Each server timestamps its log with its own clock. If the clocks differ, the merged log can show an overlap that is not there in real time.',
    solution: [
      { atMs: 100, do: 'skew', node: 'n2', offsetMs: -2500 },
      { atMs: 2360, do: 'crash', node: 'n1' },
    ],
    notes:
      'Ask which server is to blame before anyone selects “Causal order” in the server logs. Then select it: S2’s lines move below S1’s last response. Tracing costs two extra fields in every message: the request that it belongs to and the event that caused it. Click a line to gray out all concurrent lines, whose order relative to it the logs cannot determine. For causally related events, sorting by timestamp misleads only if the clock skew exceeds the message delay. Here the skew is 500 ms and the delay is 10 ms. For unrelated events, close timestamps say nothing about the order. A hosted logging service collects all logs in one place but does not correct their timestamps.',
  },
  expect: [
    { check: 'one-writer-at-once', holds: true },
    { check: 'acked-writes-survive', holds: true },
    { measure: 'overlapByClocksMs', min: 100 },
  ],
}
