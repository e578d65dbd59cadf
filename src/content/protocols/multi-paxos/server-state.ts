import * as v from 'valibot'
import { toChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Micros, NodeBootInfo, NodeId, NodeState, Value } from '../../../core/engine/protocol.ts'
import type { ReportedPaxosSlot } from './log.ts'
import { NO_OP_SLOT_VALUE, type PaxosSlotEntry, type PaxosSlotLog, type PaxosSlotValue } from './log.ts'
import {
  createBankShard,
  type AmountsByAccount,
  type GroupTxn,
  type ReplicatedBankShard,
} from './bank-transaction-model.ts'

interface KeyValueStore {
  readonly registers: Readonly<Record<string, Value>>
  /** The latest command of each client session and its result, to answer a retry. */
  readonly sessions: Readonly<Record<string, { readonly serial: number; readonly result: Value }>>
}

interface DurableState {
  /** One promise covers all slots. It is also the ballot of a candidate or leader. */
  readonly promised: number
  readonly log: PaxosSlotLog
  /** The first slot that is not known to be chosen. All earlier slots have been executed. */
  readonly firstUnchosen: number
  readonly executedCount: number
  readonly store: KeyValueStore
  readonly shard: ReplicatedBankShard
}

/** A transaction that a group's leader is working on. The leader's lock table consists of these. */
export interface GroupLeaderTxn {
  readonly txn: GroupTxn
  /** After `waiting` for the lock, a coordinator goes through the next three phases, and a participant the last three. */
  readonly phase: 'waiting' | 'voting' | 'deciding' | 'announcing' | 'preparing' | 'prepared' | 'finishing'
  readonly holdsLock: boolean
  readonly writes: AmountsByAccount
  /** The groups whose vote, acknowledgement or decision is missing. */
  readonly waitingFor: readonly number[]
  readonly retryAt?: Micros
  readonly abortAt?: Micros
}

interface ProposerState {
  readonly promises: readonly { readonly from: NodeId; readonly entries: readonly ReportedPaxosSlot[] }[]
  /** The values that phase 1 determined for open slots, until they are proposed. */
  readonly recovered: readonly { readonly slot: number; readonly value: PaxosSlotValue; readonly isGap: boolean }[]
  /** New values that have no slot yet. */
  readonly queue: readonly PaxosSlotValue[]
  /** The slots that are proposed but not chosen, in ascending order. */
  readonly proposals: readonly { readonly slot: number; readonly acceptedBy: readonly NodeId[] }[]
  readonly nextSlot: number
  /** Without a stable leader: phase 1 has been run for the next command. */
  readonly hasFreshPromises: boolean
  readonly txns: readonly GroupLeaderTxn[]
}

export interface MultiPaxosServerState extends DurableState, ProposerState {
  readonly self: NodeId
  /** The acceptors of this server's log. */
  readonly members: readonly NodeId[]
  /** The members of every group. Empty if there are no transactions. */
  readonly groups: readonly (readonly NodeId[])[]
  /** The number of this server's group, counted from 1. */
  readonly group: number
  /** The presumed leader of each group. */
  readonly groupLeaders: readonly NodeId[]
  readonly clients: readonly NodeId[]
  /** The highest ballot that a NACK has reported. */
  readonly highestSeen: number
  /** The earliest time for the next catch-up request. */
  readonly catchUpAt: Micros
  readonly disk: unknown
}

export type MultiPaxosNode = NodeState<MultiPaxosServerState>

export const IDLE_PROPOSER_STATE: ProposerState = {
  promises: [],
  recovered: [],
  queue: [],
  proposals: [],
  nextSlot: 0,
  hasFreshPromises: false,
  txns: [],
}

const ballotSchema = (min: number) => v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(1e12))

/** Schema of the initial `disk` that a scenario may give to a Multi-Paxos server. */
export const multiPaxosDiskSchema = () =>
  v.pipe(
    v.strictObject({
      promised: v.optional(ballotSchema(0)),
      slots: v.optional(
        v.array(
          v.nullable(
            v.strictObject({
              ballot: ballotSchema(1),
              key: v.optional(v.string()),
              value: v.optional(v.union([v.string(), v.number(), v.boolean()])),
              chosen: v.optional(v.boolean()),
            }),
          ),
        ),
      ),
    }),
    v.check(
      ({ promised = Infinity, slots = [] }) => slots.every((entry) => (entry?.ballot ?? 0) <= promised),
      'a "promised" of at least the highest accepted ballot',
    ),
    v.check(
      ({ slots = [] }) => slots.every((entry) => entry?.key === undefined || entry.value !== undefined),
      'a "value" for every "key"',
    ),
  )

type InitialDisk = v.InferOutput<ReturnType<typeof multiPaxosDiskSchema>>

function parseInitialDisk({ promised, slots = [] }: InitialDisk): Pick<DurableState, 'promised' | 'log'> {
  const entries = slots.map((entry, i): PaxosSlotEntry | null => {
    if (!entry) return null
    const { ballot, key = 'x', value, chosen } = entry
    const id = `disk-${i + 1}-${key}-${String(value)}`
    return {
      ballot,
      value:
        value === undefined
          ? NO_OP_SLOT_VALUE
          : { kind: 'write', id, client: null, session: id, serial: 1, key, value },
      status: chosen ? 'chosen' : 'accepted',
    }
  })
  return { promised: promised ?? Math.max(0, ...slots.map((entry) => entry?.ballot ?? 0)), log: toChunkedList(entries) }
}

/** Divides the servers, in order, into groups whose sizes differ by at most one. */
const divideIntoGroups = (servers: readonly NodeId[], count: number): readonly (readonly NodeId[])[] =>
  Array.from({ length: count }, (_, i) =>
    servers.slice(Math.ceil((i * servers.length) / count), Math.ceil(((i + 1) * servers.length) / count)),
  )

export function initMultiPaxosServer(
  boot: NodeBootInfo<{ readonly algorithm: string; readonly groups: number }>,
): MultiPaxosServerState {
  const { self, members, clients, config } = boot
  const disk = (boot.disk ?? {}) as DurableState | InitialDisk
  const groups = config.algorithm === 'two-phase-commit' ? divideIntoGroups(members, config.groups) : []
  const group = Math.max(1, groups.findIndex((ids) => ids.includes(self)) + 1)
  return {
    self,
    members: groups[group - 1] ?? members,
    groups,
    group,
    groupLeaders: groups.map(([first = self]) => first),
    clients,
    highestSeen: 0,
    catchUpAt: 0,
    disk: boot.disk ?? null,
    firstUnchosen: 1,
    executedCount: 0,
    store: { registers: {}, sessions: {} },
    shard: createBankShard(group, Math.max(1, groups.length)),
    ...('log' in disk ? disk : parseInitialDisk(disk)),
    ...IDLE_PROPOSER_STATE,
  }
}

/** Returns the state to write to disk, if it has changed. Executing a slot also changes the log. */
export function getMultiPaxosStateToPersist(
  server: MultiPaxosServerState,
  patch: Partial<MultiPaxosServerState>,
  { rules }: { readonly rules: { readonly 'promise-is-durable': boolean } },
): DurableState | undefined {
  if (!rules['promise-is-durable'] || (patch.promised === undefined && patch.log === undefined)) return undefined
  return {
    promised: patch.promised ?? server.promised,
    log: patch.log ?? server.log,
    firstUnchosen: patch.firstUnchosen ?? server.firstUnchosen,
    executedCount: patch.executedCount ?? server.executedCount,
    store: patch.store ?? server.store,
    shard: patch.shard ?? server.shard,
  }
}

export const isMultiPaxosLeader = ({ leaf }: MultiPaxosNode): boolean => leaf.path.includes('.leader.')
