import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('logs', {
  logs: 'Logs of the servers',
  close: 'Back to the stage',
  sortBy: 'Sort by',
  clock: 'Clock',
  request: 'Request',
  cause: 'Cause',
  byClock: 'Each line shows what its writer’s clock said.',
  byRequest: 'What was done for one request stands together.',
  byCause: 'What led to a line stands above it.',
  selectionHint: 'Each line says how it stands to the one that you have chosen.',
  empty: 'Nobody has written anything yet.',
  before: 'earlier',
  after: 'later',
  concurrent: 'nobody can tell',
})
