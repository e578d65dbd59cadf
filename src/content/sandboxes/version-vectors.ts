import type { AlgorithmSandbox } from '../algorithm-sandbox.ts'
import {
  createRegisterSandboxSetup,
  createRegisterSandboxWrite as write,
  requestsForRegisterSandbox,
} from '../register-sandbox.ts'

export const sandbox: AlgorithmSandbox = {
  source: 'Parker et al., 1983; Preguiça et al., 2010',
  sizes: [2, 3, 4, 5],
  defaultSize: 3,
  setup: (size) => ({
    ...createRegisterSandboxSetup(size, { order: 'version vector', after: 'client' }),
    // Two concurrent writes become siblings. A client reads both, so its next write replaces them.
    workload: [
      write(0, 'c1', 'a', 'n1'),
      write(6, 'c2', 'b', 'n2'),
      { atMs: 160, client: 'c1', op: 'read', key: 'x', to: 'n1' },
      write(280, 'c1', 'ab', 'n1'),
    ],
  }),
  requests: requestsForRegisterSandbox,
}
