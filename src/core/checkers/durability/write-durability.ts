import type { RunStepReducer, Micros, NodeId, NodeState, Op } from '#core/engine/protocol.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import type { DurabilityStatus } from '#lib/durability-status.ts'
import type { CheckerInput } from '../checker.ts'
import {
  findLatestDiscardByWrite,
  getWriteDiscardCauses,
  type StoredWritesChangeStep,
  type StoredWritesHistory,
  listStoredWriteChanges,
} from '../reducers/stored-writes.ts'
import { isAcknowledgedWrite, isOverwritingOpKind, createOpKindLookup } from '../operation-predicates.ts'
import { isEntryLiveOnReplica } from '../reducers/stored-writes-diff.ts'

export interface WriteDurability {
  /** The number of running servers that store the write and have not rolled it back. */
  readonly copies: number
  readonly targetCopies: number
  readonly liveOn: readonly NodeId[]
  /** Servers that have the write only on a crashed disk or as a rolled-back copy. */
  readonly inactiveOn: readonly NodeId[]
  /** Set if some server once had the write and none has it now. */
  readonly isGone?: true
  /**
   * The status of the write.
   * - `none`: never acknowledged, so nothing is guaranteed.
   * - `atRisk`: one more fault may lose it. With no live copy it is out of reach: on a crashed server or in flight.
   * - `lost`: all copies were discarded, or none reappears in the simulated recovery after the end of the run.
   * - `overwritten`: replaced by a later write to the same register, which is not a loss. A write that vanished with
   * its server, or before the later write arrived, counts as `lost`.
   */
  readonly status: 'none' | 'overwritten' | Exclude<DurabilityStatus, 'outOfReach'>
  /** For a lost write, the event that removed it from the last running server. Unset if none ever stored it. */
  readonly lostBy?: StoredWritesChangeStep['event']
  /** The time from which the write counts as lost, because it could no longer reappear. */
  readonly lostAt?: Micros
  /** For a lost write, the time when the last server discarded it, or when it was acknowledged if that is later. */
  readonly discardedAt?: Micros
  /** Set if the write is lost although a crashed server's disk or an in-flight message still contains it. */
  readonly isOutOfReach?: true
  /**
   * Why a write that running servers still store is at risk at the end of the run.
   * - `recovery`: it is lost once all faults end.
   * - `splitBrain`: separate clusters remain after that, and one lacks it.
   * - `readRepair`: an earlier write has a higher version, so the next read can overwrite it.
   */
  readonly threat?: 'recovery' | 'splitBrain' | 'readRepair'
  /** Set if simulating recovery from all faults hit its step limit before every replica had the write. */
  readonly isUndecided?: true
}

interface CopyHolders {
  readonly live: NodeId[]
  readonly inactiveOn: NodeId[]
  /** True if a server that is down has the write on disk, so a restart may bring it back. */
  mayReturn: boolean
}

const NO_HOLDERS: CopyHolders = { live: [], inactiveOn: [], mayReturn: false }

export type DurabilityByWrite = ReadonlyMap<string, WriteDurability>

/** Returns the ids of the acknowledged writes that are at risk because the replicas have diverged. */
export const findDivergedWrites = (writes: DurabilityByWrite): readonly string[] =>
  [...writes].flatMap(([op, { status, threat }]) => (status === 'atRisk' && threat ? [op] : []))

export function getWriteDurability(
  input: CheckerInput,
  reducer: RunStepReducer<StoredWritesHistory>,
): DurabilityByWrite {
  const { operations, protocol } = input
  const changeLog = input.stateOf(reducer)
  const kindOf = createOpKindLookup(protocol)
  const targetCopiesOf = createTargetCopiesLookup(input)
  const holders = findCopyHolders(input)
  const discardCauses = getWriteDiscardCauses(changeLog)
  const replaced = findReplacedWrites(input, changeLog, holders, discardCauses)
  const writes = new Map<string, WriteDurability>()
  const lost: string[] = []
  const recovered = createLazyRecovery(input, reducer)
  const statusAfterRecovery = (op: string) => recovered?.().writes.get(op)?.status
  const isSettled = changeLog.changedAt <= input.at - input.quietUs
  for (const record of operations) {
    const kind = kindOf(record)
    // Transactions may write nothing or be overwritten, so the isolation checker covers them instead.
    if (kind === undefined || kind === 'read' || kind === 'txn') continue
    const { live, inactiveOn, mayReturn } = holders.get(record.op.id) ?? NO_HOLDERS
    const targetCopies = targetCopiesOf(record.op.key)
    const canReappear = (): boolean => mayReturn || isOpCarriedByMessage(record, input)
    const isReplaced = replaced.has(record.op.id)
    const status = isAcknowledgedWrite(record, kind)
      ? classifyWrite(live.length, targetCopies, isReplaced, () =>
          canReappear() ? statusAfterRecovery(record.op.id) : 'lost',
        )
      : 'none'
    const isLost = status === 'lost'
    if (isLost) lost.push(record.op.id)
    const outOfReach = isLost && canReappear() && { isOutOfReach: true as const }
    const gone = live.length + inactiveOn.length === 0 && discardCauses.has(record.op.id) && { isGone: true as const }
    const isServed = live.length > 0 && (status === 'kept' || status === 'atRisk')
    // Simulating recovery is expensive, so do it only after a fault or if a replica has stopped catching up.
    const mayHaveDiverged = input.hasActiveFault === true || (isSettled && live.length < targetCopies)
    const recovery = isServed && mayHaveDiverged ? recovered?.() : undefined
    const threat = recovery && findThreat(record.op, recovery)
    writes.set(record.op.id, {
      copies: live.length,
      targetCopies,
      liveOn: live,
      inactiveOn,
      status,
      ...gone,
      ...outOfReach,
      ...(threat && { status: 'atRisk', threat }),
      ...(recovery && isUnfinished(record.op, recovery) && { isUndecided: true }),
    })
  }
  for (const [op, lostBy] of findLatestDiscardByWrite(changeLog, lost))
    writes.set(op, { ...(writes.get(op) as WriteDurability), lostBy })
  return writes
}

/** The state some time after the end of the run, with the network healed and all servers running. */
interface Recovery {
  readonly input: CheckerInput
  readonly writes: DurabilityByWrite
  readonly lostByRepair: ReadonlySet<string>
}

/** Returns a memoized function that simulates recovery from all faults, or `undefined` if the run has not ended. */
function createLazyRecovery(
  { at, endsAt, afterRecovery }: CheckerInput,
  reducer: RunStepReducer<StoredWritesHistory>,
): (() => Recovery) | undefined {
  if (at < endsAt || !afterRecovery) return undefined
  let recovery: Recovery | undefined
  return () => {
    if (recovery) return recovery
    const input = afterRecovery()
    const writes = getWriteDurability(input, reducer)
    recovery = { input, writes, lostByRepair: findLostByRepair(input, writes) }
    return recovery
  }
}

/** Returns the writes that read repair would overwrite although no later or concurrent write exists. */
function findLostByRepair(
  { protocol, nodes, config, operations }: CheckerInput,
  writes: DurabilityByWrite,
): ReadonlySet<string> {
  const outdated = new Set(config && protocol.repairOverwrites?.(nodes, config))
  const held = operations.filter(({ op }) => writes.get(op.id)?.copies)
  const lost = held.filter(
    (record) => outdated.has(record.op.id) && !held.some((other) => mayOverwriteWrite(other, record)),
  )
  return new Set(lost.map(({ op }) => op.id))
}

function isUnfinished({ id }: Op, { input, writes }: Recovery): boolean {
  const { status, copies = 0, targetCopies = 0 } = writes.get(id) ?? {}
  return input.at < input.endsAt && status !== 'overwritten' && copies < targetCopies
}

function findThreat(
  { id, key }: Op,
  { input: { nodes, protocol }, writes, lostByRepair }: Recovery,
): WriteDurability['threat'] {
  const { status, liveOn = [] } = writes.get(id) ?? {}
  if (status === 'lost') return 'recovery'
  if (lostByRepair.has(id)) return 'readRepair'
  if (status === 'overwritten' || !protocol.clusterOf) return undefined
  const clustersOf = (servers: readonly NodeState[]) =>
    new Set(servers.flatMap((node) => protocol.clusterOf?.(node) ?? []))
  const all = clustersOf(nodes.filter((node) => protocol.isReplica?.(node, key, nodes) ?? true))
  const holding = clustersOf(nodes.filter((node) => liveOn.includes(node.id)))
  return all.size > 1 && all.size > holding.size ? 'splitBrain' : undefined
}

/** A trace event id that is later than every real one. It stands for "now". */
const LATEST = Number.MAX_SAFE_INTEGER

/** Returns the ids of acknowledged writes that were replaced by a later write or deleted by a client. */
function findReplacedWrites(
  input: CheckerInput,
  changeLog: StoredWritesHistory,
  holders: ReadonlyMap<string, CopyHolders>,
  discardCauses: ReturnType<typeof getWriteDiscardCauses>,
): ReadonlySet<string> {
  if (input.protocol.keepsLog) return new Set()

  const kindOf = createOpKindLookup(input.protocol)
  const registers = new Map<string, OperationRecord>()
  const written: DiscardedWrite[] = []
  const replaced = new Set<string>()
  // With one object per key, a write also replaces values that were added or appended under that key.
  const hasOneObjectPerKey = input.protocol.operations.every(({ of }) => of === undefined)
  for (const record of input.operations) {
    const kind = kindOf(record)
    if (kind === undefined || kind === 'read' || kind === 'txn') continue
    if (isOverwritingOpKind(kind)) registers.set(record.op.id, record)
    const { live, mayReturn } = holders.get(record.op.id) ?? NO_HOLDERS
    const cause = discardCauses.get(record.op.id)
    // A write that no server ever stored was ignored by all of them as outdated.
    const isDiscarded = typeof cause === 'number' || (cause === undefined && live.length === 0 && !mayReturn)
    if (live.length > 1 || !isDiscarded || !isAcknowledgedWrite(record, kind)) continue
    const causeTrace = typeof cause === 'number' ? cause : 0
    const discardTrace = live.length > 0 ? LATEST : Math.max(causeTrace, record.returnId ?? 0)
    if (!isOverwritingOpKind(kind) && isRemovedByClient(record, discardTrace, input)) replaced.add(record.op.id)
    else if (isOverwritingOpKind(kind) || hasOneObjectPerKey) written.push({ record, discardTrace })
  }
  if (written.length === 0) return replaced
  return new Set([...replaced, ...findSupersededDiscardedWrites(written, changeLog, registers)])
}

/** Returns a function that gives the number of servers that should store a key: 1 without replication. */
function createTargetCopiesLookup({ nodes, protocol }: CheckerInput): (key?: string) => number {
  if (protocol.replicates === false) return () => 1
  if (!protocol.isReplica) return () => nodes.length
  const cache = new Map<string | undefined, number>()
  return (key) => {
    const count =
      cache.get(key) ??
      Math.max(
        nodes.filter((node) => protocol.isReplica?.(node, key, nodes)).length,
        ...nodes.map((node) => protocol.replicationFactor?.(node, key ?? '') ?? 0),
      )
    cache.set(key, count)
    return count
  }
}

/** Returns true if a client asked to remove the written value before the trace event `discardTrace`. */
function isRemovedByClient(
  record: OperationRecord,
  discardTrace: number,
  { operations, protocol }: CheckerInput,
): boolean {
  const removals = protocol.operations.filter(({ removes }) => removes)
  return operations.some(
    (other) =>
      removals.some(({ op }) => op === other.op.op) &&
      other.outcome !== 'failed' &&
      other.callId < discardTrace &&
      other.op.key === record.op.key &&
      JSON.stringify(other.op.value) === JSON.stringify(record.op.value) &&
      !precedesInRealTime(other, record),
  )
}

/** Returns true if an in-flight message carries the operation. Assumes that such messages contain its id. */
export const isOpCarriedByMessage = ({ op }: OperationRecord, { inFlight }: CheckerInput): boolean =>
  inFlight.some((message) => JSON.stringify(message).includes(JSON.stringify(op.id)))

/** Classifies an acknowledged write as kept, at risk, overwritten or lost. `live` counts its usable copies. */
function classifyWrite(
  live: number,
  targetCopies: number,
  isReplaced: boolean,
  statusIfUnserved: () => WriteDurability['status'] | undefined,
): WriteDurability['status'] {
  if (live > 1 || (live === 1 && targetCopies === 1)) return 'kept'
  if (isReplaced) return 'overwritten'
  const status = live === 0 ? statusIfUnserved() : undefined
  return status === 'lost' || status === 'overwritten' ? status : 'atRisk'
}

function findCopyHolders({ protocol, nodes }: CheckerInput): ReadonlyMap<string, CopyHolders> {
  const holders = new Map<string, CopyHolders>()
  for (const node of nodes) {
    for (const copy of protocol.replica(node)) {
      if (copy.op === undefined) continue
      let held = holders.get(copy.op)
      if (!held) holders.set(copy.op, (held = { live: [], inactiveOn: [], mayReturn: false }))
      const side = isEntryLiveOnReplica(node, copy) ? held.live : held.inactiveOn
      if (side.at(-1) !== node.id) side.push(node.id)
      held.mayReturn ||= node.up === 'down' && copy.state !== 'undone'
    }
  }
  return holders
}

/** A write that servers discarded. `discardTrace` is the id of the trace event in which the last one did. */
interface DiscardedWrite {
  readonly record: OperationRecord
  readonly discardTrace: number
}

/**
 * Returns the ids of the discarded writes that were overwritten rather than lost: when they were discarded, some server
 * already had a newer write to the same key. `registers` holds all register writes, by operation id.
 */
function findSupersededDiscardedWrites(
  writes: readonly DiscardedWrite[],
  changeLog: StoredWritesHistory,
  registers: ReadonlyMap<string, OperationRecord>,
): ReadonlySet<string> {
  const held = new Map<NodeId, Set<string>>()
  const found = new Set<string>()
  const waiting = writes.toSorted((a, b) => b.discardTrace - a.discardTrace)
  const checkUntil = (trace: number): void => {
    for (let next = waiting.at(-1); next && next.discardTrace < trace; next = waiting.at(-1)) {
      waiting.pop()
      const { record } = next
      const isReplaced = [...held.values()].some((ops) =>
        [...ops].some((op) => mayOverwriteWrite(registers.get(op), record)),
      )
      if (isReplaced) found.add(record.op.id)
    }
  }
  for (const { event, removed, added } of listStoredWriteChanges(changeLog)) {
    checkUntil(event.traceId)
    const ops = held.get(event.node) ?? new Set()
    held.set(event.node, ops)
    // A value on disk still supersedes older values while its server is down.
    if (event.type === 'wipe' || event.type === 'restart') ops.clear()
    else if (event.type !== 'crash') for (const op of removed) ops.delete(op)
    // A copy that is stored under another key overwrites nothing.
    for (const { op, key } of added) if (registers.get(op)?.op.key === key) ops.add(op)
  }
  checkUntil(Infinity)
  return found
}

/** Returns true if `writer` may overwrite `record`: it has the same key, and did not succeed before `record` began. */
function mayOverwriteWrite(writer: OperationRecord | undefined, record: OperationRecord): boolean {
  if (writer === undefined || writer === record || writer.op.key !== record.op.key) return false
  return writer.outcome !== 'ok' || !precedesInRealTime(writer, record)
}

/** Returns true if the first operation returned before the second was invoked. Trace order breaks ties. */
function precedesInRealTime(
  { returnedAt = Infinity, returnId = Infinity }: OperationRecord,
  { calledAt, callId }: OperationRecord,
): boolean {
  return returnedAt < calledAt || (returnedAt === calledAt && returnId < callId)
}
