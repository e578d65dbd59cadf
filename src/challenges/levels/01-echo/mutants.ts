import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Does not echo the request.',
    testCase: 'busy',
    file: 'starter.js',
  },
]
