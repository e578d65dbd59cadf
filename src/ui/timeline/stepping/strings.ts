import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('time', {
  broken: 'a violation',
  leader: 'a new leader',
  quiet: 'idle',
  noViolationFound: 'There are no more violations before the end of the run.',
  noLeaderFound: 'No new leader takes over before the end of the run.',
  noQuietFound: 'The cluster does not become idle again before the end of the run.',
})
