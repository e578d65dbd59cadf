import { chunkedListAt, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeId, Value } from '../../../core/engine/protocol.ts'
import type { GroupTxnRecord } from './bank-transaction-model.ts'

export interface KeyValueCommand {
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

export const NO_OP_SLOT_VALUE = { kind: 'no-op', id: 'no-op' } as const

/** The value of one instance of Paxos. Two values are the same if their ids are equal. */
export type PaxosSlotValue = KeyValueCommand | GroupTxnRecord | typeof NO_OP_SLOT_VALUE

export interface PaxosSlotEntry {
  readonly ballot: number
  readonly value: PaxosSlotValue
  readonly status: 'accepted' | 'chosen' | 'executed'
  /** Only for the checkers: the value is a repeated command, or a later ballot found its slot free. */
  readonly hasNoEffect?: true
}

/** An acceptor's state of one slot, as it is sent to another server. */
export interface ReportedPaxosSlot {
  readonly slot: number
  readonly ballot: number
  readonly value: PaxosSlotValue
  readonly isChosen: boolean
}

/** The slots from 1 on. `null` is an empty slot. */
export type PaxosSlotLog = ChunkedList<PaxosSlotEntry | null>

export const getPaxosSlot = (log: PaxosSlotLog, slot: number): PaxosSlotEntry | null =>
  chunkedListAt(log, slot - 1) ?? null

export const isSlotKnownChosen = (log: PaxosSlotLog, slot: number): boolean =>
  (getPaxosSlot(log, slot)?.status ?? 'accepted') !== 'accepted'

/** Returns the slot numbers from `first` to `last`, inclusive. */
export function listSlotNumbers(first: number, last: number): number[] {
  const slots: number[] = []
  for (let slot = first; slot <= last; slot++) slots.push(slot)
  return slots
}

/** Formats a value as `x=1`, `read x`, `no-op` or `COMMIT T1`. */
export function formatPaxosSlotValue(value: PaxosSlotValue): string {
  if ('txn' in value) return `${value.kind.toUpperCase()} ${value.txn.name}`
  if (value.kind === 'no-op') return 'no-op'
  return value.kind === 'read' ? `read ${value.key}` : `${value.key}=${String(value.value)}`
}

/** Formats ascending slot numbers as `1–3, 7, 8`. */
export function formatSlotNumbers(slots: readonly number[]): string {
  const runs: [first: number, last: number][] = []
  for (const slot of slots) {
    const run = runs.at(-1)
    if (run?.[1] === slot - 1) run[1] = slot
    else runs.push([slot, slot])
  }
  return runs.map(([a, b]) => (a === b ? `${a}` : `${a}${b === a + 1 ? ', ' : '–'}${b}`)).join(', ')
}

/** Formats ascending slot numbers as `slot 4` or `slots 4, 9`. */
export const formatSlotsWithNoun = (slots: readonly number[]): string =>
  `${slots.length === 1 ? 'slot' : 'slots'} ${formatSlotNumbers(slots)}`
