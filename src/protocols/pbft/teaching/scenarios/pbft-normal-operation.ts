import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'Q4',
  title: 'PBFT: pre-prepare, prepare and commit',
  question: 'Four replicas order one request, and any one of them could be lying. How many messages does that take?',
  sources: [
    {
      title: 'Practical Byzantine Fault Tolerance, OSDI, §4.1 and §4.2',
      author: 'Miguel Castro and Barbara Liskov',
      year: 1999,
    },
  ],
  model:
    'Every message is signed and takes 10 ms. A replica counts its own vote without sending it. The service numbers the requests that it executes, and returns that number as the result. Labels show the view, the sequence number and the request.',
  card: {
    minutes: 6,
    needs: ['byzantine-generals'],
    terms: ['PBFT', 'pre-prepare', 'prepared certificate', 'quorum'],
  },
  protocol: 'pbft',
  nodes: [
    { id: 'n1', name: 'S1', at: [0.34, 0.2], upright: [0.22, 0.32] },
    { id: 'n2', name: 'S2', at: [0.66, 0.2], upright: [0.78, 0.32] },
    { id: 'n3', name: 'S3', at: [0.66, 0.72], upright: [0.78, 0.72] },
    { id: 'n4', name: 'S4', at: [0.34, 0.72], upright: [0.22, 0.72] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.46], upright: [0.3, 0.08] }],
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 70,
  pace: 5,
  workload: [{ atMs: 5, client: 'c1', op: 'submit', value: 'A' }],
  script: [],
  // The message counts beside the table would answer the question.
  stage: { diagram: 'causal', table: 'closed' },
  stops: [
    {
      when: 20,
      say: 'The primary, S1, has sent PRE-PREPARE to the three backups. Next, each backup sends PREPARE to all other replicas. Then each replica sends COMMIT to all others, and finally a reply to Ana.',
      ask: 'How many messages does the request take in total, including Ana’s request and the replies?',
      options: [{ say: '14' }, { say: '29', right: true }, { say: '32' }, { say: '41' }],
      because:
        'There is 1 request, followed by 3 PRE-PREPAREs, 9 PREPAREs, 12 COMMITs and 4 replies. The primary sends no PREPARE, because its PRE-PREPARE is its vote. For N replicas, the total is 2N² − N + 1.',
      verdictAtMs: 60,
    },
    {
      when: 40,
      say: 'Each replica has the PRE-PREPARE and at least 2f = 2 matching PREPAREs. Together they form a prepared certificate, so no other request can prepare as number 1 in this view.',
    },
    {
      when: 50,
      say: 'Each replica has executed A after 2f + 1 = 3 matching COMMITs. At least two of those come from correct replicas, which would report A in any view change.',
    },
    {
      when: 60,
      say: 'Ana accepted the result after f + 1 = 2 matching replies, because at least one of them is from a correct replica. The request took five message delays.',
    },
  ],
  beats: [
    { atMs: 5, say: 'Ana sends request A to the primary, S1.' },
    { atMs: 15, say: 'S1 assigns sequence number 1 to A and sends PRE-PREPARE.' },
    { atMs: 25, say: 'Each backup accepts the PRE-PREPARE and sends PREPARE to all others.' },
    { atMs: 35, say: 'A is prepared, so each replica sends COMMIT to all others.' },
    { atMs: 45, say: 'A is committed. Each replica executes it and replies.' },
    { atMs: 55, say: 'Ana accepts the result after two matching replies.' },
  ],
  lesson: {
    textbook: 'PBFT normal-case operation',
    principle:
      'With 3f + 1 replicas, any two quorums of 2f + 1 share a correct replica. The prepare phase fixes the order within a view, and the commit phase preserves it across views.',
    notes:
      'With 7 replicas a request takes 92 messages, and with 10 it takes 191. The latency stays at five message delays. Checkpoints add N(N − 1) messages each, but this run is too short for one.',
  },
  expect: [
    { check: 'agreement', holds: true },
    { check: 'requests-complete', holds: true },
    { measure: 'messagesSent', min: 29, max: 29 },
    { measure: 'requestLatencyMs', min: 50, max: 50 },
  ],
}
