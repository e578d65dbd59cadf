import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('compare', {
  slowerWrites: 'A typical write now takes {fixed} instead of {broken}.',
  metricCost: '{measure}: {fixed} instead of {broken}.',
})
