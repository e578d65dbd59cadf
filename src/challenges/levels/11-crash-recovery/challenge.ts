import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'power',
  title: 'Raft: crash recovery',
  minutes: 45,
  summary: 'Keep committed entries when servers crash and restart.',
  extendsPrevious: true,
  intro:
    'Individual servers now crash at the worst possible moments, and a power outage takes down the whole cluster. After the servers restart, every acknowledged write must still be there.',
  task: [
    'The program must meet all the requirements of “Raft: election restriction”, including those for `role`, `term` and `track`.',
    'The program must also tolerate crashes of any number of servers, including all of them at once. Only the data on `disk` survives a restart.',
  ],
  hints: [
    'Which parts of a server’s state do other servers rely on? Those must be on `disk`. Anything that can be rebuilt after a restart can stay in `state`.',
    'Three things must be on `disk`: the log, the current term and the vote cast in that term (Raft, Figure 2).',
  ],

  servers: 5,
  clients: 4,
  links: { delayMs: [4, 12], duplicatePct: 2 },
  knobs: { clientTimeoutMs: 700 },
  requests: 'write',
  faults: ['crash', 'partition', 'pause', 'slowLink'],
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
    'blackout',
    'longHistory',
  ],
  finalCase: 'allAgree',
  newTestCases: ['rivals', 'overtaken', 'blackout', 'longHistory'],

  guarantees: ['linearizable', 'one-leader-per-term', 'sure-entries-agree', 'copies-catch-up', 'enough-answered'],
  quorum: 'majority',
  gracePeriodMs: 3000,
}
