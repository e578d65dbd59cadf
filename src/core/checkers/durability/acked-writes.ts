import { countWithNoun } from '#lib/format-text.ts'
import type { NodeId, RunStepReducer } from '#core/engine/protocol.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { getDurabilityStatus, durabilityLabels as labels, type DurabilityStatus } from '#lib/durability-status.ts'
import type { Checker, CheckerInput, CheckerFinding } from '../checker.ts'
import {
  listStoredWriteChanges,
  type StoredWritesChangeStep,
  type StoredWritesHistory,
} from '../reducers/stored-writes.ts'
import { findDivergedWrites, type DurabilityByWrite } from './write-durability.ts'
import { isWriteAckedAfterTimeout, createOpKindLookup } from '../operation-predicates.ts'
import { whyNotQuiescent, omitStalledOperations } from '../applicability/quiescence.ts'
import { formatMicrosAsMs, describeWriteLossEvents, describeOperationRecord } from '../verdict-text.ts'

/** Creates a checker that fails if an acknowledged write is lost. It passes only once the run has ended and settled. */
export function createAckedWritesChecker(
  changeReducer: RunStepReducer<StoredWritesHistory>,
  durabilityOf: (input: CheckerInput) => DurabilityByWrite,
): Checker {
  return {
    id: 'acked-writes-survive',
    title: 'Durability of acknowledged writes',
    check(input) {
      const durability = durabilityOf(input)
      const lost = input.operations.filter(({ op }) => durability.get(op.id)?.status === 'lost')
      if (lost.length > 0) return lostFinding(input, lost, durability, input.stateOf(changeReducer))
      const acked = [...durability.values()].filter(({ status }) => status !== 'none').length
      const diverged = findDivergedWrites(durability)
      if (diverged.length > 0) return atRiskFinding(diverged, acked, durability)
      const opsWithStatus = (status: DurabilityStatus) =>
        [...durability].flatMap(([op, write]) => (getDurabilityStatus(write) === status ? [op] : []))
      const outOfReach = opsWithStatus('outOfReach')
      if (input.endsAt === Infinity) return endlessRunFinding(outOfReach)
      const whyPending =
        input.at < input.endsAt
          ? `This guarantee can still be violated until the run ends at ${formatMicrosAsMs(input.endsAt)}.`
          : whyNotQuiescent(omitStalledOperations(input), input.stateOf(changeReducer))
      if (whyPending !== undefined) return { holds: null, why: whyPending }
      const undecided = [...durability].flatMap(([op, { isUndecided }]) => (isUndecided ? [op] : []))
      if (undecided.length > 0) {
        const why = `Some replicas are missing ${countWithNoun(undecided.length, 'acknowledged write')}, and recovery would take too long to simulate. Heal the network and restart all servers to find out whether a write is ${labels.lost}.`
        return { holds: null, why, evidence: { operations: undecided } }
      }
      const singleCopy = opsWithStatus('atRisk')
      const replaced = [...durability.values()].filter(({ status, copies }) => status === 'overwritten' && copies === 0)
      const why = [
        `No acknowledged write is ${labels.lost} (${acked} checked${replaced.length > 0 ? `, ${replaced.length} replaced by later writes` : ''}).`,
        outOfReach.length > 0 &&
          `${countWithNoun(outOfReach.length, 'write')} ${isOrAre(outOfReach)} ${labels.outOfReach} until the servers that store ${itOrThem(outOfReach)} are running again.`,
        singleCopy.length > 0 &&
          `${countWithNoun(singleCopy.length, 'write')} ${isOrAre(singleCopy)} ${labels.atRisk}: ${singleCopy.length === 1 ? 'it' : 'each'} is stored on only one running server.`,
      ]
      const open = [...outOfReach, ...singleCopy]
      const evidence = open.length > 0 ? { operations: open } : {}
      const message = why.filter((sentence) => sentence !== false).join(' ') + describeLateAcks(input, durability)
      return { holds: true, at: input.endsAt, why: message, evidence }
    },
  }
}

/** A run without an end simulates no recovery, so it is not known whether an unavailable write comes back. */
function endlessRunFinding(unavailable: readonly string[]): CheckerFinding {
  if (unavailable.length === 0) return { holds: null, why: `No acknowledged write is ${labels.lost} so far.` }

  const subject = `${countWithNoun(unavailable.length, 'acknowledged write')} ${isOrAre(unavailable)} ${labels.outOfReach}`
  const why = `${subject}, and may be ${labels.lost}: no running server stores ${itOrThem(unavailable)}.`
  return { holds: null, why, evidence: { operations: unavailable } }
}

function atRiskFinding(writes: readonly string[], acked: number, durability: DurabilityByWrite): CheckerFinding {
  const threats = new Set(writes.map((op) => durability.get(op)?.threat))
  const these = writes.length === 1 ? 'this write' : 'these writes'
  const reason = threats.has('splitBrain')
    ? `The servers have split into separate clusters, and not every cluster has ${itOrThem(writes)}.`
    : threats.has('readRepair')
      ? `The replicas have diverged, and read repair can replace ${these} with an older value that has a higher version number.`
      : `The replicas have diverged, and ${these} will be lost once the network is restored and all servers are running.`
  return {
    holds: null,
    isAtRisk: true,
    why: `${writes.length} of ${countWithNoun(acked, 'acknowledged write')} ${isOrAre(writes)} ${labels.atRisk}. ${reason}`,
    evidence: { operations: writes },
  }
}

/** If `event` is a crash, returns all crashes that lost the write `op` at that instant. Otherwise `[event]`. */
function simultaneousWith(
  event: StoredWritesChangeStep['event'],
  op: string,
  changeLog: StoredWritesHistory,
): readonly StoredWritesChangeStep['event'][] {
  if (event.type !== 'crash') return [event]
  const changes = listStoredWriteChanges(changeLog).filter((change) => change.event.at === event.at)
  // The engine crashes a running server before it wipes or removes it.
  const causeOf = (node: NodeId): string => {
    const own = changes.map((change) => change.event).filter((other) => other.node === node)
    if (own.some(({ type }) => type === 'wipe')) return 'wipe'
    return own.some(({ isRemoval }) => isRemoval) ? 'remove' : 'crash'
  }
  const crashes = changes.filter((change) => change.event.type === 'crash' && change.removed.includes(op))
  const nodes = new Set(crashes.map((crash) => crash.event.node))
  return [...nodes].map((node) => ({ ...event, node, type: causeOf(node) }))
}

function lostFinding(
  input: CheckerInput,
  lost: readonly OperationRecord[],
  durability: DurabilityByWrite,
  changeLog: StoredWritesHistory,
): CheckerFinding {
  const timeOf = ({ op }: OperationRecord, field: 'lostAt' | 'discardedAt'): number =>
    durability.get(op.id)?.[field] ?? input.endsAt
  const first = lost.reduce((a, b) => (timeOf(b, 'discardedAt') < timeOf(a, 'discardedAt') ? b : a))
  const event = durability.get(first.op.id)?.lostBy
  const events = event ? simultaneousWith(event, first.op.id, changeLog) : []
  const nodes = events.map(({ node }) => node)
  const detail =
    event === undefined
      ? 'no node ever stored it'
      : `its last live ${nodes.length > 1 ? 'copies' : 'copy'} disappeared when ${describeWriteLossEvents(events)}`
  const name = describeOperationRecord(first)
  const subject =
    lost.length === 1 ? name : `${lost.length} acknowledged writes are ${labels.lost}. The first, ${name},`
  const discards = lost.flatMap(({ op }) => durability.get(op.id)?.lostBy ?? [])
  const deliveries = discards.filter(({ from }) => from !== undefined).map(({ traceId }) => traceId)
  const returned = first.returnedAt ?? first.calledAt
  return {
    holds: false,
    at: Math.min(...lost.map((write) => timeOf(write, 'lostAt'))),
    violatedAt: timeOf(first, 'discardedAt'),
    why: `${subject} was acknowledged at ${formatMicrosAsMs(returned)}${lost.length === 1 ? ` and is ${labels.lost}` : ''}: ${detail}.${describeLateAcks(input, durability)}`,
    evidence: {
      operations: lost.map(({ op }) => op.id),
      ...(event && { nodes }),
      ...(deliveries.length > 0 && { messages: [...new Set(deliveries)] }),
      trace: event?.traceId ?? first.returnId ?? first.callId,
    },
  }
}

const isOrAre = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are')
const itOrThem = ({ length }: readonly string[]): string => (length === 1 ? 'it' : 'them')

function describeLateAcks({ operations, protocol }: CheckerInput, durability: DurabilityByWrite): string {
  const kindOf = createOpKindLookup(protocol)
  const late = operations.filter(
    (record) => durability.has(record.op.id) && isWriteAckedAfterTimeout(record, kindOf(record)),
  ).length
  if (late === 0) return ''
  return ` This does not count ${countWithNoun(late, 'write')} whose OK arrived after the client had stopped waiting.`
}
