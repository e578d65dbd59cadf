import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('tools', {
  tools: 'Break something',
  drop: 'Drop',
  cut: 'Cut',
  kill: 'Kill',
  skew: 'Skew',
  heal: 'Heal',
  more: 'More ways to break it',

  dropWhat: 'Drop which message?',
  cutWhat: 'Draw the line where the network breaks.',
  killWhat: 'Kill which server?',
  skewWhat: 'Whose clock is wrong?',
  dropHow: 'Click one, or press its number. Time stands still while you choose.',
  cutHow: 'Or click a link. A link that is cut is healed.',
  killHow: 'Click one, or press its number. One that is down starts again.',
  skewHow: 'Click one, or press its number.',
  dropByTouch: 'Tap one. Time stands still while you choose.',
  cutByTouch: 'Or tap a link. A link that is cut is healed.',
  killByTouch: 'Tap one. One that is down starts again.',
  skewByTouch: 'Tap one.',
  noMessagesInFlight: 'No message is under way from here on.',
  cutHiddenLinks: 'The links are not shown here. Draw across the whole cluster. A second line heals the partition.',
  noLinks: 'There is no link to cut here.',
  cancelTool: 'Put back',
  escape: 'Esc',
})
