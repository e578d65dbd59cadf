import type { WorldSnapshot } from '#kit'
import type { SandboxRequest, SandboxSetup } from '#protocols/sandbox-kit/definition.ts'

export const createGeneralsSetup = (
  size: number,
  algorithm: 'oral' | 'signed',
  m: number,
  traitor?: { readonly node: string; readonly strategy: string },
): SandboxSetup => ({
  protocol: 'generals',
  nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, name: i === 0 ? 'C' : `L${i}` })),
  clients: 0,
  knobs: { algorithm, m },
  network: { delayMs: [45, 60] },
  pace: 70,
  endMs: 700,
  workload: [{ atMs: 2, node: 'n1', op: 'orderAttack' }],
  // The user's traitors start at 0 ms, so none of them is mistaken for this one.
  script: traitor ? [{ atMs: 2, do: 'byzantine', ...traitor }] : [],
})

const getGeneralIds = ({ nodes }: WorldSnapshot): readonly string[] =>
  nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : state.id))

/** Creates a request that starts a new agreement. */
const createOrderRequest = (label: 'Attack' | 'Retreat'): SandboxRequest => ({
  label,
  restartsRun: 'withNewSeed',
  create: (_count, world) => [{ op: `order${label}`, node: getGeneralIds(world)[0] ?? 'n1' }],
})

/** Creates a request for an attack in which the general at `index` is the only traitor. */
const createTreasonRequest = (label: string, index: number, strategy: string): SandboxRequest => ({
  ...createOrderRequest('Attack'),
  label,
  createFaults: (_count, world) => [{ do: 'byzantine', node: getGeneralIds(world).at(index) ?? 'n1', strategy }],
})

export const createGeneralsRequests = (lieutenantLabel: string): readonly SandboxRequest[] => [
  createOrderRequest('Attack'),
  createOrderRequest('Retreat'),
  createTreasonRequest(lieutenantLabel, -1, 'retreat'),
  createTreasonRequest('Commander lies', 0, 'split'),
]
