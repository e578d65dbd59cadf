import type { Reducer, Micros, NodeId, NodeState, Op } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { WriteStatus } from '../../lib/write-status.ts'
import type { CheckInput } from './checker.ts'
import { lastDiscards, partedWith } from './reducers/discards.ts'
import type { Change, Discards } from './reducers/discards.ts'
import { isAcknowledgedWrite, isRegister, readerOf } from './operations.ts'
import { isLive } from './reducers/replica.ts'
import { replacedAmong, supersedes, wasOverBefore } from './overwritten-writes.ts'
import type { Gone } from './overwritten-writes.ts'

/** What has become of a client's write. */
export interface WriteFate {
  /** How many servers hold a live copy, of how many, and which. */
  readonly copies: number
  readonly of: number
  readonly on: readonly NodeId[]
  /** Who has it only on a dead disk or in a rollback. */
  readonly aside: readonly NodeId[]
  /** Some server had it, though now nobody does. */
  readonly isGone?: true
  /**
   * none: never acknowledged, so nothing was promised. atRisk: acknowledged, and one more fault may lose it; without any live copy it is
   * out of reach: on the disk of a server that is down, or on its way to one. lost: nobody can bring it back; it is discarded, or at the
   * end of the run it stays away though every server is restarted and the network healed.
   * overwritten: a later write to the same register took its place, which is no loss. What went with a server was not replaced, nor was
   * what had gone before the later write came: a loss stays one.
   */
  readonly fate: 'none' | 'overwritten' | Exclude<WriteStatus, 'outOfReach'>
  /** The event that discarded the last live copy of a lost write; missing if no node ever held one. */
  readonly lostBy?: Change['event']
  /** Since when it is lost: the one date that all give it. */
  readonly lostAt?: Micros
  /** When it went, as it turned out: its last live copy was let go of, and it had been acknowledged. */
  readonly wentAt?: Micros
  /** The disk of a server that is down, or a message, still has it, and will not bring it back. */
  readonly isOutOfReach?: true
  /**
   * Set at the end of a run, if running servers hold the write but the replicas have diverged. Its `fate` is then `atRisk`.
   * `recovery`: the write is lost once all faults end. `splitBrain`: separate clusters remain after that, and one of them lacks the write.
   * `readRepair`: an earlier write has a higher version, so the next read can overwrite this write.
   */
  readonly threat?: 'recovery' | 'splitBrain' | 'readRepair'
  /** The simulated recovery reached its step limit before every replica had the write, so the write may or may not survive. */
  readonly isUndecided?: true
}

interface Holders {
  readonly live: NodeId[]
  readonly aside: NodeId[]
  /** Of those set aside, some are on the disk of a server that is down. */
  mayReturn: boolean
}

const NOBODY: Holders = { live: [], aside: [], mayReturn: false }

/** By the operation's id. */
export type WriteFates = ReadonlyMap<string, WriteFate>

/** The ids of the acknowledged writes that are at risk because the replicas have diverged. */
export const divergedWrites = (fates: WriteFates): readonly string[] =>
  [...fates].flatMap(([op, { fate, threat }]) => (fate === 'atRisk' && threat ? [op] : []))

/** The fate of every write of the clients' history. */
export function writeFates(facts: CheckInput, fold: Reducer<Discards>): WriteFates {
  const { operations, protocol } = facts
  const discards = facts.recall(fold)
  const doesOf = readerOf(protocol)
  const keepersOf = keepersByKey(facts)
  const holders = whoHoldsWhat(facts)
  const parted = partedWith(discards)
  const replaced = replacedIn(facts, discards, { holders, parted })
  const fates = new Map<string, WriteFate>()
  const lost: string[] = []
  const recovered = recoveryOf(facts, fold)
  const afterwards = (op: string) => recovered?.().fates.get(op)?.fate
  const isSettled = discards.changedAt <= facts.at - facts.quiet
  for (const record of operations) {
    const does = doesOf(record)
    // A transaction may have written nothing, or only what others have replaced: its level of isolation is judged instead.
    if (does === undefined || does === 'read' || does === 'txn') continue
    const { live, aside, mayReturn } = holders.get(record.op.id) ?? NOBODY
    const of = keepersOf(record.op.key)
    const isReturning = (): boolean => mayReturn || isUnderWay(record, facts)
    const isReplaced = replaced.has(record.op.id)
    const fate = isAcknowledgedWrite(record, does)
      ? fateOf(live.length, of, isReplaced, () => (isReturning() ? afterwards(record.op.id) : 'lost'))
      : 'none'
    const isLost = fate === 'lost'
    if (isLost) lost.push(record.op.id)
    const outOfReach = isLost && isReturning() && { isOutOfReach: true as const }
    const gone = live.length + aside.length === 0 && parted.has(record.op.id) && { isGone: true as const }
    const isServed = live.length > 0 && (fate === 'kept' || fate === 'atRisk')
    // Simulating the recovery is expensive. Without a fault, only a replica that has stopped catching up is a reason for it.
    const mayHaveDiverged = facts.hasActiveFault === true || (isSettled && live.length < of)
    const recovery = isServed && mayHaveDiverged ? recovered?.() : undefined
    const threat = recovery && threatTo(record.op, recovery)
    fates.set(record.op.id, {
      copies: live.length,
      of,
      on: live,
      aside,
      fate,
      ...gone,
      ...outOfReach,
      ...(threat && { fate: 'atRisk', threat }),
      ...(recovery && isUnfinished(record.op, recovery) && { isUndecided: true }),
    })
  }
  for (const [op, lostBy] of lastDiscards(discards, lost)) fates.set(op, { ...(fates.get(op) as WriteFate), lostBy })
  return fates
}

/** The run some time after its end, with the network healed and all servers running. */
interface Recovery {
  readonly facts: CheckInput
  readonly fates: WriteFates
  readonly lostByRepair: ReadonlySet<string>
}

/** Simulates the recovery on the first call. Undefined before the end of the run, or if the run cannot be continued. */
function recoveryOf({ at, endsAt, mended }: CheckInput, fold: Reducer<Discards>): (() => Recovery) | undefined {
  if (at < endsAt || !mended) return undefined
  let recovery: Recovery | undefined
  return () => {
    if (recovery) return recovery
    const facts = mended()
    const fates = writeFates(facts, fold)
    recovery = { facts, fates, lostByRepair: lostByRepairIn(facts, fates) }
    return recovery
  }
}

/** The writes that read repair would overwrite although no server holds a later or concurrent write to their key. */
function lostByRepairIn({ protocol, nodes, config, operations }: CheckInput, fates: WriteFates): ReadonlySet<string> {
  const outdated = new Set(config && protocol.repairOverwrites?.(nodes, config))
  const held = operations.filter(({ op }) => fates.get(op.id)?.copies)
  const lost = held.filter((record) => outdated.has(record.op.id) && !held.some((other) => supersedes(other, record)))
  return new Set(lost.map(({ op }) => op.id))
}

function isUnfinished({ id }: Op, { facts, fates }: Recovery): boolean {
  const { fate, copies = 0, of = 0 } = fates.get(id) ?? {}
  return facts.at < facts.endsAt && fate !== 'overwritten' && copies < of
}

function threatTo({ id, key }: Op, { facts: { nodes, protocol }, fates, lostByRepair }: Recovery): WriteFate['threat'] {
  const { fate, on = [] } = fates.get(id) ?? {}
  if (fate === 'lost') return 'recovery'
  if (lostByRepair.has(id)) return 'readRepair'
  if (fate === 'overwritten' || !protocol.clusterOf) return undefined
  const clustersOf = (servers: readonly NodeState[]) =>
    new Set(servers.flatMap((node) => protocol.clusterOf?.(node) ?? []))
  const all = clustersOf(nodes.filter((node) => protocol.isReplica?.(node, key, nodes) ?? true))
  const holding = clustersOf(nodes.filter((node) => on.includes(node.id)))
  return all.size > 1 && all.size > holding.size ? 'splitBrain' : undefined
}

interface Known {
  readonly holders: ReadonlyMap<string, Holders>
  readonly parted: ReturnType<typeof partedWith>
}

/** After every event of the trace: what is still there is judged by what there is now. */
const LATEST = Number.MAX_SAFE_INTEGER

/** Acknowledged writes that went because of a later one, or of a removal. */
function replacedIn(facts: CheckInput, discards: Discards, { holders, parted }: Known): ReadonlySet<string> {
  const doesOf = readerOf(facts.protocol)
  const registers = new Map<string, OperationRecord>()
  const written: Gone[] = []
  const replaced = new Set<string>()
  // Then a write also takes the place of what was added or appended under its key.
  const isOneThingAKey = facts.protocol.operations.every(({ of }) => of === undefined)
  for (const record of facts.operations) {
    const does = doesOf(record)
    if (does === undefined || does === 'read' || does === 'txn') continue
    if (isRegister(does)) registers.set(record.op.id, record)
    const { live, mayReturn } = holders.get(record.op.id) ?? NOBODY
    const why = parted.get(record.op.id)
    // What no server ever had, all knew to be older.
    const isGivenUp = typeof why === 'number' || (why === undefined && live.length === 0 && !mayReturn)
    if (live.length > 1 || !isGivenUp || !isAcknowledgedWrite(record, does)) continue
    const toldAt = typeof why === 'number' ? why : 0
    const by = live.length > 0 ? LATEST : Math.max(toldAt, record.returnId ?? 0)
    if (!isRegister(does) && isTakenOut(record, by, facts)) replaced.add(record.op.id)
    else if (isRegister(does) || isOneThingAKey) written.push({ record, by })
  }
  if (written.length === 0) return replaced
  return new Set([...replaced, ...replacedAmong(written, discards, registers)])
}

/** On how many servers there is to be a copy. Who holds no copies of others holds the only one. */
function keepersByKey({ nodes, protocol }: CheckInput): (key?: string) => number {
  if (protocol.replicates === false) return () => 1
  if (!protocol.isReplica) return () => nodes.length
  const known = new Map<string | undefined, number>()
  return (key) => {
    const count =
      known.get(key) ??
      Math.max(
        nodes.filter((node) => protocol.isReplica?.(node, key, nodes)).length,
        ...nodes.map((node) => protocol.replicationFactor?.(node, key ?? '') ?? 0),
      )
    known.set(key, count)
    return count
  }
}

/** Somebody had asked for it to be removed by then, and it may have been there. */
function isTakenOut(record: OperationRecord, by: number, { operations, protocol }: CheckInput): boolean {
  const removals = protocol.operations.filter(({ removes }) => removes)
  return operations.some(
    (other) =>
      removals.some(({ op }) => op === other.op.op) &&
      other.outcome !== 'failed' &&
      other.callId < by &&
      other.op.key === record.op.key &&
      JSON.stringify(other.op.value) === JSON.stringify(record.op.value) &&
      !wasOverBefore(other, record),
  )
}

/** Whoever sends a write names its operation. */
export const isUnderWay = ({ op }: OperationRecord, { underWay }: CheckInput): boolean =>
  underWay.some((message) => JSON.stringify(message).includes(JSON.stringify(op.id)))

/** `awayFor`: what becomes of it where no running server has it; undefined: it may come back. */
function fateOf(
  live: number,
  of: number,
  isReplaced: boolean,
  awayFor: () => WriteFate['fate'] | undefined,
): WriteFate['fate'] {
  if (live > 1 || (live === 1 && of === 1)) return 'kept'
  if (isReplaced) return 'overwritten'
  const away = live === 0 ? awayFor() : undefined
  return away === 'lost' || away === 'overwritten' ? away : 'atRisk'
}

/** Who holds which operation's write. */
function whoHoldsWhat({ protocol, nodes }: CheckInput): ReadonlyMap<string, Holders> {
  const holders = new Map<string, Holders>()
  for (const node of nodes) {
    for (const copy of protocol.replica(node)) {
      if (copy.op === undefined) continue
      const held = holders.get(copy.op) ?? { live: [], aside: [], mayReturn: false }
      holders.set(copy.op, held)
      const side = isLive(node, copy) ? held.live : held.aside
      if (side.at(-1) !== node.id) side.push(node.id)
      held.mayReturn ||= node.up === 'down' && copy.state !== 'undone'
    }
  }
  return holders
}
