import type { AlgorithmSandbox } from '../algorithm-sandbox.ts'
import { allNodesMutexSandboxRequest, createMutexSandboxSetup, singleMutexSandboxRequest } from '../mutex-sandbox.ts'

export const sandbox: AlgorithmSandbox = {
  source: 'Lamport, 1978',
  sizes: [2, 3, 4, 5, 6],
  defaultSize: 3,
  setup: (size) =>
    createMutexSandboxSetup('lamport', size, [
      [0, 2],
      [4, 1],
      [45, 3],
    ]),
  requests: [singleMutexSandboxRequest, allNodesMutexSandboxRequest],
}
