import {
  formatFlatValue,
  chunkedListAt,
  chunkedListPush,
  chunkedListReplace,
  emptyChunkedList,
  sum,
  type ChunkedList,
  type NodeId,
  type Value,
} from '#kit'

// Slots

export interface Command {
  readonly kind: 'write' | 'read'
  /** The operation id. Retries reuse it. */
  readonly id: string
  /** `null` for a command from an initial disk. */
  readonly client: NodeId | null
  readonly session: string
  readonly serial: number
  readonly key: string
  readonly value: Value
}

export const NO_OP = { kind: 'no-op', id: 'no-op' } as const

/** The value of one instance of Paxos. Two values are the same if their ids are equal. */
export type SlotValue = Command | TxnRecord | typeof NO_OP

export interface Entry {
  readonly ballot: number
  readonly value: SlotValue
  readonly status: 'accepted' | 'chosen' | 'executed'
  /** Only for the checkers and the table: the value is a repeated command, or a later ballot found its slot free. */
  readonly hasNoEffect?: true
}

/** An acceptor's state of one slot, as it is sent to another server. */
export interface ReportedSlot {
  readonly slot: number
  readonly ballot: number
  readonly value: SlotValue
  readonly isChosen: boolean
}

/** The slots from 1 on. `null` is an empty slot. */
export type Log = ChunkedList<Entry | null>

export const getEntry = (log: Log, slot: number): Entry | null => chunkedListAt(log, slot - 1) ?? null

export function isKnownChosen(log: Log, slot: number): boolean {
  const entry = getEntry(log, slot)
  return entry !== null && entry.status !== 'accepted'
}

/** Returns the list with `item` at a position that is counted from 1. Skipped positions become `null`. */
export function setSparseListItem<T>(list: ChunkedList<T | null>, position: number, item: T): ChunkedList<T | null> {
  if (position <= list.length) return chunkedListReplace(list, position - 1, item)

  let padded = list
  while (padded.length < position - 1) padded = chunkedListPush(padded, null)
  return chunkedListPush(padded, item)
}

export const reportSlots = (log: Log, slots: readonly number[]): readonly ReportedSlot[] =>
  slots.flatMap((slot) => {
    const entry = getEntry(log, slot)
    return entry ? { slot, ballot: entry.ballot, value: entry.value, isChosen: entry.status !== 'accepted' } : []
  })

/** Returns the slot numbers from `first` to `last`, inclusive. */
export function listSlots(first: number, last: number): number[] {
  const slots: number[] = []
  for (let slot = first; slot <= last; slot++) slots.push(slot)
  return slots
}

/** Formats a value as `x=1`, `read x`, `no-op` or `COMMIT T1`. */
export function formatValue(value: SlotValue): string {
  if ('txn' in value) return `${value.kind.toUpperCase()} ${value.txn.name}`
  if (value.kind === 'no-op') return 'no-op'
  return value.kind === 'read' ? `read ${value.key}` : `${value.key}=${formatFlatValue(value.value)}`
}

/** Formats ascending slot numbers as `1–3, 7, 8`. */
export function formatSlotNumbers(slots: readonly number[]): string {
  const runs: [first: number, last: number][] = []
  for (const slot of slots) {
    const run = runs.at(-1)
    if (run?.[1] === slot - 1) run[1] = slot
    else runs.push([slot, slot])
  }

  return runs.map(([first, last]) => formatRun(first, last)).join(', ')
}

function formatRun(first: number, last: number): string {
  if (first === last) return `${first}`
  return last === first + 1 ? `${first}, ${last}` : `${first}–${last}`
}

/** Formats ascending slot numbers as `slot 4` or `slots 4, 9`. */
export const formatSlots = (slots: readonly number[]): string =>
  `${slots.length === 1 ? 'slot' : 'slots'} ${formatSlotNumbers(slots)}`

// The records of a group's log, and the bank accounts that they change

/** Identifies a transaction by the client's request, so that a retry is the same transaction. */
export interface TxnKey {
  readonly session: string
  readonly serial: number
}

/** A transfer between accounts that Paxos groups store. Groups are numbered from 1. */
export interface Txn extends TxnKey {
  /** The client's operation id. */
  readonly id: string
  readonly client: NodeId
  readonly name: string
  /** The amount to add to each account. It is negative for the payer. */
  readonly changes: Amounts
  /** The participating groups in ascending order. The first one coordinates. */
  readonly groups: readonly number[]
}

export type Amounts = Readonly<Record<string, number>>
export type Outcome = 'commit' | 'abort'

export interface TxnRecord {
  readonly kind: 'prepare' | Outcome
  readonly id: string
  readonly txn: Txn
  /** The new balances of this group's accounts, computed while they were locked. */
  readonly writes: Amounts
}

/** A map from transactions to values. An update does not copy the earlier transactions. */
export type TxnMap<T> = Readonly<Record<string, ChunkedList<T | null>>>

export function getFromTxnMap<T>(map: TxnMap<T>, { session, serial }: TxnKey): T | undefined {
  const list = map[session]
  return (list && chunkedListAt(list, serial - 1)) ?? undefined
}

export const setInTxnMap = <T>(map: TxnMap<T>, { session, serial }: TxnKey, value: T): TxnMap<T> => ({
  ...map,
  [session]: setSparseListItem(map[session] ?? emptyChunkedList(), serial, value),
})

/** The state machine of one group. It is determined by the group's log alone. */
export interface Shard {
  readonly balances: Amounts
  /** The PREPARE records that have no outcome yet. */
  readonly prepared: readonly TxnRecord[]
  readonly outcomes: TxnMap<Outcome>
}

const OPENING_BALANCE = 1000
const CODE_POINT_OF_A = 65

/** Returns one account per group: A, B, C, … A single group stores both A and B. */
export const listAccounts = (groupCount: number): readonly string[] =>
  Array.from({ length: Math.max(2, groupCount) }, (_, i) => String.fromCodePoint(CODE_POINT_OF_A + i))

export const getGroupOfAccount = (account: string, groupCount: number): number =>
  (listAccounts(groupCount).indexOf(account) % groupCount) + 1

export function createShard(group: number, groupCount: number): Shard {
  const accounts = listAccounts(groupCount).filter((account) => getGroupOfAccount(account, groupCount) === group)
  const balances = Object.fromEntries(accounts.map((account) => [account, OPENING_BALANCE]))
  return { balances, prepared: [], outcomes: {} }
}

/**
 * Parses a transfer such as `A>B` or `A>B,C`, in which the payer pays `amount` to each payee. If the key has no `>`, A
 * pays every other account. Returns `undefined` if the accounts or the amount are invalid.
 */
export function parseChanges(key: string, amount: unknown, groupCount: number): Amounts | undefined {
  const known = listAccounts(groupCount)
  const accounts = key.includes('>') ? key.split(/[>,]/).map((name) => name.trim().toUpperCase()) : known

  const areAccountsValid = accounts.every((name, i) => known.includes(name) && accounts.indexOf(name) === i)
  const isAmountValid = typeof amount === 'number' && Number.isSafeInteger(amount) && amount > 0
  if (!areAccountsValid || !isAmountValid) return undefined

  const total = amount * (accounts.length - 1)
  return Object.fromEntries(accounts.map((name, i) => [name, i === 0 ? -total : amount]))
}

export function findPayer({ changes }: Txn): string {
  const debit = Object.entries(changes).find(([, change]) => change < 0)
  return debit?.[0] ?? ''
}

export const sumAmounts = (amounts: Amounts): number => sum(Object.values(amounts))

export const formatBalances = (balances: Amounts): string =>
  Object.entries(balances)
    .map(([account, balance]) => `${account}=${balance}`)
    .join(', ')

export const formatGroups = (groups: readonly number[]): string =>
  groups.map((group) => `G${group}`).join(groups.length > 2 ? ', ' : ' and ')
