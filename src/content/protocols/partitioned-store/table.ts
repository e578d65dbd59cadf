import type { Config, Micros, Value } from '../../../core/engine/protocol.ts'
import { scaleToInteger, hashId, drawUniform } from '../../../core/engine/random.ts'

/**
 * What is in one partition, and what stored procedures do to it. A procedure is the whole transaction: it takes one of the rows that
 * wait, the oldest of which are all equally old, and writes something into it.
 */

export interface Row {
  readonly number: number
  readonly value: Value
  /** The operation that wrote it, and the how-many-eth call of the partition that was. */
  readonly op: string
  readonly call: number
}

interface Table {
  /** The numbers of the rows that wait, in the order in which they lie in memory. */
  readonly waiting: readonly number[]
  /** One after the other: of two in the same row, the later one is what is written there. */
  readonly taken: readonly Row[]
}

export interface Copy {
  /** So many calls have been run, all in one order, one after the other. */
  readonly calls: number
  /** Of all that they have written. */
  readonly hash: number
  readonly stock: number
  readonly tables: Readonly<Record<string, Table>>
}

export const emptyCopy = (stock: number): Copy => ({ calls: 0, hash: 0, stock, tables: {} })

/** What is sent to the copies: not what the procedure does, but that it is to be run. */
export interface Call {
  /** The operation’s id. */
  readonly id: string
  readonly procedure: string
  readonly key: string
  readonly value: Value
  /** When it was accepted, by the clock of the host that did. */
  readonly acceptedAt: Micros
  /** The row that it found free when it began, if others may have taken that one since. Left out: it looks when it writes. */
  readonly found?: number
}

/** Where it is run: the machine’s own clock and draws. */
export type Rules = Pick<Config, 'rules'>

interface Place {
  readonly wall: Micros
  readonly random: () => number
  readonly config: Rules
}

export function tableOf({ tables, stock }: Copy, key: string): Table {
  const untouched = (): Table => ({ waiting: Array.from({ length: stock }, (_, i) => i + 1), taken: [] })
  return tables[key] ?? untouched()
}

export function freeRow(copy: Copy, key: string, config: Rules): number | undefined {
  const { waiting } = tableOf(copy, key)
  return config.rules['ordered-rows'] && waiting.length > 0 ? Math.min(...waiting) : waiting[0]
}

/** A call that comes a second time finds its row and does no more. */
export function run(copy: Copy, call: Call, place: Place): Copy {
  const calls = copy.calls + 1
  if (call.procedure === 'read') return { ...copy, calls }
  const { waiting, taken } = tableOf(copy, call.key)
  const number = call.found ?? freeRow(copy, call.key, place.config)
  if (number === undefined || taken.some(({ op }) => op === call.id)) return { ...copy, calls }
  const value = written(call, place)
  const table = {
    waiting: waiting.filter((each) => each !== number),
    taken: [...taken, { number, value, op: call.id, call: calls }],
  }
  return {
    ...copy,
    calls,
    hash: hashId(`${copy.hash} ${number} ${String(value)}`),
    tables: { ...copy.tables, [call.key]: table },
  }
}

const SIDES = 6

/** `0:04`: read to the second. */
function clockText(time: Micros): string {
  const seconds = Math.floor(time / 1_000_000)
  return `${Math.floor(seconds / 60)}:${String(((seconds % 60) + 60) % 60).padStart(2, '0')}`
}

function written({ id, procedure, value, acceptedAt }: Call, { wall, random, config }: Place): Value {
  switch (procedure) {
    case 'roll': {
      const drawn = config.rules['seeded-random'] ? (hashId(id) >>> 0) / 4_294_967_296 : random()
      return scaleToInteger(drawUniform(drawn, 'die'), 1, SIDES)
    }
    case 'stamp':
      return clockText(config.rules['call-time'] ? acceptedAt : wall)
    default:
      return value
  }
}

/** Without an order the first row that lies there will do; to find the lowest, all that wait must be looked at. */
export const rowsReadBy = (copy: Copy, key: string, config: Rules): number =>
  Math.min(tableOf(copy, key).waiting.length, config.rules['ordered-rows'] ? Infinity : 1)

/** The same rows on another machine. They lie there as they came, the last one first. */
export const copied = (copy: Copy): Copy => ({
  ...copy,
  tables: Object.fromEntries(
    Object.entries(copy.tables).map(([key, table]) => [key, { ...table, waiting: table.waiting.toReversed() }]),
  ),
})

/** What is written in the rows, by their numbers; where a call is named, as it was then. */
export const rowsIn = ({ taken }: Table, call = Infinity): readonly Row[] =>
  [...new Map(taken.flatMap((row) => (row.call <= call ? [[row.number, row]] : []))).values()].toSorted(
    (a, b) => a.number - b.number,
  )
