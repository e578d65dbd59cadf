import type { ChallengeDefinition } from '../challenge.ts'

const task = [
  'The response to a `generate` request must be an ID (a number or a string) that has never been returned before.',
  'IDs must be unique across all servers, even after a crash or during a partition.',
  'While all servers are running and connected, they must reply to every request.',
]

export const challenge: ChallengeDefinition = {
  id: 'cloakroom',
  version: 2,
  title: 'Unique IDs',
  minutes: 10,
  summary: 'Generate IDs on three servers without duplicates.',
  extendsPrevious: false,
  intro:
    'Three servers issue ticket numbers. Each runs its own copy of your program and has its own `disk`, and the servers cannot always reach each other. No two tickets may have the same ID.',
  task: [...task, 'Each server must be able to issue one billion IDs without a duplicate.'],
  hints: [
    'Each server counts 1, 2, 3 independently, so all three return the ID 1. You can fix this without sending messages. What does each server have that no other server has?',
    "`me` is the name of the server that is running the code: `'n1'` on S1, `'n2'` on S2. An ID can be a string.",
    'Build the ID from both the server’s name and its counter. Keep the counter on `disk`, or a server will start from 1 again after a crash.',
  ],

  servers: 3,
  clients: 2,
  links: { delayMs: [5, 20] },
  knobs: { clientTimeoutMs: 400 },
  requests: 'generate',
  faults: ['crash', 'partition'],
  testCases: ['busy', 'atOnce', 'blackout', 'longHistory'],
  finalCase: 'everybodyAsked',

  guarantees: ['answers-differ', 'enough-answered', 'id-ranges'],
  quorum: 'all',
  gracePeriodMs: 0,

  firstVersion: { task, guarantees: ['answers-differ', 'enough-answered'] },
}
