import type { SolutionMutant } from '../mutant.ts'

export const mutants: readonly SolutionMutant[] = [
  {
    name: 'begin',
    flaw: 'Keeps its data only in memory.',
    testCase: 'blackout',
    file: 'starter.js',
  },
  {
    name: 'one-note',
    flaw: 'Stores one value for all keys.',
    testCase: 'busy',
    changes: [{ every: 'data[request.key]', by: 'data.all' }],
  },
]
