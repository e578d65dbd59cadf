import type { Value } from '#engine/simulator/protocol.ts'
import type { TxnSteps } from './harness.ts'

/** A test case in the format of Hermitage (Kleppmann 2014): interleaved SQL statements and their results. */

export interface HermitageSqlTestCase {
  readonly blocks: boolean
  readonly aborts: boolean
  readonly steps: readonly { readonly txn: string; readonly sql: string; readonly note: string }[]
}

/** The time between two statements. Longer than one round trip. */
export const HERMITAGE_STEP_MS = 100

/** One SQL statement of a test case. `run` identifies the transaction that sends it. */
export interface ScheduledSqlStatement {
  readonly run: string
  /** The sequence numbers of the simulator statements for this SQL statement. A read of two rows by id has two. */
  readonly n: readonly number[]
  readonly note: string
  readonly atMs: number
}

/** Converts a SQL test case to a client workload. A statement outside a transaction runs in its own transaction. */
export function buildHermitageSchedule({ steps }: HermitageSqlTestCase) {
  const workload: { atMs: number; client: string; op: 'txn'; txn: TxnSteps[number][] }[] = []
  const open = new Map<string, (typeof workload)[number]>()
  const sent: ScheduledSqlStatement[] = []
  for (const [index, { txn, sql, note }] of steps.entries()) {
    const client = /^T\d$/.test(txn) ? `c${txn.slice(1)}` : 'c1'
    const atMs = HERMITAGE_STEP_MS * (index + 1)
    const statements = parseSql(sql)
    let op = open.get(client)
    if (op === undefined) {
      op = { atMs, client, op: 'txn', txn: statements[0]?.do === 'begin' ? [] : [{ do: 'begin' }] }
      workload.push(op)
      if (statements[0]?.do === 'begin') open.set(client, op)
    }
    const first = op.txn.length
    sent.push({ run: `${client}@${op.atMs}`, n: statements.map((_, i) => first + i), note, atMs })
    op.txn.push(...statements.map((step, i) => (i === 0 ? { ...step, atMs } : step)))
    if (['commit', 'abort'].includes(statements[0]?.do ?? '')) open.delete(client)
  }
  return { workload, sent }
}

const number = '(-?\\d+)'
const grammar: readonly (readonly [RegExp, (a: number, b: number) => TxnSteps])[] = [
  [/^(?:set session transaction isolation level [a-z ]+; )?begin;/, () => [{ do: 'begin' }]],
  [/^commit;$/, () => [{ do: 'commit' }]],
  [/^(?:abort|rollback);$/, () => [{ do: 'abort' }]],
  [statement(`select \\* from test`), () => [{ do: 'select', value: true }]],
  [statement(`select \\* from test where id = ${number}`), (id) => [{ do: 'read', key: `${id}` }]],
  [
    statement(`select \\* from test where id in \\(${number},${number}\\)`),
    (a, b) => [a, b].map((id) => ({ do: 'read', key: `${id}` })),
  ],
  [statement(`select \\* from test where value = ${number}`), (value) => [{ do: 'select', value: ['=', value] }]],
  [
    statement(`select \\* from test where value % ${number} = ${number}`),
    (divisor, remainder) => [{ do: 'select', value: ['mod', divisor, remainder] }],
  ],
  [statement(`update test set value = ${number} where id = ${number}`), (to, id) => write(`${id}`, to)],
  [
    statement(`update test set value = value \\+ ${number} where id = ${number}`),
    (delta, id) => write(`${id}`, ['+', delta]),
  ],
  [statement(`update test set value = value \\+ ${number}`), (delta) => writeWhere(true, ['+', delta])],
  [statement(`update test set value = ${number} where value = ${number}`), (to, value) => writeWhere(['=', value], to)],
  [statement(`insert into test \\(id, value\\) values\\(${number}, ${number}\\)`), (id, to) => write(`${id}`, to)],
  [statement(`delete from test where value = ${number}`), (value) => writeWhere(['=', value], null)],
]

function statement(sql: string): RegExp {
  return new RegExp(`^${sql};$`)
}
const write = (key: string, value: Value): TxnSteps => [{ do: 'write', key, value }]
const writeWhere = (predicate: Value, to: Value): TxnSteps => [{ do: 'write', value: [predicate, to] }]

function parseSql(sql: string): TxnSteps {
  for (const [pattern, toSteps] of grammar) {
    const match = pattern.exec(sql)
    if (match) return toSteps(Number(match[1]), Number(match[2]))
  }
  throw new Error(`no such statement: ${sql}`)
}

/** Returns a filter for the rows that a SQL test case writes. A write with a predicate selects all rows. */
export function getWrittenRowFilter({ steps }: HermitageSqlTestCase): (row: string) => boolean {
  const writes = steps.flatMap(({ sql }) => parseSql(sql)).filter((step) => step.do === 'write')
  const keys = writes.map(({ key }) => key)
  return (row) => keys.includes(undefined) || keys.includes(row)
}

/** Parses the expected rows in a test case's comment, such as `1 => 10`. Returns `undefined` if it names none. */
export function parseExpectedRows(note: string): readonly (readonly [string, number])[] | undefined {
  if (/returns nothing|delete anything/i.test(note)) return []
  if (/newly inserted row/.test(note)) return [['3', 30]]
  const rows = [...note.matchAll(/(\d+) => (\d+)/g)].map(([, id = '', value]) => [id, Number(value)] as const)
  return rows.length > 0 ? rows : undefined
}
