import { chunkedListAt, emptyChunkedList, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { sum } from '../../../lib/lists.ts'
import { setSparseListItem } from './sparse-list.ts'

/** Identifies a transaction by the client's request, so that a retry is the same transaction. */
export interface GroupTxnKey {
  readonly session: string
  readonly serial: number
}

/** A transfer between accounts that Paxos groups store. Groups are numbered from 1. */
export interface GroupTxn extends GroupTxnKey {
  /** The client's operation id. */
  readonly id: string
  readonly client: NodeId
  readonly name: string
  /** The amount to add to each account. It is negative for the payer. */
  readonly changes: AmountsByAccount
  /** The participating groups in ascending order. The first one coordinates. */
  readonly groups: readonly number[]
}

export type AmountsByAccount = Readonly<Record<string, number>>
export type GroupTxnOutcome = 'commit' | 'abort'

export interface GroupTxnRecord {
  readonly kind: 'prepare' | GroupTxnOutcome
  readonly id: string
  readonly txn: GroupTxn
  /** The new balances of this group's accounts, computed while they were locked. */
  readonly writes: AmountsByAccount
}

/** A map from transactions to values. An update does not copy the earlier transactions. */
export type GroupTxnMap<T> = Readonly<Record<string, ChunkedList<T | null>>>

export function getFromGroupTxnMap<T>(map: GroupTxnMap<T>, { session, serial }: GroupTxnKey): T | undefined {
  const list = map[session]
  return (list && chunkedListAt(list, serial - 1)) ?? undefined
}

export const setInGroupTxnMap = <T>(
  map: GroupTxnMap<T>,
  { session, serial }: GroupTxnKey,
  value: T,
): GroupTxnMap<T> => ({
  ...map,
  [session]: setSparseListItem(map[session] ?? emptyChunkedList(), serial, value),
})

/** The state machine of one group. It is determined by the group's log alone. */
export interface ReplicatedBankShard {
  readonly balances: AmountsByAccount
  /** The PREPARE records that have no outcome yet. */
  readonly prepared: readonly GroupTxnRecord[]
  readonly outcomes: GroupTxnMap<GroupTxnOutcome>
}

const OPENING_BALANCE = 1000

/** Returns one account per group: A, B, C, … A single group stores both A and B. */
export const listAccountNames = (groupCount: number): readonly string[] =>
  Array.from({ length: Math.max(2, groupCount) }, (_, i) => String.fromCodePoint(65 + i))

export const getPaxosGroupOfAccount = (account: string, groupCount: number): number =>
  (listAccountNames(groupCount).indexOf(account) % groupCount) + 1

export const createBankShard = (group: number, groupCount: number): ReplicatedBankShard => ({
  balances: Object.fromEntries(
    listAccountNames(groupCount)
      .filter((account) => getPaxosGroupOfAccount(account, groupCount) === group)
      .map((account) => [account, OPENING_BALANCE]),
  ),
  prepared: [],
  outcomes: {},
})

/**
 * Parses a transfer such as `A>B` or `A>B,C`, in which the payer pays `amount` to each payee. If the key has no `>`, A
 * pays every other account. Returns `undefined` if the accounts or the amount are invalid.
 */
export function parseBankTransfer(key: string, amount: unknown, groupCount: number): AmountsByAccount | undefined {
  const known = listAccountNames(groupCount)
  const accounts = key.includes('>') ? key.split(/[>,]/).map((name) => name.trim().toUpperCase()) : known
  const areValid = accounts.every((name, i) => known.includes(name) && accounts.indexOf(name) === i)
  if (!areValid || typeof amount !== 'number' || !Number.isSafeInteger(amount) || amount <= 0) return undefined
  return Object.fromEntries(accounts.map((name, i) => [name, i === 0 ? -amount * (accounts.length - 1) : amount]))
}

export const findTransferPayer = ({ changes }: GroupTxn): string =>
  Object.entries(changes).find(([, change]) => change < 0)?.[0] ?? ''

export const sumAccountAmounts = (amounts: AmountsByAccount): number => sum(Object.values(amounts))

export const formatAccountBalances = (balances: AmountsByAccount): string =>
  Object.entries(balances)
    .map(([account, balance]) => `${account}=${balance}`)
    .join(', ')

export const formatPaxosGroupNames = (groups: readonly number[]): string =>
  groups.map((group) => `G${group}`).join(groups.length > 2 ? ', ' : ' and ')
