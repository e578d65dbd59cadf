import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('failure', {
  // Headlines that say what went wrong.
  programError: 'A server died of a mistake in your program.',
  missingHandler: 'Your program does not serve what people ask for.',
  wrongEcho: 'Your program told {client} something other than {client} had said.',
  duplicateId: 'Your program gave out the same ticket twice.',
  broadcastMissed: 'Your program did not tell {client} of {value}.',
  broadcastInvented: 'Your program told {client} news that nobody had brought.',
  miscounted: 'Your program told {client} a wrong count.',
  lost: 'Your program lost {client}’s {op} of {value}.',
  lostSeen: 'Your program lost a write that {client} had read.',
  duplicateEffect: 'Your program did {client}’s {op} of {value} twice.',
  notLinearizable: 'Your program gave {client} an answer that does not fit what had happened.',
  twoLeaders: 'Your program chose two leaders for one term.',
  selfElected: 'A server made itself leader, all alone.',
  leaderless: 'Your servers do not settle on one leader.',
  conflictingCommits: 'Your servers were sure of two different writes in one place of the log.',
  logsDiverge: 'Your servers’ logs stay different.',
  notQuiescent: 'Your servers go on talking.',
  unanswered: 'Your program did not do what {client} asked for.',
  broken: 'Your program broke “{promise}”.',

  undecided: 'Undecided in run {run}: {titles}. {why}',

  // The steps of the counterexample.
  size: 'Shortest story: {faults}, {requests}',
  noFault: 'no fault',
  faults: { one: 'one fault', other: '{count} faults' },
  withRandomLoss: '{faults} besides what the network loses or copies by chance',
  noRequest: 'no request',
  requests: { one: 'one request', other: '{count} requests' },
  request: '{client} asks {server}: {request}',
  acknowledged: '{client} hears OK',
  response: '{client} is told {value}',
  refused: '{client} is refused',
  givesUp: '{client} has no answer, and gives up',
  leads: '{server} leads',
  leadsTerm: '{server} leads term {term}',
  reordered: '{server} gets {sender}’s “{type}” out of order',
})
