import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('charts', {
  answered: 'Responses',
  latency: 'Latency',
  available: 'Availability',
  leaderless: 'No leader',
  messages: 'Messages',

  answeredRow: 'Successful requests per second',
  answeredSoFar: '{ok} succeeded, {failed} failed, {unknown} timed out, {open} pending',
  latencyRow: 'Latency of the last response',
  availableRow: 'Availability (share of requests that succeeded)',
  leaderlessRow: 'Time without a leader',
  messagesRow: 'Messages delivered per second',
})
