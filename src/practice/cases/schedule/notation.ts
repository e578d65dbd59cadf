import { groupBy } from '#lib/lists.ts'
import { formatSetting } from '../settings.ts'

/** The lock that a read takes. The first is the default. */
export const lockConventions = [
  { value: 'upgrade', label: 'Shared locks, with upgrades' },
  { value: 'no-upgrade', label: 'Shared locks, no upgrades' },
  { value: 'exclusive', label: 'Only exclusive locks' },
] as const

export interface TxnScheduleOperation {
  readonly action: 'r' | 'w' | 'c' | 'a'
  /** A transaction that is named by a letter has a negative number: see `toLetterTxn`. */
  readonly txn: number
  /** Empty for a commit or an abort. */
  readonly item: string
  /** In multiversion notation, the text after the item, such as `0` or `_1`. A write may leave it empty. */
  readonly version?: string
  /** A value that was written after the item. It has no effect on the answers. */
  readonly value?: string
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

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Numbers the transactions A to Z from −26 to −1, which keeps their order. */
export const toLetterTxn = (letter: string): number => LETTERS.indexOf(letter) - LETTERS.length

export const formatTxnSubscript = (txn: number): string => (txn < 0 ? (LETTERS.at(txn) ?? '') : String(txn))

export const formatTxnName = (txn: number): string => (txn < 0 ? formatTxnSubscript(txn) : `T${txn}`)

export const formatScheduleOperation = ({ action, txn, item, version = '' }: WrittenOperation): string =>
  action + formatTxnSubscript(txn) + (item === '' ? '' : `(${item}${version})`)

/** Formats an operation with its value, if it has one: `w1(x,5)`. */
export const formatOperationWithValue = (operation: WrittenOperation): string =>
  operation.value
    ? `${formatScheduleOperation(operation).slice(0, -1)},${operation.value})`
    : formatScheduleOperation(operation)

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

export const formatNamedSchedule = ({ name, operations, withLocks = operations }: NamedSchedule): string =>
  [...(name === '' ? [] : [`${name}:`]), ...withLocks.map(formatOperationWithValue)].join(' ')

const formatTransactions = (operations: readonly TxnScheduleOperation[]): string[] =>
  Array.from(
    groupBy(operations, ({ txn }) => txn),
    ([txn, own]) => formatNamedSchedule({ name: formatTxnName(txn), operations: own }),
  )

export const serializeTxnSchedule = ({
  operations,
  asksInterleavings,
  withLocks,
  name = '',
  schedules,
  timestamps,
  locks,
}: TxnScheduleCase): string =>
  [
    'schedule',
    ...(asksInterleavings
      ? ['interleavings', ...formatTransactions(operations)]
      : (schedules ?? [{ name, operations, withLocks }]).map(formatNamedSchedule)),
    ...formatSetting('show', schedules && name),
    ...(timestamps.length > 0 ? [formatScheduleTimestamps(timestamps)] : []),
    ...formatSetting('locks', locks),
    '',
  ].join('\n')

/** Returns the case that has only one of the schedules. */
export function toSingleSchedule(
  { timestamps, locks }: TxnScheduleCase,
  { operations }: NamedSchedule,
): TxnScheduleCase {
  const txns = new Set(getScheduleTxns(operations))
  return { operations, locks, timestamps: timestamps.filter(({ txn }) => txns.has(txn)) }
}
