import { groupBy } from '#engine/lib/lists.ts'
import type { NotationLine } from '../notation.ts'
import { formatSetting } from '../settings.ts'

/** The lock that a read takes. The first is the default. */
export const lockConventions = [
  { value: 'upgrade', label: 'Shared locks, with upgrades' },
  { value: 'no-upgrade', label: 'Shared locks, no upgrades' },
  { value: 'exclusive', label: 'Only exclusive locks' },
] as const

export interface Assignment {
  readonly name: string
  readonly expression: string
}

export interface InitialValue {
  /** An item or a constant. The name `''` stands for all other items. */
  readonly item: string
  readonly value: string
  /** The origin of a value that no line of the case states. */
  readonly source?: 'comment' | 'read' | 'default'
}

export interface TxnScheduleOperation {
  readonly action: 'r' | 'w' | 'c' | 'a'
  /** A transaction that is named by a letter has a negative number: see `toLetterTxn`. */
  readonly txn: number
  /** Empty for a commit or an abort. */
  readonly item: string
  /** In multiversion notation, the text after the item, such as `0` or `_1`. A write may leave it empty. */
  readonly version?: string
  /** The text after the item: the expression of a write, or the result or the variable of a read. */
  readonly value?: string
  /** The t of `t = read(x)`. */
  readonly variable?: string
  /** Marks a `read(x,t)` whose transaction computes with t. Otherwise t is the result of the read. */
  readonly isValueVariable?: true
  /** The transaction's assignments to local variables since its previous read or write. */
  readonly assignments?: readonly Assignment[]
  /** Marks a write that is written as `x = x + 1`. */
  readonly isAssignment?: true
  readonly line: number
}

/** A shared or an exclusive lock, or the release of any lock, of a shared one or of an exclusive one. */
export interface LockOperation extends Omit<TxnScheduleOperation, 'action'> {
  readonly action: 'sl' | 'xl' | 'u' | 'ru' | 'wu'
}

export type WrittenOperation = TxnScheduleOperation | LockOperation

export const isLockOperation = (operation: WrittenOperation): operation is LockOperation =>
  !['r', 'w', 'c', 'a'].includes(operation.action)

export const isUnlock = ({ action }: WrittenOperation): boolean => action.endsWith('u')

export interface NamedSchedule {
  /** Empty if the schedule has no name. */
  readonly name: string
  readonly operations: readonly TxnScheduleOperation[]
  /** The operations with the locks and unlocks between them, if the schedule has any. */
  readonly withLocks?: readonly WrittenOperation[] | undefined
}

export interface TxnScheduleCase {
  /** The schedule that is drawn and explained. */
  readonly operations: readonly TxnScheduleOperation[]
  /** Set if the case lists only the transactions. `operations` then has one transaction after the other. */
  readonly asksInterleavings?: true
  /** The `find` lines, without their keyword. */
  readonly queries?: readonly NotationLine[]
  readonly initial?: readonly InitialValue[] | undefined
  readonly withLocks?: NamedSchedule['withLocks']
  readonly name?: string
  /** All schedules, if the case has several. */
  readonly schedules?: readonly NamedSchedule[]
  /** The lines that an edit of the figure must rewrite together, because they name a schedule or a transaction. */
  readonly labeledLines?: readonly number[]
  /** Empty if the timestamps follow the order of the first operations. */
  readonly timestamps: readonly { readonly txn: number; readonly value: number; readonly line: number }[]
  readonly locks?: (typeof lockConventions)[number]['value'] | undefined
}

/** The name of a schedule that was opened from the interleavings of its transactions. */
export const WITNESS_NAME = 'Witness'

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Numbers the transactions A to Z from −26 to −1, which keeps their order. */
export const toLetterTxn = (letter: string): number => LETTERS.indexOf(letter) - LETTERS.length

export const formatTxnSubscript = (txn: number): string => (txn < 0 ? (LETTERS.at(txn) ?? '') : String(txn))

export const formatTxnName = (txn: number): string => (txn < 0 ? formatTxnSubscript(txn) : `T${txn}`)

export const formatScheduleOperation = ({ action, txn, item, version = '' }: WrittenOperation): string =>
  action + formatTxnSubscript(txn) + (item === '' ? '' : `(${item}${version})`)

/** Formats the assignments before an operation, and the operation with its variable and value: `t:=5` and `w1(x,t)`. */
export function formatStatements(operation: WrittenOperation): string[] {
  const { value, variable, assignments = [] } = operation
  const plain = formatScheduleOperation(operation)
  const call = value ? `${plain.slice(0, -1)},${value})` : plain
  return [
    ...assignments.map(({ name, expression }) => `${name}:=${expression}`),
    variable ? `${variable}=${call}` : call,
  ]
}

export const formatOperationWithValue = (operation: WrittenOperation): string => formatStatements(operation).join('; ')

export const isMultiversionSchedule = (operations: readonly TxnScheduleOperation[]): boolean =>
  operations.some(({ version }) => version !== undefined)

/** Returns the number of the version that an operation reads or writes. By default, a write has its transaction's. */
export function getVersionNumber({ txn, version }: TxnScheduleOperation): number | undefined {
  if (version === undefined) return undefined
  return version === '' ? txn : Number(version.replace('_', ''))
}

export const getScheduleTxns = (operations: readonly TxnScheduleOperation[]): number[] =>
  [...new Set(operations.map(({ txn }) => txn))].toSorted((a, b) => a - b)

export const formatScheduleTimestamps = (timestamps: TxnScheduleCase['timestamps']): string =>
  `timestamps ${timestamps.map(({ txn, value }) => `${formatTxnName(txn)}=${value}`).join(' ')}`

export function formatNamedSchedule({ name, operations, withLocks = operations }: NamedSchedule): string {
  // A local variable belongs to the transaction of the label before it.
  const needsLabels = operations.some(({ variable, assignments }) => variable ?? assignments)
  const texts = withLocks.map(
    (one) => (needsLabels ? `${formatTxnName(one.txn)}: ` : '') + formatOperationWithValue(one),
  )
  return [...(name === '' ? [] : [`${name}:`]), ...texts].join(' ')
}

const formatTransactions = (operations: readonly TxnScheduleOperation[]): string[] =>
  Array.from(
    groupBy(operations, ({ txn }) => txn),
    ([txn, own]) => `${formatTxnName(txn)}: ${own.map(formatOperationWithValue).join(' ')}`,
  )

const addSettings = ({ initial = [], timestamps, locks }: TxnScheduleCase, lines: readonly string[]): string =>
  [
    'schedule',
    ...initial.map(({ item, value }) => `initial ${item === '' ? '' : `${item}=`}${value}`),
    ...lines,
    ...(timestamps.length > 0 ? [formatScheduleTimestamps(timestamps)] : []),
    ...formatSetting('locks', locks),
    '',
  ].join('\n')

export function serializeTxnSchedule(parsed: TxnScheduleCase): string {
  const { operations, asksInterleavings, queries = [], withLocks, name = '', schedules } = parsed
  const lines = asksInterleavings
    ? ['interleavings', ...formatTransactions(operations), ...queries.map(({ text }) => `find ${text}`)]
    : (schedules ?? [{ name, operations, withLocks }]).map(formatNamedSchedule)
  return addSettings(parsed, [...lines, ...formatSetting('show', schedules && name)])
}

/** Returns the case that has the transactions and one of their interleavings. */
export const serializeWithWitness = (parsed: TxnScheduleCase, interleaving: string): string =>
  addSettings(parsed, [...formatTransactions(parsed.operations), `${WITNESS_NAME}: ${interleaving}`])

/** Returns the case that has only one of the schedules. */
export function toSingleSchedule(
  { timestamps, locks, initial }: TxnScheduleCase,
  { operations }: NamedSchedule,
): TxnScheduleCase {
  const txns = new Set(getScheduleTxns(operations))
  return { operations, locks, initial, timestamps: timestamps.filter(({ txn }) => txns.has(txn)) }
}
