import type { Scenario } from '#kit'

const messageLoss: Scenario['script'][number] = {
  atMs: 1005,
  do: 'drop',
  from: 'n1',
  to: 'n5',
  type: 'gossip',
  nth: 1,
}

export const scenario: Scenario = {
  v: 1,
  id: 'G1',
  title: 'Gossip and anti-entropy',
  question: 'Seven servers replicate data without a leader, and one of them misses an update. Which server notices?',
  sources: [
    {
      title: 'Epidemic Algorithms for Replicated Database Maintenance, PODC 1987',
      author: 'Alan Demers and others',
      year: 1987,
      url: 'https://doi.org/10.1145/41840.41841',
    },
  ],
  model:
    'Each server sends a message to all others ten times a second, even if it has no updates. Forwarding every update to all other servers is called flooding. Gossip scales to hundreds of servers: each server contacts only a few random peers at a time, so an update takes more rounds to spread.',
  card: {
    minutes: 6,
    needs: ['message-loss-and-sequence-numbers'],
    terms: ['replica', 'flooding', 'gossip', 'convergence'],
  },
  protocol: 'crdt',
  knobs: { gossipMs: 100, fanout: 6 },
  rulesOff: ['repeat-until-confirmed'],
  nodes: 7,
  clients: [{ id: 'c1', name: 'Ana' }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 3000,
  pace: 60,
  workload: [{ atMs: 1005, client: 'c1', op: 'add', key: 'news', value: 'rain', to: 'n1' }],
  script: [messageLoss],
  stops: [
    {
      when: 1079,
      say: 'Ana adds the update “rain” at S1. S1 sends it once to each of the other six servers and does not check for acknowledgements. The message to S5 is lost.',
      ask: 'Which server will notice that S5 missed the update?',
      options: [
        { say: 'S5, because it is missing data' },
        { say: 'S1, because it sent the message' },
        { say: 'None of them', right: true },
      ],
      because:
        'S5 has not heard about the update, and S1 does not check whether it was delivered. This is best-effort broadcast. Replicas normally forward and resend updates, but that safety rule is turned off in this run.',
    },
    {
      when: 2500,
      say: 'More than a second later, only six servers have the update. A client that reads from S5 does not see it.',
    },
  ],
  beats: [
    { atMs: 1009, say: 'Ana adds the update “rain” at S1. There is no leader.' },
    { atMs: 1071, say: 'S1 sends the update once to every other server.' },
    { atMs: 1079, say: 'The message to S5 is lost.' },
    { atMs: 1081, say: 'Five servers receive the update. S5 does not know that it missed one.' },
    { atMs: 2000, say: 'No server resends the update, so S5 will never receive it.' },
  ],
  lesson: {
    textbook: 'Flooding (eager reliable broadcast)',
    principle:
      'An update reaches every replica despite lost messages if each replica forwards it and resends it until it is acknowledged. No leader is needed.',
    goal: 'Add one more fault so that Ana’s update is permanently lost, even though it was acknowledged.',
    reached: {
      expect: [
        {
          measure: 'ackedLost',
          min: 1,
          missed: 'The update must be acknowledged, and then no server may have it in memory or on disk.',
        },
      ],
      faultsMax: 1,
      may: { break: ['acked-writes-survive'] },
    },
    hint: 'For a few milliseconds, only one server has the update. Crashing that server is not enough, because a crash does not erase its disk. Use “Wipe disk” right after the acknowledgement.',
    because:
      'A server acknowledges an update before gossip has spread it. If every copy is destroyed, anti-entropy has nothing to restore it from.',
    solution: [messageLoss, { atMs: 1050, do: 'wipe', node: 'n1' }],
    notes:
      'Ask whether anyone has ever heard important news a week late, and only by chance. With the fix, every server that receives the update forwards it and resends it until it is acknowledged. Flooding may look cheap because the work is spread over all servers, but it takes 37 messages instead of 6. In return, delivery is reliable and does not depend on any single server.',
  },
  expect: [
    { check: 'replicas-converge', holds: false },
    { measure: 'gossipEntries', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Flooding: forward each update until it is acknowledged',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 1138,
            say: 'The same message is lost, but S3 also received the update and forwards it to the other servers. This is called flooding. S5 gets the update about 60 ms later than the others.',
          },
        ],
      },
      expect: [{ check: 'replicas-converge', holds: true }],
      price: { measure: 'gossipEntries', says: 'The servers receive 36 copies of the update instead of 5.' },
    },
  ],
}
