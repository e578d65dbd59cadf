import type { NodeId } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'

/**
 * A machine as a host of a cluster: `n2#0`. Who comes back after a failure is another host, with a higher id, as in VoltDB. Nobody can
 * then mistake what the earlier one has said for a word of this one.
 */
export type HostId = string

export const hostId = (node: NodeId, since: number): HostId => `${node}#${since}`

export const nodeOf = (host: HostId): NodeId => host.slice(0, host.indexOf('#'))

/** What is fixed when the database is founded. */
export interface Catalog {
  /** Of each partition the machines that have it. */
  readonly homes: readonly (readonly NodeId[])[]
  readonly stock: number
  /** Left out: the whole key. */
  readonly splitBy?: Column
}

/** Of a key like `Monday Rome`. */
type Column = 'day' | 'town'

/** Who makes up the database, from one failure or return to the next. */
export interface Cluster {
  readonly epoch: number
  /** By rising id: the first is the lowest. */
  readonly hosts: readonly HostId[]
  readonly catalog: Catalog
  /** Only while hosts agree to begin again from their disks: of each partition the last epoch in which one of them had it. */
  readonly savedIn?: Readonly<Record<number, number>>
}

export const nobody: Cluster = { epoch: 0, hosts: [], catalog: { homes: [], stock: 0 } }

export interface Founding {
  readonly partitions: number
  readonly kSafety: number
  readonly placement: 'ring' | 'groups'
}

/**
 * Each partition is on K + 1 machines that stand side by side in a ring: the next one begins with the next machine, or, in groups, behind
 * the last (Cidon et al. 2013, Copysets).
 */
export function homesOf(nodes: readonly NodeId[], { partitions, kSafety, placement }: Founding): Catalog['homes'] {
  const copies = Math.min(kSafety + 1, nodes.length)
  const groups = Math.ceil(nodes.length / copies)
  const firstOf = (partition: number) => (placement === 'ring' ? partition : (partition % groups) * copies)
  return Array.from({ length: partitions }, (_, partition) =>
    Array.from({ length: copies }, (_copy, i) => nodes[(firstOf(partition) + i) % nodes.length] ?? ''),
  )
}

export const partitionOf = ({ homes, splitBy }: Catalog, key: string): number =>
  homes.length === 0 ? 0 : (hashId(columnOf(key, splitBy)) >>> 0) % homes.length

function columnOf(key: string, column: Column | undefined): string {
  const [day = '', town = day] = key.split(' ')
  return column === undefined ? key : { day, town }[column]
}

/** The hosts that have a partition; the first leads it. */
export const holdersOf = ({ hosts, catalog }: Cluster, partition: number): readonly NodeId[] =>
  hosts.map(nodeOf).filter((node) => catalog.homes[partition]?.includes(node))

/**
 * The rule of VoltDB’s partition detection: fewer than half of those who were there stop, and of two halves the one without the lowest
 * host. So two sides never go on both.
 */
export function mayGoOn(before: readonly HostId[], left: readonly HostId[]): boolean {
  const twice = 2 * before.filter((host) => left.includes(host)).length
  const [lowest = ''] = before
  return twice > before.length || (twice === before.length && left.includes(lowest))
}

/** Is each partition on one of these? */
export const isComplete = (cluster: Cluster, hosts: readonly HostId[]): boolean =>
  cluster.catalog.homes.every((_, partition) => holdersOf({ ...cluster, hosts }, partition).length > 0)

export const areSame = (a: readonly HostId[], b: readonly HostId[] | undefined): boolean =>
  a.length === b?.length && a.every((host, i) => host === b[i])
