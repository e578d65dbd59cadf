import type { AlgorithmSandbox } from '../algorithm-sandbox.ts'
import { allNodesMutexSandboxRequest, createMutexSandboxSetup, singleMutexSandboxRequest } from '../mutex-sandbox.ts'

export const sandbox: AlgorithmSandbox = {
  source: 'Le Lann, 1977',
  sizes: [2, 3, 4, 5, 6, 7, 8],
  defaultSize: 5,
  setup: (size) =>
    createMutexSandboxSetup('token-ring', size, [
      [5, 3],
      [15, 2],
      [30, 5],
    ]),
  requests: [singleMutexSandboxRequest, allNodesMutexSandboxRequest],
}
