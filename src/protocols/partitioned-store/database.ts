import { hashId, sampleUniform, scaleToIntegerRange, type Config, type Micros, type NodeId, type Value } from '#kit'

// Membership and the placement of partitions

/**
 * The id of one incarnation of a node, such as `n2#0`. As in VoltDB, a node that rejoins gets a new, higher id, so
 * messages from its earlier incarnation cannot be mistaken for its own.
 */
export type HostId = string

export const createHostId = (node: NodeId, startedAt: number): HostId => `${node}#${startedAt}`

export const getStartTime = (host: HostId): number => Number(host.slice(host.indexOf('#') + 1))

export const toNodeId = (host: HostId): NodeId => host.slice(0, host.indexOf('#'))

export interface Catalog {
  /** For each partition, the nodes that store it. */
  readonly homes: readonly (readonly NodeId[])[]
  readonly stock: number
  /** The part of a key that determines its partition. If omitted, the whole key is hashed. */
  readonly splitBy?: Column
}

/** One of the two words of a key. In `Monday Rome`, the day is `Monday` and the town is `Rome`. */
type Column = 'day' | 'town'

/** The hosts that make up the database in one epoch. Each failure or rejoin starts a new epoch. */
export interface Membership {
  readonly epoch: number
  /** The ids of the member hosts, lowest first. */
  readonly hosts: readonly HostId[]
  readonly catalog: Catalog
  /** For each partition, the latest epoch in which a host saved it. Set only during a restart from disk. */
  readonly savedIn?: Readonly<Record<number, number>>
}

export const EMPTY_MEMBERSHIP: Membership = { epoch: 0, hosts: [], catalog: { homes: [], stock: 0 } }

export interface PlacementConfig {
  readonly partitions: number
  readonly kSafety: number
  readonly placement: 'ring' | 'groups'
}

/**
 * Assigns each partition to K + 1 adjacent nodes on a ring. With `ring`, each partition starts one node further on.
 * With `groups`, it starts after the previous group (Cidon et al. 2013, Copysets).
 */
export function assignPartitions(
  nodes: readonly NodeId[],
  { partitions, kSafety, placement }: PlacementConfig,
): Catalog['homes'] {
  const replicas = Math.min(kSafety + 1, nodes.length)
  const groups = Math.ceil(nodes.length / replicas)
  const firstIndex = (partition: number) => (placement === 'ring' ? partition : (partition % groups) * replicas)
  return Array.from({ length: partitions }, (_, partition) =>
    Array.from({ length: replicas }, (_replica, i) => nodes[(firstIndex(partition) + i) % nodes.length] ?? ''),
  )
}

export const getPartitionForKey = ({ homes, splitBy }: Catalog, key: string): number =>
  homes.length === 0 ? 0 : (hashId(getPartitionColumn(key, splitBy)) >>> 0) % homes.length

function getPartitionColumn(key: string, column: Column | undefined): string {
  const [day = '', town = day] = key.split(' ')
  return column === undefined ? key : { day, town }[column]
}

/** Returns the cluster's nodes that store `partition`. The first is the partition's leader. */
export const getPartitionHosts = ({ hosts, catalog }: Membership, partition: number): readonly NodeId[] =>
  hosts.map(toNodeId).filter((node) => catalog.homes[partition]?.includes(node))

/**
 * Applies VoltDB's partition detection: a side continues if it has a majority of the previous hosts, or exactly half
 * including the lowest id. At most one side can qualify.
 */
export function isSurvivingSideOfSplit(before: readonly HostId[], survivors: readonly HostId[]): boolean {
  const doubled = 2 * before.filter((host) => survivors.includes(host)).length
  const [lowest = ''] = before
  return doubled > before.length || (doubled === before.length && survivors.includes(lowest))
}

export const coversAllPartitions = (cluster: Membership, hosts: readonly HostId[]): boolean =>
  cluster.catalog.homes.every((_, partition) => getPartitionHosts({ ...cluster, hosts }, partition).length > 0)

export const areSameHosts = (a: readonly HostId[], b: readonly HostId[] | undefined): boolean =>
  a.length === b?.length && a.every((host, i) => host === b[i])

export const formatHosts = (hosts: readonly HostId[], max = 5): string =>
  hosts.length > max ? `${hosts.length} servers` : hosts.map(toNodeId).join(', ')

// The tables of a partition and the stored procedures that change them. Each call is one transaction, which takes a
// free row and writes a value into it.

export interface Row {
  readonly number: number
  readonly value: Value
  /** The id of the client operation that wrote the row. `call` is its position in the partition's execution order. */
  readonly op: string
  readonly call: number
}

interface Table {
  /** The numbers of the rows that are still free (items not sold yet), in storage order. */
  readonly waiting: readonly number[]
  /** The rows written so far (items sold), in write order. If a row occurs twice, its last entry counts. */
  readonly taken: readonly Row[]
}

export interface Replica {
  readonly calls: number
  /** A running hash of all writes, used to detect divergence between replicas. */
  readonly hash: number
  readonly stock: number
  readonly tables: Readonly<Record<string, Table>>
}

export const createReplica = (stock: number): Replica => ({
  calls: 0,
  hash: 0,
  stock,
  tables: {},
})

/** An invocation of a stored procedure. Replicas receive the call, not its result, and execute it themselves. */
export interface Call {
  readonly id: string
  readonly procedure: string
  readonly key: string
  readonly value: Value
  /** The time at which the call was accepted, on the accepting host's clock. */
  readonly acceptedAt: Micros
  /** The free row chosen when the call began. Set only if calls may overlap; otherwise the write chooses a row. */
  readonly found?: number
}

type RulesConfig = Pick<Config, 'rules'>

interface ExecutionContext {
  readonly wall: Micros
  readonly random: () => number
  readonly config: RulesConfig
}

export const getTable = ({ tables, stock }: Replica, key: string): Table =>
  tables[key] ?? { waiting: Array.from({ length: stock }, (_, i) => i + 1), taken: [] }

export function findFreeRow(replica: Replica, key: string, config: RulesConfig): number | undefined {
  const { waiting } = getTable(replica, key)
  return config.rules['ordered-rows'] && waiting.length > 0 ? Math.min(...waiting) : waiting[0]
}

/** Executes a call on a replica. A duplicate call is counted but writes nothing. */
export function executeCall(replica: Replica, call: Call, context: ExecutionContext): Replica {
  const calls = replica.calls + 1
  if (call.procedure === 'read') return { ...replica, calls }
  const { waiting, taken } = getTable(replica, call.key)
  const number = call.found ?? findFreeRow(replica, call.key, context.config)
  if (number === undefined || taken.some(({ op }) => op === call.id)) return { ...replica, calls }
  const value = computeValue(call, context)
  const table = {
    waiting: waiting.filter((free) => free !== number),
    taken: [...taken, { number, value, op: call.id, call: calls }],
  }
  return {
    ...replica,
    calls,
    hash: hashId(`${replica.hash} ${number} ${String(value)}`),
    tables: { ...replica.tables, [call.key]: table },
  }
}

const DIE_SIDES = 6

/** Formats a time as minutes and seconds: `0:04`. */
function formatClock(time: Micros): string {
  const seconds = Math.floor(time / 1_000_000)
  return `${Math.floor(seconds / 60)}:${String(((seconds % 60) + 60) % 60).padStart(2, '0')}`
}

function computeValue({ id, procedure, value, acceptedAt }: Call, { wall, random, config }: ExecutionContext): Value {
  switch (procedure) {
    case 'roll': {
      const drawn = config.rules['seeded-random'] ? (hashId(id) >>> 0) / 4_294_967_296 : random()
      return scaleToIntegerRange(sampleUniform(drawn, 'die'), 1, DIE_SIDES)
    }
    case 'stamp':
      return formatClock(config.rules['call-time'] ? acceptedAt : wall)
    default:
      return value
  }
}

/** Returns how many rows a query scans to pick a free one: all free rows with ORDER BY, otherwise one. */
export const countRowsScanned = (replica: Replica, key: string, config: RulesConfig): number =>
  Math.min(getTable(replica, key).waiting.length, config.rules['ordered-rows'] ? Infinity : 1)

/** Reverses the order of a replica's free rows, to model that copying a table need not preserve row order. */
export const reverseFreeRows = (replica: Replica): Replica => ({
  ...replica,
  tables: Object.fromEntries(
    Object.entries(replica.tables).map(([key, table]) => [key, { ...table, waiting: table.waiting.toReversed() }]),
  ),
})

/** Returns the written rows, sorted by number. If `call` is given, returns them as of that call. */
export const getRows = ({ taken }: Table, call = Infinity): readonly Row[] =>
  [...new Map(taken.flatMap((row) => (row.call <= call ? [[row.number, row]] : []))).values()].toSorted(
    (a, b) => a.number - b.number,
  )

export const formatCall = ({ procedure, key, value }: Call): string => `${procedure} ${String(value ?? key)}`.trimEnd()

/** Abbreviates the hash of a replica's writes to four hexadecimal digits. */
export const formatHash = (hash: number): string => (hash >>> 0).toString(16).padStart(8, '0').slice(0, 4)

// Snapshots and the command log

/**
 * A host's durable state: VoltDB's snapshots and command log. The log stores calls, not their results (Using VoltDB,
 * "Command Logging and Recovery").
 */
export interface Disk {
  /** The epoch of the last cluster that the host belonged to. */
  readonly epoch: number
  readonly catalog: Catalog
  readonly saved: Readonly<Record<number, SavedPartition>>
  /** For each saved partition, the last epoch in which the host was a replica with that data. */
  readonly savedIn: Readonly<Record<number, number>>
}

/** A snapshot of a partition and the calls that follow it, with no gaps or duplicates. */
interface SavedPartition {
  readonly snapshot: Replica
  readonly log: readonly Call[]
}

export type ReplicasByPartition = Readonly<Record<number, Replica>>
export type UnloggedCalls = Readonly<Record<number, readonly Call[]>>

export const takeSnapshots = (replicas: ReplicasByPartition): Disk['saved'] =>
  mapPartitions(replicas, (snapshot) => ({ snapshot, log: [] }))

/** Appends calls to each partition's command log. Takes a snapshot instead if the log would have a gap. */
export const appendToCommandLog = (
  saved: Disk['saved'],
  replicas: ReplicasByPartition,
  unlogged: UnloggedCalls,
): Disk['saved'] =>
  mapPartitions(replicas, (replica, partition) => {
    const { snapshot, log } = saved[partition] ?? { snapshot: replica, log: [] }
    const calls = [...log, ...(unlogged[partition] ?? [])]
    return snapshot.calls + calls.length === replica.calls ? { snapshot, log: calls } : { snapshot: replica, log: [] }
  })

/** Replays each partition's log on its snapshot. Nondeterministic procedures may produce different values. */
export const replayCommandLog = ({ saved }: Disk, self: NodeId, config: RulesConfig): ReplicasByPartition =>
  mapPartitions(saved, ({ snapshot, log }) =>
    log.reduce((replica, call) => {
      const random = () => (hashId(`${self} ${call.id}`) >>> 0) / 4_294_967_296
      return executeCall(replica, call, { wall: call.acceptedAt, random, config })
    }, snapshot),
  )

export const mapPartitions = <From, To>(
  record: Readonly<Record<number, From>>,
  transform: (value: From, partition: number) => To,
): Readonly<Record<number, To>> =>
  Object.fromEntries(
    Object.entries(record).map(([partition, value]) => [partition, transform(value, Number(partition))]),
  )

export const filterPartitions = <T>(
  record: Readonly<Record<number, T>>,
  isKept: (partition: number) => boolean,
): Readonly<Record<number, T>> =>
  Object.fromEntries(Object.entries(record).filter(([partition]) => isKept(Number(partition))))
