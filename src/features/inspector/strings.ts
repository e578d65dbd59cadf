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
})
