import { defineStrings } from '../lib/i18n.ts'

export const strings = defineStrings('page', {
  title: '{scenario} · Faultline',
  inspector: 'Checks and details',
  stateTable: 'State',
  why: 'Why?',
  computing: 'Simulating the run',
  recordingRun: 'Preparing the run',
  whatIsHappening: 'Caption',
  playbackFailed: 'The run cannot continue from here. Rewind, or undo your last change.',
  actionApplied: '{action}.',
  actionForkedRun: '{action}. This starts run {id}. The other runs are kept.',
  outdatedStops: {
    one: '{done} One pause point was written before this change. Check that its text is still true.',
    other: '{done} {count} pause points were written before this change. Check that their text is still true.',
  },
})
