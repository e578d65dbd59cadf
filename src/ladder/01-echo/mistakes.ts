import type { Mistake } from '../mistake.ts'

export const mistakes: readonly Mistake[] = [
  {
    name: 'begin',
    flaw: 'It does not say back what it has heard.',
    story: 'busy',
    file: 'begin.js',
  },
]
