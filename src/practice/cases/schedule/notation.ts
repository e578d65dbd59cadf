import {
  NotationError,
  parseIntegerInRange,
  parseNotationLine,
  splitListItems,
  stripListBrackets,
  type NotationLine,
  type NotationSource,
} from '../notation.ts'
import { formatSetting, readConvention } from '../settings.ts'

/** The lock that a read takes. The first is the default. */
export const lockConventions = [
  { value: 'upgrade', label: 'Shared locks, with upgrades' },
  { value: 'no-upgrade', label: 'Shared locks, no upgrades' },
  { value: 'exclusive', label: 'Only exclusive locks' },
] as const

export interface TxnScheduleOperation {
  readonly action: 'r' | 'w' | 'c' | 'a'
  readonly txn: number
  /** Empty for a commit or an abort. */
  readonly item: string
  /** A value that was written after the item. It has no effect on the answers. */
  readonly value?: string
  readonly line: number
}

export interface TxnScheduleCase {
  readonly operations: readonly TxnScheduleOperation[]
  /** Empty if the timestamps follow the order of the first operations. */
  readonly timestamps: readonly { readonly txn: number; readonly value: number; readonly line: number }[]
  readonly locks?: (typeof lockConventions)[number]['value'] | undefined
}

const ITEM = String.raw` ?([\p{L}\p{M}\p{N}_']+) ?(?:[,;=]([^()[\]]+))?`
const OPERATION = new RegExp(String.raw`(?:([rw])_?(\d+) ?(?:\(${ITEM}\)|\[${ITEM}\])|([ca])_?(\d+))[ ,;]*`, 'iuy')

export const formatTxnName = (txn: number): string => `T${txn}`

export const formatScheduleOperation = ({ action, txn, item }: TxnScheduleOperation): string =>
  item === '' ? `${action}${txn}` : `${action}${txn}(${item})`

/** Formats an operation with its value, if it has one: `w1(x,5)`. */
export const formatOperationWithValue = (operation: TxnScheduleOperation): string =>
  formatScheduleOperation(operation.value ? { ...operation, item: `${operation.item},${operation.value}` } : operation)

export const getScheduleTxns = (operations: readonly TxnScheduleOperation[]): number[] =>
  [...new Set(operations.map(({ txn }) => txn))].toSorted((a, b) => a - b)

function readOperations(line: NotationLine): TxnScheduleOperation[] {
  const text = stripListBrackets(line.text)
    .replaceAll(/\s+/g, ' ')
    .replace(/^[ ,;]+/, '')
  const operations: TxnScheduleOperation[] = []
  for (let at = 0; at < text.length; at = OPERATION.lastIndex) {
    OPERATION.lastIndex = at
    const [action, number = '', item = '', value] = (OPERATION.exec(text) ?? []).slice(1).filter(Boolean)
    if (action === undefined)
      throw new NotationError(
        line.number,
        'syntax',
        `'${text.slice(at, at + 30).split(' ')[0]}' is not an operation.`,
        'Write r1(x) or w1(x) for a read or a write by T1, c1 for its commit, or a1 for its abort.',
      )
    operations.push({
      action: action.toLowerCase() as TxnScheduleOperation['action'],
      txn: parseIntegerInRange(line, number, 'The number of a transaction'),
      item,
      ...(value?.trim() && { value: value.trim() }),
      line: line.number,
    })
  }
  return operations
}

function readTimestamps(settings: readonly (readonly [NotationLine, string])[], txns: readonly number[]) {
  const byName = new Map(txns.map((txn) => [formatTxnName(txn), txn]))
  const timestamps = new Map<number, TxnScheduleCase['timestamps'][number]>()
  const values = new Set<number>()
  for (const [line, rest] of settings)
    for (const item of splitListItems(rest)) {
      const [, name, text = ''] = /^([^=]+)=(.*)$/s.exec(item) ?? []
      if (name === undefined)
        throw new NotationError(line.number, 'syntax', `'${item}' is not a timestamp.`, 'Write timestamps T1=20 T2=10.')
      const [txn, value] = [byName.get(name), parseIntegerInRange(line, text, 'A timestamp')]
      if (txn === undefined) {
        const remedy = 'Use the name of a transaction in the schedule, such as T1 for r1(x).'
        throw new NotationError(line.number, 'unknown-name', `There is no transaction ${name}.`, remedy)
      }
      if (timestamps.has(txn) || values.has(value)) {
        const message = timestamps.has(txn) ? `${name} has two timestamps.` : `The timestamp ${value} is used twice.`
        throw new NotationError(line.number, 'duplicate', message, 'Give each transaction one timestamp of its own.')
      }
      timestamps.set(txn, { txn, value, line: line.number })
      values.add(value)
    }
  const [first] = settings[0] ?? []
  const lacking = txns.find((txn) => !timestamps.has(txn))
  if (first && lacking !== undefined) {
    const remedy = 'Give every transaction a timestamp, or remove the line.'
    throw new NotationError(first.number, 'missing', `${formatTxnName(lacking)} has no timestamp.`, remedy)
  }
  return [...timestamps.values()]
}

export function parseTxnSchedule({ kindLine, lines }: NotationSource): TxnScheduleCase {
  const settings: (readonly [NotationLine, string])[] = []
  const operations = lines.flatMap((line) => {
    const statement = parseNotationLine(line, ['timestamps', 'locks'])
    if (statement.type !== 'setting') return readOperations(line)
    if (statement.keyword === 'timestamps') settings.push([line, statement.rest])
    return []
  })
  if (operations.length === 0)
    throw new NotationError(
      kindLine.number,
      'missing',
      'A schedule needs an operation.',
      'Add a line such as r1(x) w2(x).',
    )
  const ends = new Map<number, TxnScheduleOperation>()
  for (const operation of operations) {
    const end = ends.get(operation.txn)
    if (end)
      throw new NotationError(
        operation.line,
        'range',
        `${formatScheduleOperation(operation)} cannot come after ${formatScheduleOperation(end)}, which ends its transaction.`,
        'Move or remove one of the two.',
      )
    if (operation.item === '') ends.set(operation.txn, operation)
  }
  return {
    operations,
    timestamps: readTimestamps(settings, getScheduleTxns(operations)),
    locks: readConvention(lines, 'locks', lockConventions),
  }
}

export const formatScheduleTimestamps = (timestamps: TxnScheduleCase['timestamps']): string =>
  `timestamps ${timestamps.map(({ txn, value }) => `${formatTxnName(txn)}=${value}`).join(' ')}`

export const serializeTxnSchedule = ({ operations, timestamps, locks }: TxnScheduleCase): string =>
  [
    'schedule',
    operations.map(formatOperationWithValue).join(' '),
    ...(timestamps.length > 0 ? [formatScheduleTimestamps(timestamps)] : []),
    ...formatSetting('locks', locks),
    '',
  ].join('\n')
