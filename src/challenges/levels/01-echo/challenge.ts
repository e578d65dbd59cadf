import type { ChallengeDefinition } from '../challenge.ts'

export const challenge: ChallengeDefinition = {
  id: 'echo',
  title: 'Echo',
  minutes: 5,
  summary: 'Reply to each request with the value that it contains.',
  extendsPrevious: false,
  intro:
    'Ana and Ben test their connection to a server. The server runs your program, and each client expects to get back exactly what it sent.',
  task: [
    'The server must reply to every `echo` request with the value that the client sent. The `request` is an object, and that value is in its field `value`.',
    "`request.value` can be any number, string or boolean, or `null`. That includes `0`, `''` and `false`, and a value can occur more than once.",
  ],
  hints: [
    "The handler in `serve('echo', (request) => …)` runs for each request, and `reply(request, …)` sends the response. The second argument of `reply` is the value that the client receives.",
    'A request is an object, and `request.value` is the value that the client sent.',
    "The program always replies with the same text, `'hello'`. Reply with the value from the request instead.",
  ],

  servers: 1,
  clients: 2,
  links: {},
  knobs: { clientTimeoutMs: 400 },
  requests: 'echo',
  faults: [],
  testCases: ['busy', 'edgeValues', 'atOnce'],
  finalCase: 'everybodyAsked',

  guarantees: ['answers-say-what-was-asked', 'enough-answered'],
  quorum: 'all',
  gracePeriodMs: 0,
}
