import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'orders',
  title: 'Raft: exactly-once semantics',
  minutes: 40,
  summary: 'Apply each request once, even if the client retries it.',
  extendsPrevious: true,
  intro:
    'Ana orders tea, gets no response and sends her order again. The shop replicates its list of orders on every server, and her order must appear in it only once.',
  task: [
    'Clients now send `append` instead of `write`. An `append` must add `request.value` to the end of the list stored under `request.key`. A `read` must return that whole list.',
    'A retried request has the same `id` as the original. It must be applied only once, but it must still get a response. Requests with different IDs must be treated as separate orders, even if their values are equal.',
    'The program must meet all the requirements of “Raft: crash recovery”, including those for `role`, `term` and `track`.',
    "`request.value` can be any number, string or boolean, or `null`. That includes `0`, `''` and `false`, and a value can occur more than once.",
  ],
  hints: [
    "Handle `'append'` instead of `'write'`. Make a read return the values of all earlier appends to its key.",
    'Where can the leader check whether a request is a duplicate? That data must survive a crash and be available to the next leader.',
    'Search the log for the request’s `id`. If it is among the first `commitIndex` entries, reply again. If it is later in the log, the reply will be sent when the entry is committed (Raft, §8).',
  ],

  servers: 5,
  clients: 4,
  links: { delayMs: [4, 12], duplicatePct: 2 },
  knobs: { clientTimeoutMs: 500, clientRetries: 1 },
  requests: 'append',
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
    'askedAgain',
    'lateOrder',
    'longHistory',
  ],
  finalCase: 'allAgree',
  newTestCases: ['askedAgain', 'lateOrder', 'longHistory'],

  guarantees: ['linearizable', 'one-leader-per-term', 'sure-entries-agree', 'copies-catch-up', 'enough-answered'],
  quorum: 'majority',
  gracePeriodMs: 3000,
}
