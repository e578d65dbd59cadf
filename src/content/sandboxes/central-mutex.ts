import type { AlgorithmSandbox } from '../algorithm-sandbox.ts'
import { allNodesMutexSandboxRequest, createMutexSandboxSetup, singleMutexSandboxRequest } from '../mutex-sandbox.ts'

export const sandbox: AlgorithmSandbox = {
  source: 'Coulouris et al., 2011',
  sizes: [3, 4, 5, 6, 7, 8],
  defaultSize: 4,
  // The coordinator is S0, so that the processes are numbered from 1.
  setup: (size) => ({
    ...createMutexSandboxSetup('central', size - 1, [
      [0, 1],
      [5, 3],
      [12, 2],
      [130, 1],
    ]),
    nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i}` })),
  }),
  requests: [singleMutexSandboxRequest, allNodesMutexSandboxRequest],
}
