import { defineStrings } from '../lib/i18n.ts'

export const strings = defineStrings('page', {
  title: '{scenario} · Faultline',
  inspector: 'Evidence and details',
  why: 'Why?',
  computing: 'Simulating the run',
  recordingRun: 'The run is played once before it opens',
  whatIsHappening: 'What is happening',
  chunkLoadFailed: 'A part of the page did not load. Your run is untouched.',
  tryAgain: 'Try again',
  playbackFailed: 'The run cannot be played on from here. Go back, or undo what was done last.',
  actionApplied: '{act}.',
  actionForkedRun: '{act}. Run {id} begins here; the others are kept.',
  outdatedStops: {
    one: '{done} One stop was written before this: see whether it is still true.',
    other: '{done} {count} stops were written before this: see whether they are still true.',
  },
})
