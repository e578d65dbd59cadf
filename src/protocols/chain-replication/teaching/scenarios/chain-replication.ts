import type { Scenario } from '#kit'
import type { NoteName } from '../../nodes.ts'

const crashThird = { atMs: 417, do: 'crash', node: 'n3' } as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E9',
  title: 'Chain replication',
  question:
    'Five servers pass your write along a chain, and the third crashes before it can forward the write. Can the write still be saved?',
  sources: [
    {
      title: 'Chain Replication for Supporting High Throughput and Availability, OSDI 2004',
      author: 'Robbert van Renesse and Fred B. Schneider',
      year: 2004,
      url: 'https://www.usenix.org/conference/osdi-04/chain-replication-supporting-high-throughput-and-availability',
    },
  ],
  model:
    'The paper assumes fail-stop servers and reliable links. Here a server can also be cut off, so the tail needs a lease from the master, and lost messages are resent. The master is a single server; in practice it is replicated with a consensus protocol.',
  card: {
    minutes: 8,
    needs: ['write-concern'],
    terms: ['chain replication', 'head', 'tail', 'master', 'lease', 'reconfiguration'],
  },
  protocol: 'chain-replication',
  knobs: { beatMs: 50, timeoutMs: 150, leaseMs: 200, resendMs: 2000, clientTimeoutMs: 400 },
  rulesOff: ['resend-after-repair'],
  nodes: [{ id: 'm', name: 'Master' }, { id: 'n1' }, { id: 'n2' }, { id: 'n3' }, { id: 'n4' }, { id: 'n5' }],
  clients: [{ id: 'c1', name: 'Ana' }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  stage: { figure: 'flow' },
  seed: 9,
  endMs: 2000,
  quietMs: 300,
  pace: 50,
  workload: [
    { atMs: 100, every: 100, untilMs: 1500, client: 'c1', op: 'write', key: 'x', to: 'n1' },
    { atMs: 160, every: 100, untilMs: 1500, client: 'c1', op: 'read', key: 'x', to: 'n5' },
  ],
  script: [crashThird],
  stops: [
    {
      when: 424,
      say: 'S3 crashed while Ana’s write x = 4 was in flight to it. S1 and S2 have the write, but S4 and S5 never received it.',
      ask: 'Who can still deliver the write to the tail, S5?',
      options: [
        { say: 'No one, because it was lost with S3' },
        { say: 'S2, the predecessor of S3', right: true },
        { say: 'S5, which replies to Ana' },
        { say: 'Only Ana, by retrying' },
      ],
      because:
        'The tail has not acknowledged x = 4, so S2 still has it in its list of sent updates and could resend it. In this run, however, resending is turned off.',
    },
    {
      when: { note: 'sendsNothing' },
      say: 'The master has removed S3 from the chain, so S4 is now S2’s successor. With the resend rule turned off, S2 forwards only new updates to S4.',
    },
    {
      when: 839,
      say: 'x = 5 has reached the tail, and Ana gets an OK. S4 and S5 went from x = 3 to x = 5 without noticing the gap. Only S1 and S2 received x = 4.',
    },
  ],
  beats: [
    { atMs: 100, say: 'Ana writes to the head, S1. Each server forwards the write.' },
    { atMs: 144, say: 'The tail, S5, replies OK. All five servers have x = 1.' },
    { atMs: 417, say: 'S3 crashes while Ana’s x = 4 is in flight to it.' },
    { atMs: 600, say: 'After 0.2 seconds without a heartbeat, the master removes S3.' },
    {
      atMs: 610,
      say: 'S2 forwards only new updates, so S4 never gets x = 4.',
      eye: { nodes: ['n2', 'n4'] },
    },
    {
      atMs: 839,
      say: 'S4 and S5 go from x = 3 to x = 5 without noticing the gap.',
      isBroken: true,
      eye: { nodes: ['n4', 'n5'] },
    },
  ],
  lesson: {
    textbook: 'Chain replication',
    principle:
      'Each server must keep an update until the tail has acknowledged it, and resend it if its successor changes.',
    goal: 'Turn off one safety rule and add one fault so that Ana’s read from S5 is stale, meaning that it misses an acknowledged write.',
    reached: {
      expect: [
        {
          check: 'queries-see-acknowledged',
          holds: false,
          missed: 'None of Ana’s reads was stale.',
        },
      ],
      faultsMax: 1,
      settingsMax: 1,
      settings: { 'tail-has-lease': null, 'resend-after-repair': null },
      may: { break: ['linearizable', 'sequential', 'read-your-writes'] },
    },
    hint: 'A tail that is cut off from the other servers, but not from Ana, does not know that it has been replaced. One safety rule stops it from serving reads. Click the tail and choose “Cut off”.',
    because:
      'A read is up to date only if it comes from the current tail. A replaced tail that still serves reads misses the writes that the new tail acknowledges.',
    solution: [
      { atMs: 5, do: 'set', rule: 'tail-has-lease', on: false },
      crashThird,
      { atMs: 1050, do: 'partition', sides: [['m', 'n1', 'n2', 'n4'], ['n5']] },
    ],
    notes:
      'Writes need no vote: every server in the chain has a write before Ana gets an OK, so any of them can crash without losing it. Consensus is still needed, but it has moved to the master, which decides who is in the chain and must itself be fault-tolerant. Let the class work out the other two failure cases. If the head crashes, the writes that only it had are lost, but none of them was acknowledged. If the tail crashes, its predecessor has everything that the tail had.',
  },
  expect: [
    { check: 'update-propagation', holds: false },
    { check: 'replicas-converge', holds: false },
    { check: 'acked-writes-survive', holds: true },
    { measure: 'unknown', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'S2 resends unacknowledged updates',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 424,
            say: 'S3 crashed while Ana’s write x = 4 was in flight to it. The tail has not acknowledged the write, so S2 keeps it in its list of sent updates.',
          },
          {
            when: { note: 'sendsAgain' },
            say: 'The master has removed S3 from the chain, so S4 is now S2’s successor. S2 resends x = 4 to S4.',
          },
          {
            when: 633,
            say: 'Ana gets her OK after 232 ms instead of 44 ms. All four remaining servers have x = 4.',
          },
        ],
      },
      expect: [
        { check: 'update-propagation', holds: true },
        { check: 'replicas-converge', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { check: 'linearizable', holds: true },
        { measure: 'unknown', max: 0 },
      ],
      price: {
        words: 'Each write waits for the whole chain, which is slower than waiting for a majority.',
      },
    },
    {
      id: 'client',
      title: 'The client retries',
      patch: {
        rulesOff: [],
        knobs: { repairedBy: 'client', clientRetries: 1 },
        stops: [
          {
            when: 700,
            say: 'S4 is now S2’s successor, but in this variant servers do not resend updates automatically. The write cannot complete until Ana retries.',
          },
          {
            when: { note: 'clientAsksAgain' },
            say: 'Ana times out after 400 ms and retries at S2, which redirects her to S1. S1 will recognize the write and send it down the chain again.',
          },
        ],
      },
      expect: [
        { check: 'update-propagation', holds: true },
        { check: 'replicas-converge', holds: true },
        { measure: 'unknown', max: 0 },
      ],
    },
  ],
}
