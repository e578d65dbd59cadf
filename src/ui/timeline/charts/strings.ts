import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('charts', {
  charts: 'Charts of responses, latency, availability, leaders and messages over time',
  atPlayhead: 'Values at the current time',

  answered: 'Responses',
  latency: 'Latency',
  available: 'Availability',
  leaderless: 'No leader',
  messages: 'Messages',

  keyOk: 'succeeded',
  keyFailed: 'failed',
  keyUnknown: 'timed out',
  keyWaiting: 'waiting',
  keyDelivered: 'delivered',
  keyUndelivered: 'not delivered',

  none: '–',
  perSecond: '{number} /s',
  percent: '{number}%',
  thousands: '{number}k',
  soFar: 'so far',
  undeliveredCount: '✕ {number}',

  responseList: 'Latency of each response',
  response: '{client}: {call}, completed at {time} after {latency}',

  table: 'Charts as a table',
  chart: 'Chart',
  playheadColumn: 'At {time}',
  totalColumn: 'Total up to {time}',
  answeredRow: 'Successful requests per second',
  answeredSoFar: '{ok} succeeded, {failed} failed, {unknown} timed out, {open} pending',
  latencyRow: 'Latency of the last response',
  latencySoFar: 'median {median}, maximum {longest}',
  noResponses: 'no responses so far',
  availableRow: 'Availability (share of requests that succeeded)',
  leaderlessRow: 'Time without a leader',
  leaderlessInterval: '{from} to {to}',
  leaderlessTotal: '{total}: {intervals}',
  leaderlessSince: 'since {from}',
  neverLeaderless: 'there was always a leader',
  messagesRow: 'Messages delivered per second',
  labeledCount: '{what} {number}',
})
