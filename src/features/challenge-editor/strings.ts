import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('workshopPage', {
  challenge: 'Challenge {number} · {title}',
  challengeSolved: 'Challenge {number} · {title} (tests passed)',

  step: 'Current program step',

  runPending: 'Run {number}: pending',
  runPassed: 'Run {number}: passed',
  runFailed: 'Run {number}: failed',
  runUndecided: 'Run {number}: undecided',

  reference: 'API reference',
  programs: 'Programs and files',
  submit: 'Hand in',
})
