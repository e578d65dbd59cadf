import type { AlgorithmSandboxRequest, AlgorithmSandboxSetup } from './algorithm-sandbox.ts'
import { pickRunningServer } from './pick-running-server.ts'

/** The parts that the sandboxes of the protocol `logical-clocks` have in common. */

export const LOGICAL_CLOCKS_SANDBOX_SIZES = [2, 3, 4, 5, 6]

/** Returns a diagram with a chain of messages and some concurrent events. */
const getOpeningDiagram = (size: number): string =>
  size === 2 ? 'a b c d; e f g; b>f g>d' : 'a b c; d e; f g; b>d e>g'

export const createLogicalClocksSandboxSetup = (
  size: number,
  knobs: AlgorithmSandboxSetup['knobs'],
  stage?: AlgorithmSandboxSetup['stage'],
): AlgorithmSandboxSetup => ({
  protocol: 'logical-clocks',
  nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, name: `P${i + 1}` })),
  clients: 0,
  knobs: { diagram: getOpeningDiagram(size), ...knobs },
  network: { delayMs: [90, 110] },
  pace: 120,
  stage: { diagram: true, ...stage },
})

/** Returns a request that the running processes execute in turn. A message goes to the next process. */
export const createLogicalClocksRequest = (label: string, op: string): AlgorithmSandboxRequest => ({
  label,
  create: (count, world) => [{ op, node: pickRunningServer(world, count - 1) }],
})

export const logicalClocksSandboxRequests = [
  createLogicalClocksRequest('Send', 'send'),
  createLogicalClocksRequest('Local event', 'local'),
]
