import type { FigureInput, MemberNote, NodeId, NodeState, OutlinedSet, SetQueue, SetsFigureData } from '#kit'
import { assignPartitions } from '../database.ts'
import { isPartitionLeader, isUnderWay, type QueuedCall } from '../execution.ts'
import { isServing, type State } from '../host.ts'
import type { Config } from '../spec.ts'

type Server = NodeState<State>

const MAX_SHOWN_SHARDS = 12
const MAX_ROW_SERVERS = 6
const MAX_NOTES = 3

const nameCall = ({ call: { procedure, value } }: QueuedCall): string => String(value ?? procedure)

function getQueue(leader: Server | undefined, shard: number): SetQueue {
  const calls = leader?.context.queue.filter(({ partition }) => partition === shard) ?? []
  return {
    running: calls.filter(isUnderWay).map((call) => (call.isBlocked ? 'blocked' : nameCall(call))),
    waiting: calls.filter((call) => !isUnderWay(call)).map(nameCall),
  }
}

/** During a split brain, a shard has two leaders, and each has its own queue. */
function outlineShard(
  members: readonly NodeId[],
  shard: number,
  { servers, nameOf }: FigureInput,
  hasQueue: boolean,
): readonly OutlinedSet[] {
  const set = { series: shard, name: `Shard ${shard + 1}`, members }
  if (!hasQueue) return [set]
  const leaders = (servers as readonly Server[]).filter(
    (server) => server.up !== 'down' && isServing(server) && isPartitionLeader(server.context, shard),
  )
  if (leaders.length === 0) return [{ ...set, details: ['no leader'] }]
  return leaders.map((leader) => ({
    ...set,
    name: members.length > 1 ? `${set.name}, led by ${nameOf(leader.id)}` : set.name,
    queue: getQueue(leader, shard),
  }))
}

/** Lists how many calls each of a server's replicas has executed. */
function describeReplicas(server: Server, homes: readonly (readonly NodeId[])[]): readonly MemberNote[] {
  const shards = homes.flatMap((members, shard) => (members.includes(server.id) ? shard : []))
  return shards.slice(0, MAX_NOTES).map((shard) => {
    const replica = server.context.replicas[shard]
    const text = `shard ${shard + 1}: ${replica ? `${replica.calls} done` : 'no data'}`
    return { text, isCurrent: isServing(server) && replica !== undefined }
  })
}

function sets(input: FigureInput): SetsFigureData {
  const { world } = input
  const servers = input.servers as readonly Server[]
  const config = world.config as Config
  // The shards are fixed when the database is created. Before that, and after all servers crash, no server knows them.
  const known = servers.map(({ context }) => context.cluster.catalog.homes).find((list) => list.length > 0)
  const homes = (
    known ??
    assignPartitions(
      servers.map(({ id }) => id),
      config,
    )
  ).slice(0, MAX_SHOWN_SHARDS)
  // A call that takes no time never waits in a queue.
  const hasQueues = config.callMs > 0
  const serial = config.rules['one-at-a-time']
    ? 'Each shard runs one call at a time.'
    : 'Without serial execution, a shard’s calls can overlap.'
  const hasLateReplicas = hasQueues && homes.some(({ length }) => length > 1)
  const idea = hasLateReplicas ? `${serial} “Running” is the leader’s call.` : serial
  return {
    world,
    sets: homes.flatMap((members, shard) => outlineShard(members, shard, input, hasQueues)),
    summary: input.isSandbox ? [idea] : [],
    ...(servers.length <= MAX_ROW_SERVERS ? { arrangement: 'row' } : { arrangement: 'circle', links: [] }),
    ...(hasQueues && {
      notes: new Map(servers.map((server) => [server.id, input.isSandbox ? [] : describeReplicas(server, homes)])),
    }),
  }
}

export const figures = { sets }
