import type { WorldSnapshot } from '../../../core/engine/world.ts'
import type { AlgorithmSandbox, SandboxSetup, TrafficRound } from './definition.ts'
import { findFaultTarget } from './fault-traffic.ts'

/** The parts that the caching sandboxes have in common. */

/** The write's DELETE reaches the cache between the read's miss and its SET. */
const OUTDATED_FILL = [
  { atMs: 0, client: 'c2', op: 'read', key: 'x' },
  { atMs: 58, client: 'c1', op: 'write', key: 'x', value: 100 },
]

/**
 * The second write finds a copy in every other cache. The readers then read during the first term, and again after it.
 * The last write finds their new copies. No two writes overlap, so their order is beyond doubt.
 */
const createWorkload = (readers: readonly string[]) => [
  { atMs: 0, client: 'c2', op: 'write', key: 'x', value: 100 },
  ...readers.slice(1).map((client) => ({ atMs: 0, client, op: 'read', key: 'x' })),
  { atMs: 85, client: 'c1', op: 'write', key: 'x', value: 200 },
  ...[300, 650].flatMap((atMs) => readers.map((client) => ({ atMs, client, op: 'read', key: 'x' }))),
  { atMs: 765, client: 'c2', op: 'write', key: 'x', value: 300 },
]

function createSetup(size: number, knobs: NonNullable<SandboxSetup['knobs']>): SandboxSetup {
  const isLookAside = knobs['mode'] === 'look-aside'
  const backEnd: SandboxSetup['nodes'] = isLookAside
    ? [
        { id: 'n1', name: 'DB', at: [0.92, 0.8] },
        { id: 'n2', name: 'Cache', at: [0.92, 0.2] },
      ]
    : [{ id: 'n1', name: 'Server', at: [0.92, 0.5] }]
  const count = size - backEnd.length
  // Each client has its own cache or web server.
  const columns = Array.from({ length: count }, (_, i) => ({
    server: `n${backEnd.length + i + 1}`,
    client: `c${i + 1}`,
    name: `${isLookAside ? 'W' : 'C'}${i + 1}`,
    y: 0.1 + (0.8 * i) / (count - 1),
  }))
  return {
    protocol: 'cache',
    nodes: [...backEnd, ...columns.map(({ server, name, y }) => ({ id: server, name, at: [0.4, y] as const }))],
    clients: columns.map(({ server, client, y }) => ({ id: client, at: [0.04, y], disk: [server] })),
    knobs,
    // With equal delays, the caches act at the same moments, so that fewer captions delay the second write.
    network: isLookAside
      ? { delayMs: [20, 25], clientDelayMs: [13, 16] }
      : { delayMs: [20, 20], clientDelayMs: [20, 20] },
    pace: isLookAside ? 40 : 25,
    workload: isLookAside ? OUTDATED_FILL : createWorkload(columns.slice(1).map(({ client }) => client)),
  }
}

const getClientIds = ({ nodes }: WorldSnapshot): readonly string[] =>
  nodes.flatMap(({ client, state }) => (client ? state.id : []))

/** Returns the running clients whose own cache or web server is running, or else all running clients. */
function getColumns(world: WorldSnapshot) {
  const isUp = (id: string) => world.nodes.some(({ state }) => state.id === id && state.up === 'up')
  const clients = getClientIds(world)
  const servers = world.nodes.flatMap(({ client, state }) => (client ? [] : state.id)).slice(-clients.length)
  const columns = clients
    .map((client, i) => ({ client, server: servers[i] ?? '' }))
    .filter(({ client }) => isUp(client))
  const working = columns.filter(({ server }) => isUp(server))
  return working.length > 0 ? working : columns
}

/** Writes on the side of a partition that has the data, if it has a client, so that the other side's copies matter. */
const writeOnce: TrafficRound = (count, world) => {
  const [column] = getColumns(world)
  const clientsWithData =
    world.sides.find((side) => side.includes('n1'))?.filter((id) => getClientIds(world).includes(id)) ?? []
  const isWriter = column && (clientsWithData.length === 0 || clientsWithData.includes(column.client))
  return isWriter ? [{ op: 'write', client: column.client, key: 'x', value: count }] : []
}

const readAtTarget: TrafficRound = (_count, world, action) => {
  const columns = getColumns(world)
  const target = findFaultTarget(
    columns.flatMap(({ client, server }) => [client, server]),
    world,
    action,
  )
  const column = columns.find(({ client, server }) => client === target || server === target) ?? columns.at(-1)
  return column ? [{ op: 'read', client: column.client, key: 'x' }] : []
}

/** Creates a caching sandbox in which the first client writes, and the others read in turn. */
export const createCacheSandbox = (
  source: string,
  knobs: Parameters<typeof createSetup>[1],
): Omit<AlgorithmSandbox, 'tasks'> => ({
  source,
  ...(knobs['mode'] === 'look-aside'
    ? { sizes: [4, 5, 6], defaultSize: 4 }
    : {
        sizes: [3, 4, 5],
        defaultSize: 4,
        counted: { noun: 'cache', others: 1 },
        figure: { figure: 'flow', startMs: 60 },
      }),
  setup: (size) => createSetup(size, knobs),
  traffic: [writeOnce, readAtTarget],
  requests: [
    {
      label: 'Read',
      create(count, world) {
        const readers = getClientIds(world).slice(1)
        return [{ op: 'read', client: readers[count % readers.length] ?? 'c1', key: 'x' }]
      },
    },
    { label: 'Write', create: (count) => [{ op: 'write', client: 'c1', key: 'x', value: count }] },
    {
      label: 'Read all',
      create: (_, world) => getClientIds(world).map((client) => ({ op: 'read', client, key: 'x' })),
    },
  ],
})
