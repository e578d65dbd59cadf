import { isSameList } from '#engine/lib/lists.ts'
import { NotationError, type NotationLine } from '../notation.ts'
import { calculate, parseExpression, type Value } from './arithmetic.ts'
import { formatTxnOrder } from './descriptions.ts'
import { formatTxnName, getScheduleTxns, type TxnScheduleCase } from './notation.ts'
import { listItems, type ValuesByName } from './values.ts'

/** The conditions of a line such as `find conflict-serializable but not 2PL`. */

/** Each property's name, and a pattern for its other names in lower case, without spaces and hyphens. */
export const scheduleProperties = {
  serial: ['serial', 'serial'],
  conflictSerializable: ['conflict-serializable', '(conflict)?seriali[sz]able|seriallyequivalent|csr'],
  viewSerializable: ['view-serializable', 'viewseriali[sz]able|vsr'],
  recoverable: ['recoverable', 'recoverable'],
  cascadeless: ['cascadeless', 'cascadeless|avoids?cascading(aborts|rollbacks)|aca'],
  strict: ['strict', 'strict'],
  basic: ['basic 2PL', '(basic|nonstrict)?2pl'],
  exclusiveLocksHeld: ['2PL that holds exclusive locks', '2plholds(only)?exclusivelocks|exclusivelocksheld'],
  allLocksHeld: ['strict 2PL', '(strict|rigorous|strongstrict|ss?)2pl|rigorous|alllocksheld'],
  timestampOrdering: ['timestamp ordering', '(basic)?(timestamp(order(ing)?)?|tso)'],
  thomas: ['Thomas write rule', "(timestampordering)?thomas('s?)?(writerule)?"],
  snapshotIsolation: ['snapshot isolation', 'snapshot(isolation)?|si'],
  deadlock: ['deadlock', 'deadlocks?(locking|strict2pl)?'],
} as const

export type ScheduleProperty = keyof typeof scheduleProperties

interface Comparison {
  readonly left: string
  readonly operator: string
  readonly right: string
}

type Test = { readonly property: ScheduleProperty } | { readonly order: readonly number[] } | Comparison

export type Condition = Test & { readonly isNegated: boolean }

const MAX_QUERIES = 6
const MAX_QUERY_CHARS = 300
const FILLER_WORDS =
  'an?|the|all|interleavings?|schedules?|that|which|is|are|with|has|under|by|in|possible|allowed|results? in|leads? to|causes?'
const FILLER = new RegExp(String.raw`\b(?:${FILLER_WORDS})\b`, 'g')
const ORDER = new RegExp(
  `^(?:(?:${FILLER_WORDS}) )*(?:(?:conflict[- ]|serially )?equivalent (?:to )?(?:the )?(?:serial )?(?:order )?|(?:serial )?order )(.*)$`,
  'i',
)
const COMPARISON_START = new RegExp(
  String.raw`^(?:(?:${FILLER_WORDS}|final|values?|of|where|leaves) )+(?=[\p{L}(])`,
  'iu',
)
const NEGATION = /(?:^| )(?:not|no|neither|without|non(?![- ]?strict (?:2pl|two)))[ -]/i
/** A comma in a list of transactions does not separate conditions. */
const CONJUNCTION = / (?:and|but) |&+|[,;](?! ?(?:[Tt]\d+|[A-Z])\b(?! ?[-+*/=<>!≠≤≥]))/i

const KEYWORD = /^find\b(?!.*\d[([]\p{L})[ :]*/iu

export const isQueryLine = ({ text }: NotationLine): boolean => KEYWORD.test(text)

const listUnabortedTxns = ({ operations }: TxnScheduleCase): number[] => {
  const aborted = new Set(operations.flatMap(({ action, txn }) => (action === 'a' ? txn : [])))
  return getScheduleTxns(operations).filter((txn) => !aborted.has(txn))
}

function readOrder(line: number, text: string, parsed: TxnScheduleCase): Test | undefined {
  const [, list] = ORDER.exec(text) ?? []
  if (list === undefined) return undefined

  const txns = listUnabortedTxns(parsed)
  const names = list
    .toUpperCase()
    .split(/\W|\b(?:THEN|BEFORE|FOLLOWED BY)\b/)
    .filter(Boolean)
  if (names.length > 0 && isSameList(names.toSorted(), txns.map(formatTxnName).toSorted()))
    return { order: names.flatMap((name) => txns.filter((txn) => formatTxnName(txn) === name)) }

  const remedy = `Name each transaction that does not abort once, as in: find equivalent to ${formatTxnOrder(txns)}.`
  throw new NotationError(line, 'range', `'${list}' is not a serial order of these transactions.`, remedy)
}

function readComparison(line: number, text: string, { operations }: TxnScheduleCase): Test | undefined {
  const plain = text
    .replace(COMPARISON_START, '')
    .replace('≤', '<=')
    .replace('≥', '>=')
    .replace(/≠|<>/, '!=')
    .replace('==', '=')
  const [, left = '', operator = '', right = ''] = /^(.+?) ?([<>!]?=|[<>]) ?(.+)$/.exec(plain) ?? []
  const sides = [left, right].map(parseExpression)
  if (sides.includes(undefined)) return undefined

  const items = listItems(operations)
  const unknown = sides.flatMap((side) => side?.names ?? []).find((name) => !items.includes(name))
  if (unknown === undefined) return { left, operator, right }

  const remedy = 'Use an item that a transaction reads or writes. Put text in double quotes.'
  throw new NotationError(line, 'unknown-name', `There is no item ${unknown}.`, remedy)
}

function readCondition(line: number, written: string, parsed: TxnScheduleCase): Condition {
  const [before = '', ...after] = written.split(NEGATION)
  const text = [before, ...after].join(' ').trim()
  const simplified = text
    .toLowerCase()
    .replaceAll(FILLER, '')
    .replaceAll(/[ -]/g, '')
    .replace(/(?:two|2)phaselocking/, '2pl')
  const properties = Object.keys(scheduleProperties) as ScheduleProperty[]
  const property = properties.find((id) => new RegExp(`^(?:${scheduleProperties[id][1]})$`).test(simplified))

  const test = property ? { property } : (readOrder(line, text, parsed) ?? readComparison(line, text, parsed))
  const isNegated = after.length === 1 && before.toLowerCase().replaceAll(FILLER, '').trim() === ''
  if (test && (isNegated || after.length === 0)) return { ...test, isNegated }

  const names = properties.map((id) => scheduleProperties[id][0]).join(', ')
  const remedy = `Use a final value such as x=7, an order such as 'equivalent to T2, T1', or one of: ${names}. Combine them with 'and' and 'not'. The list of all final values needs no 'find' line.`
  throw new NotationError(line, 'syntax', `'${written}' is not a property of an interleaving.`, remedy)
}

/** Reads the conditions after `find`, which must all hold. Throws `NotationError`. */
export const parseQuery = ({ number, text }: NotationLine, parsed: TxnScheduleCase): Condition[] =>
  text
    .replaceAll(/\s+/g, ' ')
    .replace(KEYWORD, '')
    .replaceAll(' nor ', ' and not ')
    .replaceAll(/,(?= (?:and|but) )|\?$/g, '')
    .replaceAll(/(?<=\d) (?=\p{L}\w* ?=)/gu, ' and ')
    .split(CONJUNCTION)
    .map((part) => readCondition(number, part.trim(), parsed))

function formatTest(test: Test): string {
  if ('property' in test) return scheduleProperties[test.property][0]
  return 'order' in test
    ? `conflict-equivalent to ${formatTxnOrder(test.order)}`
    : `${test.left} ${test.operator} ${test.right}`
}

const formatQuery = (conditions: readonly Condition[]): string =>
  conditions.map((condition) => (condition.isNegated ? 'not ' : '') + formatTest(condition)).join(' and ')

/** With these properties, some writes are skipped or never run. */
const SKIPS_WRITES: readonly ScheduleProperty[] = ['thomas', 'deadlock']

function checkValuesApply(line: number, conditions: readonly Condition[]): void {
  const skipping = conditions.find((one) => 'property' in one && !one.isNegated && SKIPS_WRITES.includes(one.property))
  if (!skipping || !conditions.some((one) => 'operator' in one)) return

  const problem = `Final values assume that every write runs, so they cannot be combined with '${formatTest(skipping)}'.`
  throw new NotationError(line, 'syntax', problem, "Use a separate 'find' line for each.")
}

/** Checks the `find` lines, and returns them in their standard form. Throws `NotationError`. */
export function readQueries(lines: readonly NotationLine[], parsed: TxnScheduleCase): NotationLine[] {
  const extra = lines[MAX_QUERIES] ?? lines.find(({ text }) => text.length > MAX_QUERY_CHARS)
  if (extra) {
    const remedy = `Use at most ${MAX_QUERIES} 'find' lines, with at most ${MAX_QUERY_CHARS} characters each.`
    throw new NotationError(extra.number, 'range', 'There are too many conditions.', remedy)
  }
  return lines.map((line) => {
    const conditions = parseQuery(line, parsed)
    checkValuesApply(line.number, conditions)
    return { number: line.number, text: formatQuery(conditions) }
  })
}

const permute = (txns: readonly number[]): number[][] =>
  txns.length === 0 ? [[]] : txns.flatMap((txn, i) => permute(txns.toSpliced(i, 1)).map((rest) => [txn, ...rest]))

/** Returns a query for each serial order of two or three transactions. More transactions have too many orders. */
export function listOrderQueries(parsed: TxnScheduleCase): string[] {
  const txns = listUnabortedTxns(parsed)
  return txns.length === 2 || txns.length === 3 ? permute(txns).map((order) => formatTest({ order })) : []
}

function compare(left: Value, operator: string, right: Value): boolean | undefined {
  if (left === undefined || right === undefined) return undefined
  if (operator === '=' || operator === '!=') return (left === right) === (operator === '=')

  const difference = calculate(left, '-', right)
  if (difference === undefined) return undefined
  return operator.includes(difference === '0' ? '=' : difference.startsWith('-') ? '<' : '>')
}

/** Returns a test of the final values, which gives `undefined` if a side cannot be computed. */
export function compileComparison({ left, operator, right }: Comparison): (final: ValuesByName) => boolean | undefined {
  const sides = [left, right].map(parseExpression)
  return (final) => {
    const [a, b] = sides.map((side) => side?.evaluate((item) => final.get(item)))
    return compare(a, operator, b)
  }
}
