import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('inspector', {
  queue: 'Queue',
  algorithm: 'Algorithm',
  evidence: 'Checks',
  traitor: 'Traitor',
  state: 'State',
  node: 'Node',
  script: 'Setup',
  recording: 'Recording',
  allHold: 'No guarantee is violated',
  violated: 'A guarantee is violated',
  close: 'Close',
})
