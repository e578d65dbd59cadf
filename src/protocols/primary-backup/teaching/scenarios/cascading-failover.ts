import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Overloads the primary briefly. If a failover happens, the new primary is slow for longer (cold cache). */
const overload: Scenario['script'] = [
  { atMs: 5105, do: 'slow', node: 'n1', delayMs: 600 },
  { atMs: 6500, do: 'slow', node: '@leader', delayMs: 600 },
  { atMs: 6600, do: 'slow', node: 'n1', delayMs: 0 },
  { atMs: 9500, do: 'slow', node: 'n2', delayMs: 0 },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E4',
  title: 'Failover under load',
  question: 'The primary is overloaded, so the cluster fails over to another server. What happens next?',
  sources: [
    {
      title: 'GitHub availability this week',
      author: 'Jesse Newland, GitHub',
      year: 2012,
      url: 'https://github.blog/2012-09-14-github-availability-this-week/',
    },
    {
      title: 'The network is reliable, “MySQL overload and a Pacemaker segfault”',
      author: 'Kyle Kingsbury and Peter Bailis',
      year: 2013,
      url: 'https://github.com/aphyr/partitions-post',
    },
  ],
  model:
    'At GitHub, a cluster manager ran health checks, moved the primary role, and stopped MySQL on the old primary. Here, the replicas hold an election when heartbeats arrive late, and the old primary keeps running. So the two simultaneous primaries and the lost write come from our model. The load and the cache are scripted: S1 is slow until 6.6 s, and if S2 has taken over by then, S2 is slow until 9.5 s.',
  outage: {
    system: 'GitHub',
    kind: 'incident',
    year: 2012,
    result: 'split brain',
    summary: 'A schema migration puts so much load on the MySQL primary that it fails its health checks.',
    report:
      'On September 10, 2012, a schema migration overloaded GitHub’s MySQL primary. Its health checks failed, so the cluster manager promoted another server. That server had a cold cache and soon failed its health checks too, and the role moved back to the first server. We follow GitHub’s report as Kingsbury and Bailis quote it.',
    versions:
      'The cluster had three MySQL servers, managed by Pacemaker and Percona Replication Manager. The quoted passages name no versions.',
    remedy:
      'As a temporary measure, GitHub’s operators halted automatic failover by putting Pacemaker into maintenance mode. Pacemaker crashed when they tried to leave that mode the next morning. Our fix also leaves the decision to a person. It does not remove the overload, and after a real crash, writes stop until an operator acts.',
    settings: [{ id: 'failover', name: 'maintenance-mode (Pacemaker)' }],
  },
  card: {
    minutes: 8,
    needs: ['asynchronous-replication'],
    terms: ['failover', 'heartbeat', 'primary', 'load'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'automatic',
    detectMs: 500,
    heartbeatMs: 100,
    stepDownMs: 1000,
    clientTimeoutMs: 2000,
  },
  nodes: [
    { id: 'n1', at: [0.36, 0.3] },
    { id: 'n2', at: [0.74, 0.3] },
    { id: 'n3', at: [0.55, 0.74] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.56] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 24_000,
  pace: 500,
  workload: [{ atMs: 100, every: 500, untilMs: 14_000, client: 'c1', op: 'write', key: 'x' }],
  script: overload,
  stops: [
    {
      when: 5660,
      say: 'S1 is overloaded, so its heartbeats are late. S2 and S3 have received none for half a second and are about to fail over to S2, whose cache is empty.',
      ask: 'What happens after the failover?',
      options: [
        { say: 'The service recovers, because S2 is idle' },
        { say: 'Nothing changes, because S1 was only slow' },
        { say: 'S2 becomes overloaded too', right: true },
      ],
      because:
        'The load is the same, but S2 must read from disk the data that S1 had cached. Soon S2’s heartbeats are late too, which triggers another failover. This is a cascading failover.',
    },
    {
      when: { note: 'elected', nth: 2 },
      say: 'S1 is the primary again. No server has crashed, but Ana got almost no responses for ten seconds.',
    },
  ],
  beats: [
    { atMs: 104, say: 'Ana writes to S1, the primary.' },
    { atMs: 5105, say: 'S1 is overloaded, so all of its messages are late.' },
    { atMs: 5718, say: 'S2 and S3 time out waiting for heartbeats and elect S2.', isBroken: true },
    { atMs: 6500, say: 'S2 has to read everything from disk, so now it is slow.' },
    { atMs: 9500, say: 'Both servers are fast again, but S2 still has a backlog.' },
    { atMs: 15_397, say: 'Now S2’s heartbeats are late, so S1 is elected again.' },
  ],
  lesson: {
    textbook: 'Cascading failover',
    principle:
      'An overloaded primary can appear to have crashed. Failover moves the same load to another server and can cause more disruption than waiting for the primary to recover.',
    goal: 'Change one setting so that the overloaded primary is not replaced and no acknowledged write is lost.',
    reached: {
      expect: [
        { measure: 'takeovers', max: 0, missed: 'Failovers: {came}.' },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 0,
      settingsMax: 1,
      settings: { failover: null, detectMs: null },
      may: {},
    },
    hint: 'What is the longest gap between S1’s heartbeats?',
    because:
      'S1 is slow, but it has not crashed. Without a failover, no backup that lacks its latest writes becomes the primary.',
    solution: [{ atMs: 50, do: 'set', knob: 'failover', value: 'manual' }, ...overload],
    notes:
      'GitHub wrote that none of its operators would have approved these failovers. Ask what manual failover costs when a server really crashes at night. A compromise is to fail over only to a server with a warm cache, and to check first why the old primary is not responding. The same cluster had a worse incident the next day; see the scenario “Failover to a stale replica”.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Manual failover',
      patch: {
        knobs: { failover: 'manual' },
        stops: [
          {
            when: 9000,
            say: 'S1 was slow, but no failover occurred. Its cache is still warm, so it has caught up on its own. Ana went without a response for three seconds instead of ten.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { words: 'If the primary really crashes, writes stop until an operator steps in.' },
    },
  ],
}
