import type { WorldSnapshot } from '../core/engine/world-snapshot-types.ts'
import type { AlgorithmSandboxRequest, AlgorithmSandboxSetup } from './algorithm-sandbox.ts'

export const createGeneralsSandboxSetup = (
  size: number,
  algorithm: 'oral' | 'signed',
  m: number,
): AlgorithmSandboxSetup => ({
  protocol: 'generals',
  nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, name: i === 0 ? 'C' : `L${i}` })),
  clients: 0,
  knobs: { algorithm, m },
  network: { delayMs: [45, 60] },
  pace: 50,
  endMs: 700,
  workload: [{ atMs: 2, node: 'n1', op: 'orderAttack' }],
})

/** The generals with a single relay. No page offers it, but links with an id such as `byzantine-generals-4` open it. */
export const legacyGeneralsSandbox = {
  sizes: [3, 4, 5, 6, 7],
  setup: (size: number): AlgorithmSandboxSetup => ({
    protocol: 'generals',
    nodes: size,
    knobs: { clientTimeoutMs: 500 },
    network: { delayMs: [100, 140], clientDelayMs: [60, 80] },
    pace: 120,
    workload: [{ atMs: 0, op: 'attack', to: 'n1' }],
  }),
}

const getGeneralIds = ({ nodes }: WorldSnapshot): readonly string[] =>
  nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : state.id))

/** Creates a request that starts a new agreement. With the single relay, the order comes from a client. */
const createOrderRequest = (label: 'Attack' | 'Retreat'): AlgorithmSandboxRequest => ({
  label,
  restartsRun: 'withNewSeed',
  create(_count, world) {
    const [node = 'n1'] = getGeneralIds(world)
    return [
      world.config['algorithm'] === 'relay' ? { op: label.toLowerCase(), to: node } : { op: `order${label}`, node },
    ]
  },
})

/** Creates a request for an attack in which the general at `index` is the only traitor. */
const createTreasonRequest = (label: string, index: number, strategy: string): AlgorithmSandboxRequest => ({
  ...createOrderRequest('Attack'),
  label,
  createFaults: (_count, world) => [
    {
      do: 'byzantine',
      node: getGeneralIds(world).at(index) ?? 'n1',
      strategy: world.config['algorithm'] === 'relay' ? 'random' : strategy,
    },
  ],
})

export const generalsSandboxRequests: readonly AlgorithmSandboxRequest[] = [
  createOrderRequest('Attack'),
  createOrderRequest('Retreat'),
  createTreasonRequest('Lieutenant lies', -1, 'retreat'),
  createTreasonRequest('Commander lies', 0, 'split'),
]
