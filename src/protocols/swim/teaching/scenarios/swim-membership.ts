import type { Scenario } from '#kit'
import type { NoteName } from '../../member.ts'

const positions: readonly [number, number][] = [
  [0.5, 0.12],
  [0.76, 0.25],
  [0.82, 0.54],
  [0.64, 0.77],
  [0.36, 0.77],
  [0.18, 0.54],
  [0.24, 0.25],
]
const crash: Scenario['script'] = [{ atMs: 6005, do: 'crash', node: 'n2' }]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'C5',
  title: 'SWIM membership',
  question: 'One server wrongly declares another server dead. What do the other servers believe?',
  sources: [
    {
      title: 'SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002',
      author: 'Abhinandan Das, Indranil Gupta and Ashish Motivala',
      year: 2002,
      url: 'https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf',
    },
  ],
  model:
    'The network loses one message in five. Each server pings one other server per second. If it gets no ack, it asks three more servers to try. Membership updates are piggybacked on these probe messages.',
  card: {
    minutes: 8,
    needs: ['failure-detectors-timeouts'],
    terms: ['failure detector', 'gossip', 'timeout'],
  },
  protocol: 'swim',
  rulesOff: ['suspect-first'],
  nodes: positions.map((at, i) => ({ id: `n${i + 1}`, at })),
  clients: 0,
  network: { delayMs: [10, 10], lossPct: 20 },
  stage: { figure: 'matrix' },
  seed: 83,
  endMs: 12_000,
  pace: 400,
  script: crash,
  stops: [
    {
      when: { note: 'buries' },
      say: 'S5 is healthy, but messages were lost, so S3 got no ack from it, directly or through other servers. S3 declares S5 dead and attaches that update to its next messages. Every server passes on the updates that it receives.',
      ask: 'What will the other five servers believe in half a second?',
      options: [
        { say: 'Each server will decide based on its own pings' },
        { say: 'Nothing yet: they will check with S5 first' },
        { say: 'All five will believe that S5 is dead', right: true },
      ],
      because:
        'Each server piggybacks the update on its own messages. This gossip can inform thousands of servers without a leader, but it spreads a false positive just as fast. In this run, a safety rule is off, so members are declared dead without being marked as suspected first.',
    },
    {
      when: 1698,
      say: 'Less than half a second later, all five other servers have marked S5 as dead. S5 is healthy and has not received the update yet.',
    },
    {
      when: 2169,
      say: 'S5 learns that it has been declared dead and announces that it is alive. This refutation must also spread by gossip.',
    },
    {
      when: 9000,
      say: 'S2 really has crashed, and gossip has informed every server. Some servers have also marked the healthy S1 as dead. They cannot distinguish a real failure from a false positive.',
    },
  ],
  beats: [
    { atMs: 514, say: 'S3 pings S5 and gets no ack, so it tries indirect probes.' },
    { atMs: 1314, say: 'S3 declares S5 dead and gossips the update.', isBroken: true },
    { atMs: 1698, say: 'Within half a second, the other servers mark S5 as dead too.' },
    { atMs: 2169, say: 'S5 learns that it was wrongly declared dead and announces that it is alive.' },
    { atMs: 2653, say: 'S4 is also wrongly declared dead.' },
    { atMs: 6005, say: 'S2 actually crashes, and the update about its failure spreads in the same way.' },
  ],
  stakes: {
    measure: 'buriedAlive',
    now: [
      'no live server was declared dead',
      'a live server was declared dead once',
      'live servers were declared dead {count} times',
    ],
  },
  lesson: {
    textbook: 'Gossip membership (SWIM) with suspicion',
    principle:
      'A failure detector should mark an unresponsive node as suspected before declaring it dead, so that the node can refute a false positive.',
    goal: 'Add one fault, without crashing a server, so that live servers are declared dead at least 45 times.',
    reached: {
      expect: [{ measure: 'buriedAlive', min: 45, missed: 'Times a live server was declared dead: {came}.' }],
      faultsMax: 1,
      faultKinds: ['pause', 'slow', 'drift', 'cut', 'partition', 'lossy', 'slowLink', 'bandwidth'],
      may: {},
    },
    hint: 'To a failure detector, a server that always responds too late looks the same as a crashed server.',
    because:
      'A failure detector sees only that a response has not arrived in time. It cannot tell a crash from a delay or a lost message.',
    solution: [{ atMs: 5, do: 'slow', node: 'n3', delayMs: 200 }, ...crash],
    notes:
      'First ask how a thousand servers should monitor each other. All-to-all heartbeats would take a million messages per second. SWIM needs two per server, regardless of the group size, and an update reaches every server within a few rounds. Then show the false positive. With the fix, the loss rate is the same and probes still fail, but no live server is declared dead, because three seconds is enough to refute a suspicion. The cost is that a crashed server remains a member for those three seconds. HashiCorp’s Consul monitors its members in this way.',
  },
  expect: [
    { check: 'heard-before-buried', holds: false },
    { measure: 'buriedAlive', min: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Suspect a server before declaring it dead',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'suspects' },
            say: 'The same messages are lost, but now S3 only marks S5 as suspected. S5 will learn of the suspicion by gossip and has three seconds to refute it.',
          },
          {
            when: { note: 'gaveUp' },
            say: 'S2 has been suspected for three seconds and has not refuted the suspicion, so it is correctly declared dead.',
          },
        ],
      },
      expect: [
        { check: 'heard-before-buried', holds: true },
        { measure: 'buriedAlive', max: 0 },
      ],
      price: {
        measure: 'crashKnownMs',
        says: 'It takes 4.5 s instead of 2.3 s for all servers to learn that S2 has crashed.',
      },
    },
  ],
}
