import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('logs', {
  clock: 'Timestamp',
  request: 'Request',
  cause: 'Causal order',
  byClock: 'Each line has a timestamp from the clock of the server that wrote it.',
  byRequest: 'Log lines are grouped by request.',
  byCause: 'Causes are listed above their effects.',
  before: 'before',
  after: 'after',
  concurrent: 'concurrent',
})
