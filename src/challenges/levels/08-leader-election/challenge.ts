import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'captain',
  title: 'Raft: leader election',
  minutes: 45,
  summary: 'Elect at most one leader per term.',
  extendsPrevious: false,
  intro:
    'Three servers need a leader to make decisions. Raft divides time into numbered terms, and two leaders in the same term could make conflicting decisions.',
  task: [
    "A leader must have `state.role = 'leader'` and a number in `disk.term` or `state.term`. Both the role and the term must be initialized at the top of the program.",
    'Each term must have at most one leader, and an isolated server must not become leader of a new term.',
    'If a majority of the servers can communicate, they must elect a leader within 3 seconds. It must remain their only leader for at least 1 second.',
    'The program must tolerate crashes, pauses, partitions, delayed or duplicated messages, and timers that fire early.',
  ],
  hints: [
    "A follower that gets no heartbeat starts a new term as a `'candidate'`, votes for itself and requests votes from its peers. It becomes leader once it has at least `majority` votes.",
    'Each server votes at most once per term. Include the term in every message. A server that receives a higher term becomes a follower and clears its vote. It ignores messages with a lower term.',
    'What if a server votes, crashes and then gets another vote request for the same term? The term and the vote must be stored on `disk` (Raft, §5.2).',
  ],

  servers: 3,
  clients: 0,
  links: { delayMs: [5, 15], duplicatePct: 5 },
  knobs: { clientTimeoutMs: 400 },
  requests: 'nothing',
  faults: ['crash', 'partition', 'pause', 'slowLink'],
  testCases: ['busy', 'rivals', 'together', 'oldLeader', 'lateVotes'],
  finalCase: 'lastCaptain',

  guarantees: ['one-leader-per-term', 'nobody-leads-alone', 'somebody-leads'],
  quorum: 'majority',
  gracePeriodMs: 3000,
}
