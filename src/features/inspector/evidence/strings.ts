import { writeDurabilityLabels } from '../../../lib/acknowledged-write-status.ts'
import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('evidence', {
  // Client responses.
  clientResponses: 'Responses to clients',
  responsesOfClient: 'Responses to {client}',
  clientAndCount: '{client} · {what}',
  writes: { one: '{count} write', other: '{count} writes' },
  reads: { one: '{count} read', other: '{count} reads' },
  transactions: { one: '{count} transaction', other: '{count} transactions' },
  requests: { one: '{count} request', other: '{count} requests' },
  fromTo: '{first}–{last}',
  abbreviatedRange: '{count} between {first} and {last}',
  showFewer: 'Show fewer',
  showAll: 'Show all {count}',
  showLoss: `Show how {write} was ${writeDurabilityLabels.lost} at {time}`,
  lostAt: `${writeDurabilityLabels.lost} at {time}`,
  groupRequests: 'Individual requests',

  // Replica contents.
  replicaContents: 'Replicas',
  lacksWrite: '{node} does not have {what}',
  hasWrite: '{node} has {what}',
  hasAtRiskWrite: `{node} has {what}, which was acknowledged but is ${writeDurabilityLabels.atRisk}`,
  hasWriteOnDisk: '{node} has {what} on disk',
  setAside: '{node} still stores {what} but does not use it',
  down: 'crashed',

  // Failure combinations.
  allCombinations: 'All {count} combinations of {dead} failed servers out of {of}',
  fatalCombinations: {
    one: 'If the combination of servers shown in red fails, a shard loses all its replicas. Select any combination to simulate it.',
    other:
      'Each of the {count} combinations shown in red is a set of servers whose failure destroys all replicas of a shard. Select any combination to simulate it.',
  },
  fatalCombination: '{servers}: a shard loses all its replicas',
  harmlessCombination: '{servers}: every shard still has a replica',

  // Guarantees.
  guarantees: 'Guarantees',
  atStake: { one: 'One guarantee is checked', other: '{count} guarantees are checked' },
  startHint:
    'Press Play, or inject a fault yourself: press and hold a server, swipe a message away, or draw a line between servers.',
  violatedAt: 'violated at {time}',
  soFar: 'so far',
  holds: 'holds',
  notGuaranteed: 'not guaranteed',
  heldSoFar: 'held so far',
  heldInThisRun: 'held in this run',
  vacuous: 'not tested',
  undecided: 'not decided yet',
  neverDecided: 'cannot be decided',
  moreGuarantees: { one: 'One more guarantee', other: '{count} more guarantees' },
  evidence: 'Evidence',

  // Collapsible sections.
  inFlight: 'Messages in flight',
  noneInFlight: 'No messages are in flight right now.',
  drop: 'Drop',
  dropMessage: 'Drop {message}',
  moreFor: 'More actions for {message}',
  dueIn: 'due in {ms} ms',
  blocked: 'blocked',
  held: 'held',
  andMore: 'And {count} more.',
  metrics: 'Metrics so far',
  openBatch: 'Run 1,000 times…',
  fixCost: 'Cost of the fix',
  fixNotTried: 'run the fixed version to compare the two runs.',
  recentEvents: 'Event log',
  nothingYet: 'No events yet.',

  // Effects of user edits.
  differences: 'Differences so far',
  what: 'Guarantee or metric',
  thisRun: 'This run',
  withoutEdit: 'Without that',
  authoredRun: 'Original',
  notViolated: 'not violated',
  never: 'none',
  leaderless: 'Time without a leader',
  perEditEffects: 'Effect of each change on its own',

  // Summary at the end of an authored run.
  whatHappened: 'What happened',
  guessRight: 'Your answer was correct',
  guessWrong: 'You answered “{answer}”. The correct answer is “{right}”.',

  longestOrder: 'The longest valid order, and why {call} does not fit anywhere in it',
})
