import { writeDurabilityLabels } from '../../../lib/write-status.ts'
import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('evidence', {
  // Client responses.
  clientResponses: 'What the clients were told',
  responsesOfClient: 'What {client} was told',
  clientAndCount: '{client} · {what}',
  writes: { one: '{count} write', other: '{count} writes' },
  reads: { one: '{count} read', other: '{count} reads' },
  transactions: { one: '{count} transaction', other: '{count} transactions' },
  requests: { one: '{count} request', other: '{count} requests' },
  fromTo: '{first}–{last}',
  abbreviatedRange: '{count} of {first} … {last}',
  showFewer: 'Show fewer',
  showAll: 'Show all {count}',
  showLoss: `Show how {write} was ${writeDurabilityLabels.lost} at {time}`,
  lostAt: `${writeDurabilityLabels.lost} at {time}`,
  groupRequests: 'Each of them',

  // Replica contents.
  replicaContents: 'Who has what',
  lacksWrite: '{node} has nothing of {what}',
  hasWrite: '{node} has {what}',
  hasAtRiskWrite: `{node} has {what}, which was answered OK and is ${writeDurabilityLabels.atRisk}`,
  hasWriteOnDisk: '{node} has {what} on its disk',
  setAside: '{node} has set {what} aside',
  down: 'down',
  entries: 'Entry by entry',

  // Failure combinations.
  allCombinations: 'All {count} ways to lose {dead} of {of}',
  fatalCombinations: {
    one: 'The red one takes every copy of a part of the data. Choose any to play it.',
    other: '{count} of them, in red, take every copy of a part of the data. Choose any to play it.',
  },
  fatalCombination: '{servers}: every copy of a part',
  harmlessCombination: '{servers}: not every copy of any part',

  // Guarantees.
  guarantees: 'Promises',
  atStake: { one: 'One promise is at stake', other: '{count} promises are at stake' },
  startHint: 'Press Play. Or break it yourself: hold a server, throw a message, or draw a line between servers.',
  violatedAt: 'broken at {time}',
  soFar: 'so far',
  holds: 'holds',
  vacuous: 'not put to the test',
  undecided: 'not decided yet',
  neverDecided: 'cannot be decided',
  moreGuarantees: { one: 'One more promise', other: '{count} more promises' },
  evidence: 'What shows it',

  // Collapsible sections.
  inFlight: 'Messages on their way',
  noneInFlight: 'Nothing is on its way at this moment.',
  drop: 'Drop',
  dropMessage: 'Drop {message}',
  moreFor: 'More for {message}',
  dueIn: 'due in {ms} ms',
  blocked: 'cannot get through',
  held: 'held',
  andMore: 'And {count} more.',
  metrics: 'Measured up to now',
  openBatch: 'Run it 1,000 times …',
  fixCost: 'The price of the fix',
  fixNotTried: 'try it, and both runs are measured.',
  recentEvents: 'The story so far',
  nothingYet: 'Nothing has happened yet.',

  // Effects of user edits.
  differences: 'What differs now',
  what: 'What',
  thisRun: 'This run',
  withoutEdit: 'Without it',
  authoredRun: 'As told',
  notViolated: 'not broken',
  never: 'never',
  leaderless: 'Nobody leads for',
  perEditEffects: 'What each act changed by itself',

  // Summary at the end of an authored run.
  whatHappened: 'What happened',
  guessRight: 'Your guess was right',
  guessWrong: 'You guessed “{said}”. It is “{right}”.',

  longestOrder: 'The longest order, and why {call} fits nowhere in it',
})
