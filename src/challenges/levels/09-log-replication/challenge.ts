import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'logbook',
  title: 'Raft: log replication',
  minutes: 45,
  summary: 'Copy the leader’s log to its followers.',
  extendsPrevious: false,
  intro:
    'The leader, S1, appends Ana’s and Ben’s requests to its log, and two followers replicate that log. If the leader loses its disk, every acknowledged write must still be in a follower’s log.',
  task: [
    'A `read` must return the latest `write` to its key (linearizability).',
    'A write that has been acknowledged or read must also be in a follower’s log. Each request must be stored unchanged, with its `id`, in the array named by `track`, where the checks look for it.',
    "Tracking the number of committed entries is optional. If you call `track('log', 'commitIndex')`, `commitIndex` must be the number of committed entries, and those entries must never change.",
    'The leader must keep replying to requests while it can reach at least one follower. Once all servers are running and connected, every log must catch up within 3 seconds.',
    'The program must tolerate crashes, partitions, and lost, delayed or duplicated messages.',
    "`request.value` can be any number, string or boolean, or `null`. That includes `0`, `''` and `false`, and a value can occur more than once.",
  ],
  hints: [
    'Reply to a request, even a read, only when a majority of the servers has stored its entry. For that, each follower must report the length of its log to the leader.',
    'Periodically send each follower the entries that it has not acknowledged, along with the index of the first one.',
    'A follower stores each entry at its index, so a duplicated or delayed message has no harmful effect. The leader records the greatest log length that each follower has acknowledged.',
  ],

  servers: 3,
  clients: 3,
  links: { delayMs: [5, 25], lossPct: 5, duplicatePct: 5 },
  knobs: { clientTimeoutMs: 600 },
  requests: 'write',
  faults: ['crash', 'partition', 'slowLink'],
  testCases: ['busy', 'edgeValues', 'mateAway', 'captainTrips', 'overtaken', 'blackout', 'longHistory'],
  finalCase: 'overboard',

  guarantees: [
    'acked-writes-survive',
    'seen-writes-survive',
    'linearizable',
    'sure-entries-agree',
    'copies-catch-up',
    'enough-answered',
  ],
  quorum: 'primary',
  gracePeriodMs: 3000,
}
