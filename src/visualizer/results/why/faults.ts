import { isSameJsonValue } from '#engine/lib/json-equality.ts'
import type { InterventionKind } from '#engine/simulator/faults/interventions.ts'
import { isSchedulerMove } from '#engine/simulator/network/scheduler-moves.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import { hasTrait } from '#engine/simulator/protocol/note-traits.ts'
import type { TraceEvent, TraceEventOf } from '#engine/simulator/trace.ts'
import type { FaultInterval } from '#visualizer/scene/fault-intervals.ts'
import type { LossMark, Mark } from '#visualizer/scene/highlight.ts'
import { UNSAFE_KINDS, type Result } from '../result.ts'
import {
  findRequest,
  getConsequences,
  getEffects,
  getEntry,
  getEvents,
  getFate,
  getParent,
  getStartOfWait,
  getTrigger,
  isLost,
  type History,
  type LostMessage,
  type Note,
} from './history.ts'
import { listTakeovers } from './leaders.ts'
import { findFaultsOfStall } from './modules.ts'
import {
  blocks,
  findObstacle,
  getActiveFaults,
  getStarts,
  isOfLink,
  isOfNode,
  stopsNode,
  type Link,
} from './obstacles.ts'
import { getPath } from './premises.ts'

/** Finds the faults that the blame or the trace connects to a result. */

/** The blame for a failure of safety comes from runs without each fault, so the trace has little to add. */
const hasExactBlame = ({ kind, faults }: Result): boolean => UNSAFE_KINDS.has(kind) && faults.length > 0

/** A result from a worker has copies of the script's entries. */
const isBlamed = (action: TraceEvent, { faults }: Result, history: History): boolean =>
  faults.some((fault) => isSameJsonValue(fault, getEntry(action, history)))

const isAction = (event: TraceEvent, history: History, ...kinds: InterventionKind[]): boolean =>
  kinds.some((kind) => kind === getEntry(event, history)?.do)

/** Returns the faults that a result is blamed on, and those that its marks point to. */
export function findFaultsOfResult(result: Result, history: History): readonly TraceEvent[] {
  const blamed = history.actions.filter((action) => isBlamed(action, result, history))
  if (hasExactBlame(result)) return blamed

  return [
    ...blamed,
    ...result.marks.flatMap((mark) => findFaultsOfMark(mark, history)),
    ...findDuplications(result, history),
    ...findFaultsOfStall(result, history),
  ]
}

/** Returns the faults that have repeated the request of a violation. */
function findDuplications({ kind, subject }: Result, history: History): readonly TraceEvent[] {
  const request = findRequest(subject.request, history)
  if (kind !== 'violation' || !request) return []

  return getConsequences(request.callId, history)
    .filter((event) => event.kind === 'deliver')
    .filter(({ messageId }) => messageId.from === request.client && messageId.copy > 0)
    .flatMap((copy) => findFaultsOfDelivery(copy, history))
}

function findFaultsOfMark(mark: Mark, history: History): readonly TraceEvent[] {
  const now = history.trace.length
  switch (mark.is) {
    case 'message':
      return mark.fate === 'unsent' || mark.fate === 'waiting' ? findObstacle(mark, now, history) : []
    case 'label':
      return getStarts(
        getActiveFaults(now, history).filter((fault) => stopsNode(fault, mark.node)),
        history,
      )
    case 'loss':
      return findWipes(mark, history)
    case 'conflict':
      return []
  }
}

/** A wipe of the last copy loses a write only after those of the other copies. */
function findWipes({ response = Infinity, event = -1 }: LossMark, history: History): readonly TraceEvent[] {
  const wipes = history.actions.filter((action) => isAction(action, history, 'wipe'))
  return wipes.some(({ id }) => id === event) ? wipes.filter(({ id }) => response < id && id <= event) : []
}

/** Returns true for a message that was stopped by a fault that the result does not need, or that is over by then. */
export function isUnrelatedLoss(event: TraceEvent, result: Result, history: History): boolean {
  if (!isLost(event)) return false
  if (getFate(event) === 'blocked' && findCauseOfLoss(event, history).length === 0) return true
  if (!hasExactBlame(result)) return false
  if (getFate(event) === 'dropped') return !result.faults.some((fault) => fault.do === 'drop' || 'reaching' in fault)

  return findCauseOfLoss(event, history).some((fault) => !isBlamed(fault, result, history))
}

/** Returns the faults that have acted on `event`. `others` are the events that are told with it. */
export function findFaultsOfEvent(event: TraceEvent, others: readonly TraceEvent[], result: Result, history: History) {
  if (isLost(event)) return findCauseOfLoss(event, history)
  if (hasExactBlame(result)) return findCauseOfSplit(event, result, history)

  const found = [
    ...findCauseOfRestart(event, history),
    ...findCauseOfTimeout(event, history),
    ...findCauseOfTakeover(event, history),
    ...findFaultsOnPath(event, history),
    ...(UNSAFE_KINDS.has(result.kind) ? findFaultsOfState(event, others, history) : []),
  ]
  return found.filter((fault) => !isSchedulerMove(history.plan, getEntry(fault, history)))
}

/** The blamed faults would be enough, but in this run another one may have cut off the former leader. */
function findCauseOfSplit(event: TraceEvent, { kind }: Result, history: History): readonly TraceEvent[] {
  if (kind !== 'split-brain') return []

  return findCauseOfTakeover(event, history).filter((fault) => isAction(fault, history, 'partition', 'cut'))
}

const findFaultsOnPath = (event: TraceEvent, history: History): readonly TraceEvent[] =>
  getPath(event, history).flatMap((hop) => (hop.kind === 'deliver' ? findFaultsOfDelivery(hop, history) : []))

/** A dropped message is told as its own fault, unless its sender crashed while sending. */
function findCauseOfLoss(lost: LostMessage, history: History): readonly TraceEvent[] {
  const { id, cause, messageId } = lost
  const why = getFate(lost)
  if (why === 'dropped') return getEvents([cause], history).filter((event) => isAction(event, history, 'crash'))

  const explains = (fault: FaultInterval) => {
    if (why === 'refused') return fault.kind === 'down' && stopsNode(fault, messageId.to)
    if (why === 'waiting' && stopsNode(fault, messageId.to)) return true
    return why === 'lost' ? isOfLink(fault, messageId, 'lossy') : blocks(fault, messageId)
  }
  const faults = getActiveFaults(id, history).filter(explains)
  return getStarts(faults.slice(0, 1), history)
}

function findCauseOfRestart(event: TraceEvent, history: History): readonly TraceEvent[] {
  const trigger = getTrigger(event, history)
  if (trigger.kind !== 'start' || !trigger.isRestart) return []

  const crashes = history.faults.filter(({ endedBy }) => endedBy === trigger.id)
  return [...getStarts(crashes, history), ...getEvents([trigger.cause], history)]
}

/** Returns the messages that a node sent when it started the timer of `event`, and that were lost before the timeout. */
export function findUnanswered(event: TraceEvent, history: History): readonly LostMessage[] {
  const timer = getTrigger(event, history)
  const start = getStartOfWait(timer, history)
  if (event.kind !== 'note' || !start || !hasTrait(event, 'silence', history.plan.protocol)) return []

  // An acknowledgement expects no response.
  const sender = start.kind === 'deliver' ? start.messageId.from : undefined
  const sends = getEffects(start, history).filter((effect) => effect.kind === 'send' && effect.messageId.to !== sender)
  const isOfWait = (lost: LostMessage) => {
    const trigger = getTrigger(lost, history)
    const isReply = lost.messageId.to === event.node && trigger.kind === 'deliver'
    return sends.some(({ id }) => id === (isReply ? trigger.send : lost.send))
  }
  return history.lost.filter((lost) => timer.cause < lost.id && lost.id < timer.id && isOfWait(lost))
}

function findCauseOfTimeout(event: TraceEvent, history: History): readonly TraceEvent[] {
  const timer = getTrigger(event, history)
  if (event.kind !== 'note' || timer.kind !== 'timer' || !hasTrait(event, 'silence', history.plan.protocol)) return []

  const peer = findAwaitedPeer(event, timer, history)
  const obstacles = peer === undefined ? [] : findObstacle({ from: peer, to: timer.node }, timer.id, history)
  return obstacles.length > 0 ? obstacles : findFaultsOfTimer(timer, history)
}

/** A node waits for the nodes that its note names, or else for the one whose message last started the timer. */
function findAwaitedPeer({ values }: Note, timer: TraceEvent, history: History): NodeId | undefined {
  const named = history.plan.nodes.find(({ id }) => Object.values(values).includes(id))
  if (named) return named.id

  const start = getParent(timer, history)
  return start?.kind === 'deliver' ? start.messageId.from : undefined
}

/** Returns the pauses and drifts that have shifted a timer while it ran. */
function findFaultsOfTimer({ id, cause, node }: TraceEventOf<'timer'>, history: History): readonly TraceEvent[] {
  const shiftsTimer = (fault: FaultInterval) =>
    isOfNode(fault, node, 'pause', 'drift') && fault.startedBy < id && cause < fault.endedBy
  return getStarts(history.faults.filter(shiftsTimer), history)
}

function findCauseOfTakeover(decision: TraceEvent, history: History): readonly TraceEvent[] {
  const { id } = getTrigger(decision, history)
  const takeovers = listTakeovers(history)
  const next = takeovers.find(({ event }) => event === id)
  const former = takeovers.findLast(({ event, group }) => event < id && group === next?.group)
  if (!next || !former) return []

  const link = { from: former.node, to: next.node }
  const obstacles = findObstacle(link, id, history)
  return obstacles.length > 0 ? obstacles : findCauseOfSilence(link, id, history)
}

/** Returns the fault that has blocked a repeated message, such as a heartbeat, if nothing has crossed the link since. */
function findCauseOfSilence({ from, to }: Link, id: number, history: History): readonly TraceEvent[] {
  const isOnLink = (event: TraceEvent) =>
    event.id < id && 'messageId' in event && event.messageId.from === from && event.messageId.to === to

  const heardId = history.trace.findLast((event) => event.kind === 'deliver' && isOnLink(event))?.id ?? -1
  const missed = history.lost.filter((lost) => lost.id > heardId && isOnLink(lost) && getFate(lost) === 'blocked')
  const repeated = missed.find(({ messageId }, index) => messageId.type === missed[index + 1]?.messageId.type)
  return repeated ? findCauseOfLoss(repeated, history) : []
}

/** Returns true for the delivery of a message that one of the result's faults has slowed or held. */
export function isDelayedByFault(event: TraceEvent, result: Result, history: History): boolean {
  if (event.kind !== 'deliver') return false

  const { send, messageId } = event
  const slows = (fault: FaultInterval) =>
    isOfNode(fault, messageId.to, 'slow') || isOfLink(fault, messageId, 'slowLink')
  const slowdowns = getStarts(getActiveFaults(send, history).filter(slows), history)
  return [...slowdowns, ...findFaultsOfDelivery(event, history)].some((fault) => isBlamed(fault, result, history))
}

/** Returns the faults that have delayed, repeated or altered a message. */
function findFaultsOfDelivery({ id, send, at, messageId }: TraceEventOf<'deliver'>, history: History) {
  const sent = history.trace[send]
  const isLate = sent?.kind === 'send' && at > sent.arrivesAt
  const isAimedAtIt = (action: TraceEventOf<'script'>) => {
    const entry = getEntry(action, history)
    if (!entry || action.id > id) return false
    if (action.nodes[0] !== messageId.from || action.nodes[1] !== messageId.to) return false
    if ('type' in entry && entry.type !== messageId.type) return false

    if (entry.do === 'hold') return isLate
    return entry.do === 'duplicate' ? messageId.copy > 0 : entry.do === 'tamper' && action.id > send
  }

  const pauses = history.faults.filter((fault) => isLate && fault.to === at && isOfNode(fault, messageId.to, 'pause'))
  return [...history.actions.filter(isAimedAtIt).slice(-1), ...getStarts(pauses, history)]
}

/** Returns the faults that have changed what a node knows. */
const findFaultsOfState = (event: TraceEvent, others: readonly TraceEvent[], history: History): readonly TraceEvent[] =>
  event.kind === 'note' ? [...findWrongClocks(event, history), ...findMemoryLosses(event, others, history)] : []

function findWrongClocks(note: Note, history: History): readonly TraceEvent[] {
  if (!hasTrait(note, 'clock', history.plan.protocol)) return []

  // A timestamp can also come from the clock of a client that has written the key.
  const writers = history.requests.filter(({ op }) => op.value !== undefined && op.key === note.values['key'])
  const owners = [note.node, ...writers.map(({ client }) => client)]
  const isWrongClock = (fault: FaultInterval) => owners.some((id) => isOfNode(fault, id, 'skew', 'drift'))
  return getStarts(getActiveFaults(note.id, history).filter(isWrongClock), history)
}

/** Returns the crashes and wipes between two notes of one node that are both told. */
function findMemoryLosses(note: Note, others: readonly TraceEvent[], history: History): readonly TraceEvent[] {
  const own = [note, ...others].filter((other) => other.kind === 'note' && other.node === note.node)
  return history.actions
    .filter((action) => action.nodes[0] === note.node && isAction(action, history, 'crash', 'wipe'))
    .filter((action) => own.some(({ id }) => id < action.id) && own.some(({ id }) => id > action.id))
}
