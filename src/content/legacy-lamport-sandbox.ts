import type { AlgorithmSandbox } from './algorithm-sandbox.ts'
import {
  createRegisterSandboxSetup,
  createRegisterSandboxWrite as write,
  requestsForRegisterSandbox,
} from './register-sandbox.ts'

/** The register with Lamport timestamps. No page offers it, but links with an id such as `lamport-clocks-3` open it. */
export const legacyLamportSandbox: AlgorithmSandbox = {
  source: 'Lamport, 1978',
  sizes: [2, 3, 4, 5, 7],
  defaultSize: 3,
  setup: (size) => ({
    ...createRegisterSandboxSetup(size, { order: 'lamport', after: 'client' }),
    // Two writes in a causal chain get rising timestamps. Then two concurrent writes get the same one.
    workload: [
      write(0, 'c1', 'a', 'n1'),
      write(120, 'c2', 'b', 'n2'),
      write(260, 'c1', 'c', 'n1'),
      write(266, 'c2', 'd', 'n2'),
    ],
  }),
  requests: requestsForRegisterSandbox,
}
