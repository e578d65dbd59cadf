import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('search', {
  own: 'Testing your configuration with faults that the protocol is designed to tolerate.',
  elsewhere: 'Your change is now also being tested in the course scenarios and in randomly generated setups.',
  shrinking: 'Found a failure. Minimizing the counterexample…',
  besideRule: 'Compare with the rule on',
  besideKnob: 'Compare with the original setting',
})
