import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { isPartitionLeader, type VoltConfig, type VoltHostState } from './definitions.ts'
import { hostIdToNodeId } from './membership-and-placement.ts'
import type { PartitionedStoreMessage } from './messages.ts'
import { formatVoltCall, formatVoltHash, isVoltHostServing } from './view.ts'

type Input = StateTableInput<VoltHostState, VoltConfig>

/** Returns the shards of the database. Their number is fixed when it is created, even if the setting changes later. */
const getShards = ({ servers, config }: Input): readonly number[] => {
  const length = Math.max(...servers.map(({ context }) => context.cluster.catalog.homes.length)) || config.partitions
  return Array.from({ length }, (_, shard) => shard)
}

function getReplicaCell(node: NodeState<VoltHostState>, shard: number): StateTableCell | null {
  const replica = node.context.replicas[shard]
  if (!replica) return null
  const { calls, hash } = replica
  const status = !isVoltHostServing(node) ? 'out' : isPartitionLeader(node.context, shard) ? 'sure' : 'plain'
  return { text: calls === 1 ? '1 call' : `${calls} calls`, detail: `hash ${formatVoltHash(hash)}`, status }
}

const getReplicaTable = ({ servers }: Input, shards: readonly number[]): StateTable => ({
  title: 'Calls executed by each replica',
  columns: [...shards.map((shard) => ({ label: `shard ${shard + 1}`, isSeries: true as const })), { label: 'epoch' }],
  rows: servers.map((node) => ({
    label: node.id,
    cells: [...shards.map((shard) => getReplicaCell(node, shard)), String(node.context.cluster.epoch || '–')],
  })),
  legend: { sure: 'leader', plain: 'replica', out: 'not serving' },
})

/** Lists each shard's queue. During a split brain, a shard has two leaders and so two rows. */
const getQueueTable = ({ servers }: Input, shards: readonly number[]): StateTable => ({
  title: 'Queues',
  columns: ['leader', 'running', 'waiting'].map((label) => ({ label })),
  rows: shards.flatMap((shard) => {
    const label = `shard ${shard + 1}`
    const leaders = servers.filter(
      (node) => node.context.replicas[shard] && isVoltHostServing(node) && isPartitionLeader(node.context, shard),
    )
    if (leaders.length === 0) return [{ label, cells: ['–', '–', '–'] }]
    return leaders.map(({ id, context }) => {
      const queue = context.queue.filter(({ partition }) => partition === shard)
      const running = queue.filter(({ endsAt, isBlocked }) => endsAt !== null || isBlocked)
      const [first] = running
      const current =
        running.length > 1
          ? `${running.length} calls`
          : first?.isBlocked
            ? 'blocked'
            : first
              ? formatVoltCall(first.call)
              : '–'
      return { label, cells: [id, current, String(queue.length - running.length)] }
    })
  }),
})

function getFields(message: PartitionedStoreMessage): Readonly<Record<string, string | number>> | undefined {
  const formatHosts = (hosts: readonly string[]) =>
    hosts.length > 8 ? `${hosts.length} servers` : hosts.map(hostIdToNodeId).join(', ')
  switch (message.type) {
    case 'heartbeat': {
      const { cluster, next } = message
      return {
        epoch: cluster.epoch,
        members: formatHosts(cluster.hosts) || 'none',
        ...(next && { 'proposed members': formatHosts(next) }),
      }
    }
    case 'join':
      return { server: hostIdToNodeId(message.host), 'epoch on disk': message.saved?.epoch ?? 'none' }
    case 'run':
      return { 'sequence number': message.number, call: formatVoltCall(message.call) }
    case 'ran':
      return { 'calls executed': message.calls, hash: formatVoltHash(message.hash) }
    case 'copy':
      return { 'calls executed': message.copy.calls, hash: formatVoltHash(message.copy.hash) }
    case 'stand':
    case 'gather':
      return { call: formatVoltCall(message.call), 'call ID': message.call.id }
    case 'stands':
    case 'goOn':
      return { 'call ID': message.id }
    default:
      return undefined
  }
}

function getMessageFields(message: PartitionedStoreMessage): readonly MessageCardField[] | undefined {
  const fields = getFields(message)
  const common = {
    ...('epoch' in message && { epoch: message.epoch }),
    ...('partition' in message && { shard: message.partition + 1 }),
  }
  return fields && Object.entries({ ...common, ...fields }).map(([name, value]) => [name, String(value)])
}

export const stateTables: StateTableDefinition = {
  tables(input: Input) {
    const shards = getShards(input)
    // A call that takes no time never waits in a queue.
    return [getReplicaTable(input, shards), ...(input.config.callMs > 0 ? [getQueueTable(input, shards)] : [])]
  },
  messageFields: getMessageFields,
}
