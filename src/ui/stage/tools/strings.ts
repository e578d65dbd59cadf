import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('tools', {
  drop: 'Drop',
  cut: 'Partition',
  kill: 'Kill',
  skew: 'Skew clock',
  heal: 'Heal',

  dropWhat: 'Select a message to drop.',
  cutWhat: 'Draw a line to partition the network.',
  killWhat: 'Select a server to kill.',
  skewWhat: 'Select a node to skew its clock.',
  dropHow: 'Click a message or press its number. The run is paused while you choose.',
  cutHow: 'Or click a link to cut it. Click a cut link to heal it.',
  killHow: 'Click a server or press its number. Selecting a crashed server restarts it.',
  skewHow: 'Click a node or press its number.',
  dropByTouch: 'Tap a message. The run is paused while you choose.',
  cutByTouch: 'Or tap a link to cut it. Tap a cut link to heal it.',
  killByTouch: 'Tap a server. Tapping a crashed server restarts it.',
  skewByTouch: 'Tap a node.',
  noMessagesInFlight: 'No more messages are in flight for the rest of this run.',
  noMessagesBeforeQuestion: 'No message is in flight now. Cancel and answer the question to continue the run.',
  cutHiddenLinks:
    'Links are hidden in this view. Draw a line across the whole cluster to partition it. Draw a second line to heal the partition.',
  noLinks: 'This scenario has no links to cut.',
})
