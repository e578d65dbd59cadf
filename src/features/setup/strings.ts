import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('build', {
  invalidValue: 'Found {found}; expected {expected}.',
  invalidCluster: 'This cluster is not possible: found {found}; expected {expected}.',
  settingDoesNotFit: '“{knob}” would not fit: found {found}; expected {expected}. Change that setting first.',
  textDoesNotFit: '“{knob}” would not fit: found {found}; expected {expected}. Clear that setting first.',

  fifo: 'FIFO links',
  fifoHelp: 'Each link delivers messages in the order in which they were sent.',
  manual: 'Manual delivery',
  manualHelp: 'From the start of the run, no message is delivered and no timer fires until you pick it.',
  reliable: 'Reliable links',
  reliableHelp: 'A message on a cut link waits until the link heals, instead of being lost.',
})
