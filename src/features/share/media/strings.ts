import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('pictures', {
  title: 'As a picture',
  size: 'Size',
  wide: 'Wide',
  square: 'Square',
  colours: 'Colours',
  light: 'Light',
  dark: 'Dark',

  stage: 'Stage',
  stageHint: 'at this moment, with what is happening',
  spaceTime: 'Space-time diagram',
  spaceTimeHint: 'as far as it was shown',
  saveStage: 'Save the stage as {format}',
  saveSpaceTime: 'Save the space-time diagram as {format}',

  animation: 'Animation',
  start: 'Begins',
  recentStart: 'A little before now',
  eventOption: '{time}: {event}',
  interval: '{from} to {to}',
  loopInterval: 'The loop, {stretch}',
  emptyInterval: 'Play a little first, or set a loop with [ and ].',
  truncated: 'A {format} holds {seconds} s: the rest is left out.',
  saveAnimation: 'Save the animation as {format}',
  frameProgress: 'Picture {done} of {all}',
  writing: 'Writing the file …',
  progress: 'How far the animation is',
  cancel: 'Cancel',
  saved: 'Saved as {name}.',
  failed: 'The animation could not be made: {why}',
})
