import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'two-of-three',
  title: 'Quorum register',
  minutes: 45,
  summary: 'Keep reads and writes linearizable while one server is unreachable.',
  extendsPrevious: false,
  intro:
    'Three servers store the price of tea, and one of them is often unreachable. Once Ana has read the new price, Ben must not read the old one from any server.',
  task: [
    'Reads and writes must be linearizable. A `read` must return the latest `write` to its key, and never an older value than an earlier read returned. If the key has never been written, it must return no value.',
    'Any two servers that can communicate must keep replying to requests. An isolated server does not have to reply.',
    'The program must tolerate crashes, partitions, delayed messages and clock skew.',
    "`request.value` can be any number, string or boolean, or `null`. That includes `0`, `''` and `false`, and a value can occur more than once.",
  ],
  hints: [
    'Any two majorities have a server in common. So before replying, read from two servers and then write to two servers. The server that handles the request counts as one of them, and `majority` is the number needed.',
    'A handler cannot wait for a response. Store the request in `state` under its `id`, include the `id` in your messages, and call `reply` in the handler that receives the response.',
    'Give each price a version number that is one more than the highest version reported by a majority, and break ties with `me`. A server stores a price only if its version is newer than the one it has.',
    'A read may find a price that only one server has. Before replying, it must write that price back to a majority, just as a write does (Attiya, Bar-Noy and Dolev 1995).',
  ],

  servers: 3,
  clients: 3,
  links: { delayMs: [5, 25] },
  knobs: { clientTimeoutMs: 400 },
  requests: 'write',
  faults: ['crash', 'partition', 'slowLink'],
  testCases: [
    'busy',
    'edgeValues',
    'missedWrites',
    'halfWritten',
    'lateCopy',
    'twoWriters',
    'twoAtOneServer',
    'lateAnswers',
    'answersAfterCrash',
    'twoHalves',
    'slowReaders',
    'writeDuringRead',
    'othersRemember',
    'blackout',
    'longHistory',
  ],
  finalCase: 'everybodyAsked',

  guarantees: ['linearizable', 'enough-answered'],
  quorum: 'majority',
  gracePeriodMs: 0,
}
