import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const fastClock: Scenario['script'][number] = { atMs: 50.5, do: 'skew', node: 'S1', offsetMs: 5000 }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D2',
  title: 'Last write wins: clock skew',
  question: 'A store uses last write wins. What happens if one server’s clock is wrong?',
  sources: [
    {
      title: 'The trouble with timestamps',
      author: 'Kyle Kingsbury',
      year: 2013,
      url: 'https://aphyr.com/posts/299-the-trouble-with-timestamps',
    },
    {
      title: 'Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7)',
      author: 'Leslie Lamport',
      year: 1978,
      url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    },
    {
      title: 'Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases',
      author: 'Sandeep Kulkarni, Murat Demirbas, Deepak Madappa, Bharadwaj Avva and Marcelo Leone',
      year: 2014,
      url: 'https://cse.buffalo.edu/tech-reports/2014-04.pdf',
    },
  ],
  model:
    'The two servers are 100 ms apart. Each acknowledges a write on its own and replicates it asynchronously. A skew of 5 s is more than NTP allows on a healthy machine, but a machine without NTP can drift that far in a few days. All that matters is that the skew exceeds the time between the writes.',
  card: {
    minutes: 8,
    needs: ['last-write-wins-ties'],
    terms: ['clock skew', 'last write wins', 'Lamport clock', 'hybrid logical clock', 'lost write'],
  },
  protocol: 'register',
  knobs: { syncEveryMs: 1000 },
  nodes: [
    { id: 'S1', name: 'S1', at: [0.5, 0.18], upright: [0.74, 0.14] },
    { id: 'S2', name: 'S2', at: [0.84, 0.68], upright: [0.62, 0.72] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.16, 0.5], upright: [0.12, 0.3] }],
  network: { delayMs: [100, 100], clientDelayMs: [40, 40] },
  seed: 2,
  endMs: 4500,
  pace: 250,
  workload: [
    { atMs: 300, client: 'c1', op: 'write', key: 'x', value: 'old', to: 'S1' },
    { atMs: 2300, client: 'c1', op: 'write', key: 'x', value: 'new', to: 'S2' },
  ],
  script: [fastClock],
  stops: [
    {
      when: 2322,
      say: 'S1’s clock is 5 s fast, an error called clock skew. Two seconds ago, Ana wrote “old” through S1, and both servers stored it. Now she writes “new” through S2, which will acknowledge the write.',
      ask: 'What do the servers store after they have synchronized?',
      options: [
        { say: '“new” on both servers' },
        { say: '“old” on both servers', right: true },
        { say: '“old” on S1 and “new” on S2' },
        { say: 'Both values, as two versions' },
      ],
      because:
        'The servers compare timestamps, not real time. S1 gave “old” the timestamp 5.34 s, and S2 gives “new” 2.34 s, so the earlier write wins.',
    },
    {
      when: { note: 'saysOkAndDrops' },
      say: 'S2 acknowledged “new” and discarded it, because its timestamp (2.34 s) is lower than the timestamp of “old” (5.34 s). The write is lost, and no error is reported.',
    },
  ],
  beats: [
    { atMs: 51, say: 'S1’s clock is five seconds fast.' },
    { atMs: 440, say: 'Ana writes “old” through S1, and both servers store it.' },
    { atMs: 2300, say: 'Two seconds later, she writes “new” through S2.' },
    { atMs: 2340, say: '“Old” has the higher timestamp, so S2 discards “new”.' },
    { atMs: 2380, say: 'Ana gets an OK, but no server has stored “new”.', isBroken: true },
  ],
  lesson: {
    textbook: 'Last write wins under clock skew',
    principle:
      'Under last write wins, the write with the highest timestamp wins. If clocks are skewed, that may not be the last write in real time.',
    goal: 'Set the clocks so that the second write loses narrowly: the winning timestamp must be at most 100 ms higher.',
    reached: {
      expect: [
        { measure: 'ackedLost', min: 1, max: 1, missed: 'Lost writes: {came}. Exactly one write must be lost.' },
        {
          measure: 'lostByMs',
          min: 0,
          max: 100,
          missed: 'The timestamp of the surviving write must be at most 100 ms later than that of the lost write.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['skew', 'drift'],
      may: { change: ['skew'] },
    },
    hint: 'The second write arrives 2 s after the first. You can use a fixed skew, or a clock that starts out correct and drifts.',
    solution: [{ atMs: 50.5, do: 'skew', node: 'S1', offsetMs: 2050 }],
    notes:
      'The second write is lost if the clock skew exceeds the time between the arrivals of the two writes, and it survives if the skew is smaller. If they are equal, the tie-breaking rule applies. With variable delays, the threshold is not exact: with delays of 5 to 15 ms, about one write in eight is lost even when the skew is 5 ms less than the time between the writes. Lamport clocks alone do not solve the problem (see “Lamport clocks during a partition”). The server that handles the second write must first learn the first write’s timestamp. To ensure that, either the client sends the timestamp with its request or the server queries the other servers first.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'replicas-converge', holds: true },
    { measure: 'ackedLost', min: 1, max: 1 },
    { measure: 'lostByMs', min: 3000, max: 3000 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Lamport clocks: query the other server first',
      patch: {
        knobs: { order: 'lamport', after: 'servers' },
        stops: [
          {
            when: { note: 'asksFirst', nth: 2 },
            say: 'The servers now use counters (Lamport clocks) instead of physical clocks, and “old” has timestamp #1. Before S2 assigns a timestamp, it asks S1 for its highest one.',
          },
          {
            when: { note: 'replaces', nth: 1 },
            say: 'S1 reports that its latest timestamp is #1, so the value “new” gets #2 and overwrites “old”, regardless of clock skew. Ana waited for an extra round trip. If S1 had been unreachable, she would still be waiting.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'replicas-converge', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'laterWriteLosesShare', max: 0 },
      ],
      price: { measure: 'ackLatencyMs', says: 'Ana’s write takes 280 ms instead of 80 ms.' },
    },
    {
      id: 'carried',
      title: 'Lamport clocks: the client carries the timestamp',
      patch: {
        knobs: { order: 'lamport', after: 'client' },
        stops: [
          {
            when: { note: 'replaces', nth: 1 },
            say: 'S1’s acknowledgement included the timestamp of “old”, #1. Ana sends that timestamp with her next write, so S2 assigns #2 to “new” without contacting S1.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'rememberedByClients' },
    },
    {
      id: 'unread',
      title: 'Lamport clocks during a partition',
      patch: {
        knobs: { order: 'lamport' },
        endMs: 5500,
        workload: [
          {
            atMs: 100,
            every: 100,
            untilMs: 1050,
            client: 'c1',
            op: 'write',
            key: 'x',
            to: 'S1',
          },
          { atMs: 1300, client: 'c1', op: 'write', key: 'x', value: 'old', to: 'S1' },
          { atMs: 2300, client: 'c1', op: 'write', key: 'x', value: 'new', to: 'S2' },
        ],
        script: [
          { atMs: 60.5, do: 'cut', from: 'S1', to: 'S2' },
          { atMs: 2700.5, do: 'heal' },
        ],
        stops: [
          {
            when: 2322,
            say: 'The servers use Lamport clocks instead of physical clocks. S1’s counter has reached 11. S2 is partitioned from S1 and has received none of S1’s writes. Ana’s write of “new” is about to reach S2.',
            ask: 'Which timestamp will S2 assign to “new”?',
            options: [
              { say: '12, because it follows S1’s last write' },
              { say: '1: it is S2’s first write', right: true },
              { say: 'None: S2 waits for S1' },
            ],
            because:
              'A Lamport clock catches up with other clocks only through the timestamps in incoming messages, and S2 has received none. Ana knows about her earlier writes, but her request does not carry their timestamp.',
          },
          {
            when: { note: 'replaces', nth: 11 },
            say: 'The partition heals, and S2 receives the write with timestamp 11, which overwrites “new” (timestamp 1). A logical clock captures only dependencies that arise from messages.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
      ],
    },
    {
      id: 'bound',
      title: 'Reject timestamps more than 1 s ahead',
      patch: {
        knobs: { maxAheadMs: 1000 },
        stops: [
          {
            when: { note: 'objects' },
            say: 'Before S1 accepts the write, it sends the timestamp to S2. By S2’s clock, 5.34 s is too far in the future, so S1 must reject the write.',
          },
          {
            when: { note: 'clientTurnedAway' },
            say: 'Ana’s write of “old” fails. The skew is now visible immediately, but an otherwise healthy server cannot accept writes. A clock that is only 900 ms fast could still cause writes to be lost silently.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'failed', min: 1, max: 1 },
      ],
      price: { measure: 'failed' },
    },
    {
      id: 'hybrid',
      title: 'Hybrid logical clocks',
      patch: {
        knobs: { order: 'hybrid' },
        stops: [
          {
            when: { note: 'replaces', nth: 1 },
            say: 'S2 had already received “old” with timestamp 5.34 s. A hybrid logical clock never issues a timestamp below one that it has seen, so “new” gets the next higher timestamp and wins.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: {
        words:
          'The skew spreads: S2’s timestamps now run ahead of its own clock too. Like a Lamport clock, a hybrid clock reflects only the messages that have arrived.',
      },
    },
    {
      id: 'client-clock',
      title: 'Timestamps from the client’s clock',
      patch: {
        knobs: { order: 'client clock' },
        stops: [
          {
            when: { note: 'replaces', nth: 1 },
            say: 'Ana timestamps her own writes: 0.30 s and 2.30 s. A single clock orders all her writes, even if it is skewed. But Ben’s writes would get their timestamps from a different clock.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'rememberedByClients' },
    },
  ],
}
