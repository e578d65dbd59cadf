import type { AlgorithmSandbox } from '../algorithm-sandbox.ts'
import { allNodesMutexSandboxRequest, createMutexSandboxSetup, singleMutexSandboxRequest } from '../mutex-sandbox.ts'

export const sandbox: AlgorithmSandbox = {
  source: 'Ricart and Agrawala, 1981',
  sizes: [2, 3, 4, 5, 6, 7],
  defaultSize: 4,
  setup: (size) =>
    createMutexSandboxSetup('ricart-agrawala', size, [
      [0, 2],
      [4, 1],
      [45, 3],
    ]),
  requests: [singleMutexSandboxRequest, allNodesMutexSandboxRequest],
}
