import type { SandboxRequest, SandboxSetup, TrafficRound } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'

/** The parts that the sandboxes of the protocol `logical-clocks` have in common. */

export const CLUSTER_SIZES = [2, 3, 4, 5, 6]

/** Returns a diagram with a chain of messages and some concurrent events. */
const getOpeningDiagram = (size: number): string =>
  size === 2 ? 'a b c d; e f g; b>f g>d' : 'a b c; d e; f g; b>d e>g'

export const createLogicalClocksSetup = (
  size: number,
  knobs: SandboxSetup['knobs'],
  stage?: SandboxSetup['stage'],
): SandboxSetup => ({
  protocol: 'logical-clocks',
  nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, name: `P${i + 1}` })),
  clients: 0,
  knobs: { diagram: getOpeningDiagram(size), ...knobs },
  network: { delayMs: [90, 110] },
  pace: 120,
  stage: { diagram: true, ...stage },
})

/** Returns a request that the running processes execute in turn. A message goes to the next process. */
export const createLogicalClocksRequest = (label: string, op: string): SandboxRequest => ({
  label,
  create: (count, world) => [{ op, node: pickRunningServer(world, count - 1) }],
})

export const logicalClocksRequests = [
  createLogicalClocksRequest('Send', 'send'),
  createLogicalClocksRequest('Local event', 'local'),
]

/** Sends a message that meets the fault: over the faulty link, to a process that is out of reach, or from the target. */
const sendAfterFault: TrafficRound = (_count, { nodes, config }, action) => {
  // A restart from a checkpoint sends its own messages.
  if (action?.do === 'restart' && config['checkpointing'] !== 'off') return []

  const processes = nodes.flatMap(({ state }) => (state.role === 'newcomer' ? [] : state))
  const running = processes.flatMap(({ id, up }) => (up === 'up' ? id : []))
  const target = action && ('node' in action ? action.node : 'from' in action && action.from)
  const node = running.find((id) => id === target) ?? running[0]

  const others = processes.filter(({ id }) => id !== node)
  const isAimedAt = (id: string) => id === target || (action && 'to' in action && action.to === id)
  const isWanted = (up: string) => (up === 'up') === (action?.do === 'restart' || action?.do === 'heal')
  const receiver = others.find(({ id }) => isAimedAt(id)) ?? others.find(({ up }) => isWanted(up)) ?? others[0]
  return node && receiver ? [{ op: 'send', node, key: receiver.id }] : []
}

export const logicalClocksTraffic = [sendAfterFault]
