import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('failure', {
  // Headlines that say what went wrong.
  programError: 'A server crashed because of a runtime error in your program.',
  missingHandler: 'Your program has no handler for a client’s request.',
  wrongEcho: 'Your program’s response to {client} does not match what {client} sent.',
  duplicateId: 'Your program issued the same ID twice.',
  broadcastMissed: 'Your program did not deliver {value} to {client}.',
  broadcastInvented: 'Your program returned a value to {client} that no client had sent.',
  miscounted: 'Your program returned the wrong count to {client}.',
  lost: 'Your program lost {client}’s {op} of {value}.',
  lostSeen: 'Your program lost a write whose value {client} had already read.',
  duplicateEffect: 'Your program applied {client}’s {op} of {value} twice.',
  notLinearizable: 'Your program gave {client} a response that is not linearizable.',
  twoLeaders: 'Your program elected two leaders in the same term.',
  selfElected: 'An isolated server made itself leader.',
  leaderless: 'Your servers did not elect a single stable leader.',
  conflictingCommits: 'Your servers committed two different writes at the same log position.',
  logsDiverge: 'Your servers’ logs do not converge.',
  notQuiescent: 'Your servers never stop sending messages.',
  unanswered: 'Your program did not complete {client}’s request.',
  answeredElsewhere: 'Your program answered {client}’s request from the wrong server.',
  broken: 'Your program violated “{guarantee}”.',

  // The steps of the counterexample.
  size: 'Shortest counterexample found: {faults}, {requests}',
  unshrunkSize: 'Counterexample, which may have unnecessary steps: {faults}, {requests}',
  request: '{client} sends {server} a request: {request}',
  refused: '{client}’s request is rejected',
  givesUp: '{client} gets no response and gives up',

  late: '{server} receives {sender}’s {message} late. It was sent at {time}.',
  reordered: '{server} receives {sender}’s {message} out of order. It was sent at {time}.',
  duplicate: '{server} receives a duplicate of {sender}’s {message}, sent at {time}.',
  replayed: '{server} receives a delayed duplicate of {sender}’s {message}, sent at {time}.',
  acknowledgesEarly: {
    one: '{server} acknowledges {write}, although only {servers} has stored it.',
    other: '{server} acknowledges {write}, although only {servers} have stored it.',
  },
  returnsEarly: {
    one: '{server} returns the value of {write}, although only {servers} has stored it.',
    other: '{server} returns the value of {write}, although only {servers} have stored it.',
  },
})
