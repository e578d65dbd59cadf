import type { Config, Micros, Value } from '../../../core/engine/protocol.ts'
import { scaleToIntegerRange, hashId, sampleUniform } from '../../../core/engine/random.ts'

// The tables of a partition and the stored procedures that change them. Each call is one transaction, which takes a
// free row and writes a value into it.

export interface VoltTableRow {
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
  readonly taken: readonly VoltTableRow[]
}

export interface VoltPartitionReplica {
  readonly calls: number
  /** A running hash of all writes, used to detect divergence between replicas. */
  readonly hash: number
  readonly stock: number
  readonly tables: Readonly<Record<string, Table>>
}

export const createVoltPartitionReplica = (stock: number): VoltPartitionReplica => ({
  calls: 0,
  hash: 0,
  stock,
  tables: {},
})

/** An invocation of a stored procedure. Replicas receive the call, not its result, and execute it themselves. */
export interface StoredProcedureCall {
  readonly id: string
  readonly procedure: string
  readonly key: string
  readonly value: Value
  /** The time at which the call was accepted, on the accepting host's clock. */
  readonly acceptedAt: Micros
  /** The free row chosen when the call began. Set only if calls may overlap; otherwise the write chooses a row. */
  readonly found?: number
}

export type VoltSafetyRulesConfig = Pick<Config, 'rules'>

interface ExecutionContext {
  readonly wall: Micros
  readonly random: () => number
  readonly config: VoltSafetyRulesConfig
}

export const getVoltReplicaTable = ({ tables, stock }: VoltPartitionReplica, key: string): Table =>
  tables[key] ?? { waiting: Array.from({ length: stock }, (_, i) => i + 1), taken: [] }

export function findFreeVoltRow(
  replica: VoltPartitionReplica,
  key: string,
  config: VoltSafetyRulesConfig,
): number | undefined {
  const { waiting } = getVoltReplicaTable(replica, key)
  return config.rules['ordered-rows'] && waiting.length > 0 ? Math.min(...waiting) : waiting[0]
}

/** Executes a call on a replica. A duplicate call is counted but writes nothing. */
export function executeProcedureCall(
  replica: VoltPartitionReplica,
  call: StoredProcedureCall,
  context: ExecutionContext,
): VoltPartitionReplica {
  const calls = replica.calls + 1
  if (call.procedure === 'read') return { ...replica, calls }
  const { waiting, taken } = getVoltReplicaTable(replica, call.key)
  const number = call.found ?? findFreeVoltRow(replica, call.key, context.config)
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

function computeValue(
  { id, procedure, value, acceptedAt }: StoredProcedureCall,
  { wall, random, config }: ExecutionContext,
): Value {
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
export const countRowsScanned = (replica: VoltPartitionReplica, key: string, config: VoltSafetyRulesConfig): number =>
  Math.min(getVoltReplicaTable(replica, key).waiting.length, config.rules['ordered-rows'] ? Infinity : 1)

/** Reverses the order of a replica's free rows, to model that copying a table need not preserve row order. */
export const reverseVoltFreeRowOrder = (replica: VoltPartitionReplica): VoltPartitionReplica => ({
  ...replica,
  tables: Object.fromEntries(
    Object.entries(replica.tables).map(([key, table]) => [key, { ...table, waiting: table.waiting.toReversed() }]),
  ),
})

/** Returns the written rows, sorted by number. If `call` is given, returns them as of that call. */
export const getVoltTableRows = ({ taken }: Table, call = Infinity): readonly VoltTableRow[] =>
  [...new Map(taken.flatMap((row) => (row.call <= call ? [[row.number, row]] : []))).values()].toSorted(
    (a, b) => a.number - b.number,
  )
