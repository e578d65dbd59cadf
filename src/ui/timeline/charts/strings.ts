import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('charts', {
  charts: 'Charts: answers, latency, availability, leaders and messages over time',
  atPlayhead: 'At the playhead',

  answered: 'Answered',
  latency: 'Latency',
  available: 'Available',
  leaderless: 'Leaderless',
  messages: 'Messages',

  keyOk: 'answered',
  keyFailed: 'failed',
  keyUnknown: 'no answer in time',
  keyWaiting: 'waiting',
  keyDelivered: 'delivered',
  keyUndelivered: 'did not arrive',

  none: '–',
  perSecond: '{number} /s',
  percent: '{number} %',
  thousands: '{number}k',
  soFar: 'so far',
  undeliveredCount: '✕ {number}',

  responseList: 'Latency of each answer',
  response: '{client}: {call}, answered at {time}, after {latency}',

  table: 'Charts as a table',
  chart: 'Chart',
  playheadColumn: 'At {time}',
  totalColumn: 'All that was shown, up to {time}',
  answeredRow: 'Calls answered ok, per second',
  answeredSoFar: 'ok {ok}, failed {failed}, no answer in time {unknown}, still open {open}',
  latencyRow: 'Latency of the last answer',
  latencySoFar: 'median {median}, longest {longest}',
  noResponses: 'no answers so far',
  availableRow: 'Availability: share of the calls answered ok',
  leaderlessRow: 'Time without a leader',
  leaderlessInterval: '{from} to {to}',
  leaderlessTotal: '{total}: {stretches}',
  leaderlessSince: 'since {from}',
  neverLeaderless: 'there was a leader all the time',
  messagesRow: 'Messages delivered, per second',
  labeledCount: '{what} {number}',
})
