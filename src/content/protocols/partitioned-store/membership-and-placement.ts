import type { NodeId } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'

/**
 * The id of one incarnation of a node, such as `n2#0`. As in VoltDB, a node that rejoins gets a new, higher id, so
 * messages from its earlier incarnation cannot be mistaken for its own.
 */
export type HostIncarnationId = string

export const createHostIncarnationId = (node: NodeId, startedAt: number): HostIncarnationId => `${node}#${startedAt}`

export const hostIdToNodeId = (host: HostIncarnationId): NodeId => host.slice(0, host.indexOf('#'))

export interface VoltDatabaseCatalog {
  /** For each partition, the nodes that store it. */
  readonly homes: readonly (readonly NodeId[])[]
  readonly stock: number
  /** The part of a key that determines its partition. If omitted, the whole key is hashed. */
  readonly splitBy?: Column
}

/** One of the two words of a key. In `Monday Rome`, the day is `Monday` and the town is `Rome`. */
type Column = 'day' | 'town'

/** The hosts that make up the database in one epoch. Each failure or rejoin starts a new epoch. */
export interface VoltMembership {
  readonly epoch: number
  /** The ids of the member hosts, lowest first. */
  readonly hosts: readonly HostIncarnationId[]
  readonly catalog: VoltDatabaseCatalog
  /** For each partition, the latest epoch in which a host saved it. Set only during a restart from disk. */
  readonly savedIn?: Readonly<Record<number, number>>
}

export const EMPTY_VOLT_MEMBERSHIP: VoltMembership = { epoch: 0, hosts: [], catalog: { homes: [], stock: 0 } }

export interface VoltPlacementConfig {
  readonly partitions: number
  readonly kSafety: number
  readonly placement: 'ring' | 'groups'
}

/**
 * Assigns each partition to K + 1 adjacent nodes on a ring. With `ring`, each partition starts one node further on.
 * With `groups`, it starts after the previous group (Cidon et al. 2013, Copysets).
 */
export function assignDataPartitionsToHosts(
  nodes: readonly NodeId[],
  { partitions, kSafety, placement }: VoltPlacementConfig,
): VoltDatabaseCatalog['homes'] {
  const replicas = Math.min(kSafety + 1, nodes.length)
  const groups = Math.ceil(nodes.length / replicas)
  const firstIndex = (partition: number) => (placement === 'ring' ? partition : (partition % groups) * replicas)
  return Array.from({ length: partitions }, (_, partition) =>
    Array.from({ length: replicas }, (_replica, i) => nodes[(firstIndex(partition) + i) % nodes.length] ?? ''),
  )
}

export const getPartitionForKey = ({ homes, splitBy }: VoltDatabaseCatalog, key: string): number =>
  homes.length === 0 ? 0 : (hashId(getPartitionColumn(key, splitBy)) >>> 0) % homes.length

function getPartitionColumn(key: string, column: Column | undefined): string {
  const [day = '', town = day] = key.split(' ')
  return column === undefined ? key : { day, town }[column]
}

/** Returns the cluster's nodes that store `partition`. The first is the partition's leader. */
export const getDataPartitionHosts = ({ hosts, catalog }: VoltMembership, partition: number): readonly NodeId[] =>
  hosts.map(hostIdToNodeId).filter((node) => catalog.homes[partition]?.includes(node))

/**
 * Applies VoltDB's partition detection: a side continues if it has a majority of the previous hosts, or exactly half
 * including the lowest id. At most one side can qualify.
 */
export function isSurvivingSideOfSplit(
  before: readonly HostIncarnationId[],
  survivors: readonly HostIncarnationId[],
): boolean {
  const doubled = 2 * before.filter((host) => survivors.includes(host)).length
  const [lowest = ''] = before
  return doubled > before.length || (doubled === before.length && survivors.includes(lowest))
}

export const coversAllDataPartitions = (cluster: VoltMembership, hosts: readonly HostIncarnationId[]): boolean =>
  cluster.catalog.homes.every((_, partition) => getDataPartitionHosts({ ...cluster, hosts }, partition).length > 0)

export const areSameHosts = (a: readonly HostIncarnationId[], b: readonly HostIncarnationId[] | undefined): boolean =>
  a.length === b?.length && a.every((host, i) => host === b[i])
