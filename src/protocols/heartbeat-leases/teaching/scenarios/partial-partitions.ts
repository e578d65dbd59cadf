import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** A crash right after a heartbeat. The next heartbeat is due at 1,200 ms. */
const crash: Scenario['script'][number] = { atMs: 1050, do: 'crash', node: 'C' }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'C2',
  title: 'Partial partitions',
  question: 'Node A no longer gets heartbeats from node C. Is C still in the cluster?',
  sources: [
    {
      title: 'An Analysis of Network-Partitioning Failures in Cloud Systems',
      author: 'Ahmed Alquraan, Hatem Takruri, Mohammed Alfatafta and Samer Al-Kiswany',
      year: 2018,
      url: 'https://www.usenix.org/conference/osdi18/presentation/alquraan',
    },
    {
      title: 'SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, §3.1',
      author: 'Abhinandan Das, Indranil Gupta and Ashish Motivala',
      year: 2002,
      url: 'https://doi.org/10.1109/DSN.2002.1028914',
    },
  ],
  model:
    'Every node sends a heartbeat to every other node every 200 ms and removes a node after 600 ms without one. The indirect probe comes from SWIM; routing requests through the helper is our addition. In the cited study, some failures involved a partial partition: some nodes are cut off from each other, but a third node can reach both sides.',
  card: {
    minutes: 7,
    needs: ['failure-detectors'],
    terms: ['membership', 'partial partition', 'failure detector', 'indirect probe', 'false suspicion'],
  },
  protocol: 'heartbeat',
  knobs: { watch: 'everyone', beatMs: 200, timeoutMs: 600, helpers: 0, probeTimeoutMs: 200 },
  nodes: [
    { id: 'A', at: [0.22, 0.62] },
    { id: 'B', at: [0.5, 0.22] },
    { id: 'C', at: [0.78, 0.62] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.22, 0.22] }],
  network: {
    delayMs: [10, 10],
    clientDelayMs: [2, 2],
    topology: [
      ['A', 'B'],
      ['B', 'C'],
      ['A', 'C'],
      ['c1', 'A'],
      ['c1', 'B'],
    ],
  },
  seed: 1,
  endMs: 3000,
  pace: 80,
  workload: [
    { atMs: 2025, client: 'c1', op: 'ask', key: 'C', to: 'A' },
    { atMs: 2425, client: 'c1', op: 'ask', key: 'C', to: 'B' },
  ],
  script: [{ atMs: 1050, do: 'cut', from: 'A', to: 'C' }],
  stops: [
    {
      when: 1605,
      say: 'The link between A and C has failed. A has had no heartbeat from C for almost 600 ms, so it is about to time out and remove C.',
      ask: 'Which nodes will be in the cluster then?',
      options: [
        { say: 'A and B, because C has crashed' },
        { say: 'Each node gives a different answer', right: true },
        { say: 'A, B and C, and all three agree on that' },
        { say: 'None of the nodes can tell' },
      ],
      because:
        'B still gets heartbeats from both A and C, but A and C get them only from B. This is a partial partition. Each node bases its membership view on the heartbeats that it receives.',
    },
    {
      when: 1630,
      say: 'A’s view contains A and B. C’s view contains B and C. B’s view contains all three. The views all differ, but each node correctly lists the nodes that it can reach.',
    },
    {
      when: { note: 'refuses' },
      say: 'Ana asks A for data that is stored on C. A has removed C from its membership view, so it rejects the request. Next, Ana sends the same request to B.',
    },
    {
      when: 2455,
      say: 'The request succeeds through B. C was running the whole time.',
    },
  ],
  beats: [
    { atMs: 0, say: 'A, B and C send each other heartbeats.' },
    { atMs: 1050, say: 'The link between A and C fails.' },
    { atMs: 1605, say: 'A has had no heartbeat from C for almost 0.6 seconds.' },
    { atMs: 1610, say: 'A and C declare each other dead.' },
    { atMs: 1610, say: 'B can still reach A and C, so all three membership views differ.' },
    { atMs: 2027, say: 'A considers C dead, so it rejects Ana’s request.', eye: { nodes: ['A', 'c1'] } },
    { atMs: 2449, say: 'Ana asks B instead, and C responds immediately.', eye: { nodes: ['B', 'C', 'c1'] } },
  ],
  lesson: {
    textbook: 'Partial partition',
    principle:
      'In a partial partition, a node is reachable from some nodes but not from others, so membership views can disagree.',
    goal: 'Set “Helpers for indirect probes” to 1. Then cut links in one direction only, so that the other nodes remove C although C is alive and still receives their heartbeats.',
    reached: {
      expect: [
        {
          measure: 'views',
          min: 2,
          max: 2,
          missed:
            'Distinct membership views: {came}. There must be two: C’s view contains all three nodes, and no other view contains C.',
        },
        {
          measure: 'falseSuspicions',
          min: 2,
          max: 2,
          missed: 'False suspicions: {came}. A and B must remove C, and no other node may be removed.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['cut'],
      settings: { helpers: 1 },
      may: { change: ['cut'] },
    },
    hint: 'An indirect probe succeeds only if C’s reply gets through. Which links carry C’s outgoing messages?',
    because:
      'Direct and indirect probes both need a message from the probed node. A node that can receive but not send looks like a crashed node.',
    solution: [
      { atMs: 5, do: 'set', knob: 'helpers', value: 1 },
      { atMs: 1050, do: 'cut', from: 'C', to: 'A', oneWay: true },
      { atMs: 1050, do: 'cut', from: 'C', to: 'B', oneWay: true },
    ],
    notes:
      'Ask for the member list before you inspect the nodes, then write the three views side by side. Indirect probes fix the membership but not the link: A still cannot reach C and has to route requests for C through B. Each suspicion costs four messages and recurs every 640 ms for as long as the link is down. The last step of the exercise is the reverse of the scenario “Gray failure”: if a node can receive but not send, no probe can distinguish it from a crashed node.',
  },
  expect: [
    { measure: 'views', min: 3, max: 3 },
    { measure: 'falseSuspicions', min: 2, max: 2 },
    { measure: 'ok', min: 1, max: 1 },
    { measure: 'failed', min: 1, max: 1 },
    { measure: 'probeMsgs', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Indirect probes',
      patch: {
        knobs: { helpers: 1 },
        stops: [
          {
            when: { note: 'probes' },
            say: 'A times out as before. But before it removes C, it asks B to ping C. This is an indirect probe.',
          },
          {
            when: { note: 'reachedThrough' },
            say: 'B reports that it has reached C. A keeps C in its view and routes requests for C through B.',
          },
          {
            when: 2075,
            say: 'Ana’s request went from A through B to C, and the response came back the same way. It took 44 ms instead of 24 ms.',
          },
        ],
      },
      expect: [
        { measure: 'views', min: 1, max: 1 },
        { measure: 'falseSuspicions', max: 0 },
        { measure: 'ok', min: 2, max: 2 },
        { measure: 'probeMsgs', min: 4 },
      ],
      price: {
        measure: 'probeMsgs',
        says: 'Indirect probes cost 24 messages in 3 s, and Ana’s request takes 44 ms instead of 24 ms.',
      },
    },
    {
      id: 'crash',
      title: 'C really crashes',
      patch: { script: [crash], stops: null },
      expect: [
        { measure: 'views', min: 1, max: 1 },
        { measure: 'falseSuspicions', max: 0 },
        { measure: 'crashDetectedMs', min: 560, max: 560 },
      ],
    },
    {
      id: 'crash-probed',
      title: 'C actually crashes (indirect probes enabled)',
      patch: { knobs: { helpers: 1 }, script: [crash], stops: null },
      expect: [
        { measure: 'views', min: 1, max: 1 },
        { measure: 'falseSuspicions', max: 0 },
        { measure: 'crashDetectedMs', min: 760, max: 760 },
        { measure: 'probeMsgs', min: 4, max: 4 },
      ],
    },
    {
      id: 'half-deaf',
      title: 'C can receive but not send',
      patch: {
        knobs: { helpers: 1 },
        script: [
          { atMs: 1050, do: 'cut', from: 'C', to: 'A', oneWay: true },
          { atMs: 1050, do: 'cut', from: 'C', to: 'B', oneWay: true },
        ],
        stops: null,
      },
      expect: [
        { measure: 'views', min: 2, max: 2 },
        { measure: 'falseSuspicions', min: 2, max: 2 },
      ],
    },
  ],
}
