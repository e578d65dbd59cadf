import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('pictures', {
  title: 'Export as image',
  size: 'Size',
  wide: 'Wide',
  square: 'Square',
  colours: 'Theme',
  light: 'Light',
  dark: 'Dark',

  stage: 'Graph',
  stageHint: 'at the current time, with the caption',
  spaceTime: 'Space-time diagram',
  spaceTimeHint: 'as SVG or TikZ',
  saveStage: 'Save the graph as {format}',
  openInWorksheet: 'Open in worksheet',

  animation: 'Animation',
  start: 'Start',
  recentStart: 'Shortly before the current time',
  eventOption: '{time}: {event}',
  interval: '{from} to {to}',
  loopInterval: 'Current playback loop, {interval}',
  emptyInterval: 'Play part of the run first, or set a loop with [ and ].',
  truncated: '{format} export is limited to {seconds} s, so the rest is cut off.',
  saveAnimation: 'Save the animation as {format}',
  frameProgress: 'Frame {done} of {all}',
  writing: 'Writing the file…',
  progress: 'Export progress',
  cancel: 'Cancel',
  saved: 'Saved as {name}.',
  failed: 'The animation could not be exported: {why}',
})
