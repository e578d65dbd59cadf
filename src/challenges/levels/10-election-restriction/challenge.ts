import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'who-leads',
  title: 'Raft: election restriction',
  minutes: 120,
  summary: 'Keep committed entries when the leader changes.',
  extendsPrevious: true,
  intro:
    'Five servers elect a leader and replicate its log. When a partition isolates the leader, the others elect a new one. The new leader must not be missing any committed entries. Combine your leader election (challenge 8) with your log replication (challenge 9).',
  task: [
    'A `read` must return the latest `write` to its key (linearizability), even after a leader change.',
    'Each term must have at most one leader. The first `commitIndex` entries of a log must never change and must match on all servers. Servers must keep the whole log.',
    "The checks read your program’s state. A leader must have `state.role = 'leader'` and a number in `term`, and both fields must exist from the start. `track('log', 'commitIndex')` must name the array of entries and the number of committed entries. Each write must be in that array with its request’s `id`, as in `{ ...request, term }` or `{ term, command: request }`.",
    'If a majority of the servers can communicate, they must resume replying to requests within 3 seconds. Once all servers are connected, every log must catch up within 3 seconds.',
    'The program must tolerate partitions, pauses, delayed or duplicated messages, and timers that fire early. Servers do not crash in this challenge.',
    "`request.value` can be any number, string or boolean, or `null`. That includes `0`, `''` and `false`, and a value can occur more than once.",
  ],
  hints: [
    'Get the election from challenge 8 working first. Then make the elected leader do what `n1` did in challenge 9: append each request to its log, including reads, and reply once a majority has stored it. The other servers call `refuse(request, leader)`.',
    'Store the leader’s term in each entry, and include it in every message. A follower accepts entries only if its log matches the leader’s up to that point, and a new leader must find that point for each follower (Raft, §5.3).',
    'A candidate that is missing committed entries must not win a majority. Include the term of the candidate’s last entry and the length of its log in the vote request, and reject a candidate whose log is less up to date. The log whose last entry has the higher term is more up to date. If the terms are equal, the longer log is more up to date (Raft, §5.4.1).',
    'An old message may arrive after a newer one. Truncate a follower’s log only from the first entry whose term conflicts with the leader’s (§5.3).',
    'An entry from an earlier term can be stored on a majority and still be overwritten by another leader. Commit by counting replicas only for entries of the current term. That also commits all earlier entries (§5.4.2, Figure 8).',
  ],

  servers: 5,
  clients: 4,
  links: { delayMs: [4, 12], duplicatePct: 2 },
  knobs: { clientTimeoutMs: 700 },
  requests: 'write',
  faults: ['partition', 'pause', 'slowLink'],
  testCases: [
    'busy',
    'edgeValues',
    'rivals',
    'together',
    'lateRequest',
    'lateVotes',
    'deposed',
    'staleTail',
    'secondTerm',
    'lateConfirmation',
    'laggard',
    'overtaken',
    'figure8',
    'longHistory',
  ],
  finalCase: 'allAgree',

  guarantees: ['linearizable', 'one-leader-per-term', 'sure-entries-agree', 'copies-catch-up', 'enough-answered'],
  quorum: 'majority',
  gracePeriodMs: 3000,
}
