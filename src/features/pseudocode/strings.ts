import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('pseudocode', {
  timing: 'Timing',
  links: 'Links',
  failures: 'Failures',
  ranAt: '{node} at {time}',
  ranAtFrom: '{node} at {time}, from {from}',
  passed: 'True:',
  failed: 'False:',
  ran: 'This line ran.',
  notReached: 'This line does not run between now and {time}.',
  notReachedOnNode: '{node} does not run this line between now and {time}.',
  notSeen: 'No node whose state you can see runs this line between now and {time}.',
  goBack: 'Go back to {node} at {time}',
})
