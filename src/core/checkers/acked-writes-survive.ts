import type { NodeId, Reducer } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import { getWriteStatus, writeStatusLabels as words, type WriteStatus } from '../../lib/write-status.ts'
import type { Checker, CheckInput, Finding } from './checker.ts'
import { changesIn, type Change, type Discards } from './reducers/discards.ts'
import { divergedWrites, type WriteFates } from './write-status.ts'
import { isAcknowledgedLate, readerOf } from './operations.ts'
import { whyNotQuiescent, withoutIdle } from './quiescence.ts'
import type { Evidence } from './verdict.ts'
import { atMs, counted, eventsText, operationText } from './strings.ts'

/**
 * Broken as soon as a write is lost. Kept only at the end of a run, and when it has come to rest: until then a copy may still come back
 * or go.
 */
export function ackedWritesSurvive(discards: Reducer<Discards>, fatesOf: (facts: CheckInput) => WriteFates): Checker {
  return {
    id: 'acked-writes-survive',
    title: 'Acknowledged writes survive',
    judge(facts) {
      const fates = fatesOf(facts)
      const lost = facts.operations.filter(({ op }) => fates.get(op.id)?.fate === 'lost')
      if (lost.length > 0) return violated(facts, lost, fates, facts.recall(discards))
      const acked = [...fates.values()].filter(({ fate }) => fate !== 'none').length
      const diverged = divergedWrites(fates)
      if (diverged.length > 0) return atRisk(diverged, acked, fates)
      const unrest =
        facts.at < facts.endsAt
          ? `Until the end, at ${atMs(facts.endsAt)}, it can still break.`
          : whyNotQuiescent(withoutIdle(facts), facts.recall(discards))
      if (unrest !== undefined) return { holds: null, why: unrest }
      const undecided = [...fates].flatMap(([op, { isUndecided }]) => (isUndecided ? [op] : []))
      if (undecided.length > 0) {
        const why = `Some replicas lack ${counted(undecided.length, 'acknowledged write')}, and the recovery is too long to simulate. Heal the network and restart all servers to find out whether a write is ${words.lost}.`
        return { holds: null, why, evidence: { operations: undecided } }
      }
      const thatAre = (fate: WriteStatus) => [...fates].flatMap(([op, of]) => (getWriteStatus(of) === fate ? [op] : []))
      const [alone, away] = [thatAre('atRisk'), thatAre('outOfReach')]
      const replaced = [...fates.values()].filter(({ fate, copies }) => fate === 'overwritten' && copies === 0)
      const why = [
        `Of ${counted(acked, 'acknowledged write')} none is ${words.lost}${replaced.length > 0 ? `; later ones replaced ${replaced.length}` : ''}.`,
        away.length > 0 &&
          `${away.length} ${isOrAre(away)} ${words.outOfReach} until the servers that have ${itOrThem(away)} run again.`,
        alone.length > 0 &&
          `${alone.length} ${isOrAre(alone)} ${words.atRisk}: only one running server has ${alone.length === 1 ? 'it' : 'each'}.`,
      ]
      const open = [...away, ...alone]
      const evidence = open.length > 0 ? { operations: open } : {}
      const said = why.filter((each) => each !== false).join(' ') + notCounted(facts, fates)
      return { holds: true, at: facts.endsAt, why: said, evidence }
    },
  }
}

function atRisk(writes: readonly string[], acked: number, fates: WriteFates): Finding {
  const threats = new Set(writes.map((op) => fates.get(op)?.threat))
  const these = writes.length === 1 ? 'this write' : 'these writes'
  const reason = threats.has('splitBrain')
    ? `The servers have split into separate clusters, and not every cluster has ${itOrThem(writes)}.`
    : threats.has('readRepair')
      ? `The replicas have diverged, and a repair can replace ${these} with an earlier value that has a higher version.`
      : `The replicas have diverged, and ${these} will be lost if the run continues with the network healed and all servers running.`
  return {
    holds: null,
    isAtRisk: true,
    why: `${writes.length} of ${counted(acked, 'acknowledged write')} ${isOrAre(writes)} ${words.atRisk}. ${reason}`,
    evidence: { operations: writes },
  }
}

/** The crashes in which servers lost their copy of `op` at the same time as `event`, in order. Just `event` if it is no crash. */
function simultaneousWith(event: Change['event'], op: string, discards: Discards): readonly Change['event'][] {
  if (event.type !== 'crash') return [event]
  const changes = changesIn(discards).filter((change) => change.event.at === event.at)
  // The engine crashes a running server before it wipes or removes it.
  const causeOf = (node: NodeId): string => {
    const own = changes.map((change) => change.event).filter((each) => each.node === node)
    if (own.some(({ type }) => type === 'wipe')) return 'wipe'
    return own.some(({ isRemoval }) => isRemoval) ? 'remove' : 'crash'
  }
  const crashes = changes.filter((change) => change.event.type === 'crash' && change.gone.includes(op))
  const nodes = new Set(crashes.map((crash) => crash.event.node))
  return [...nodes].map((node) => ({ ...event, node, type: causeOf(node) }))
}

function violated(facts: CheckInput, lost: readonly OperationRecord[], fates: WriteFates, discards: Discards): Finding {
  const dateOf = ({ op }: OperationRecord, date: 'lostAt' | 'wentAt'): number =>
    fates.get(op.id)?.[date] ?? facts.endsAt
  const first = lost.reduce((a, b) => (dateOf(b, 'wentAt') < dateOf(a, 'wentAt') ? b : a))
  const event = fates.get(first.op.id)?.lostBy
  const events = event ? simultaneousWith(event, first.op.id, discards) : []
  const nodes = events.map(({ node }) => node)
  const how =
    event === undefined
      ? 'no node ever held a copy'
      : `its last live ${nodes.length > 1 ? 'copies' : 'copy'} went when ${eventsText(events)}`
  const name = operationText(first)
  const who =
    lost.length === 1 ? name : `${lost.length} acknowledged writes are ${words.lost}; the first of them, ${name},`
  const returned = first.returnedAt ?? first.calledAt
  return {
    holds: false,
    at: Math.min(...lost.map((write) => dateOf(write, 'lostAt'))),
    brokeAt: dateOf(first, 'wentAt'),
    why: `${who} was acknowledged at ${atMs(returned)}${lost.length === 1 ? ` and is ${words.lost}` : ''}: ${how}.${notCounted(facts, fates)}`,
    evidence: {
      operations: lost.map(({ op }) => op.id),
      ...(event && { nodes }),
      ...messagesOf(lost, fates),
      trace: event?.traceId ?? first.returnId ?? first.callId,
    },
  }
}

const isOrAre = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are')
const itOrThem = ({ length }: readonly string[]): string => (length === 1 ? 'it' : 'them')

function notCounted({ operations, protocol }: CheckInput, fates: WriteFates): string {
  const doesOf = readerOf(protocol)
  const late = operations.filter(
    (record) => fates.has(record.op.id) && isAcknowledgedLate(record, doesOf(record)),
  ).length
  if (late === 0) return ''
  return ` Not counted: ${counted(late, 'write')} whose OK came after ${late === 1 ? 'its' : 'their'} client had gone on.`
}

/** The arrivals on which a node let go of a last copy. */
function messagesOf(lost: readonly OperationRecord[], fates: WriteFates): Evidence {
  const arrivals = lost.flatMap(({ op }) => {
    const event = fates.get(op.id)?.lostBy
    return event?.from === undefined ? [] : [event.traceId]
  })
  return arrivals.length === 0 ? {} : { messages: [...new Set(arrivals)] }
}
