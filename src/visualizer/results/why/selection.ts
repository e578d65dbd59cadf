import type { TraceEvent } from '#engine/simulator/trace.ts'
import type { Result } from '../result.ts'
import { findEvidence } from './evidence.ts'
import { findFaultsOfEvent, findFaultsOfResult, findUnanswered, isUnrelatedLoss } from './faults.ts'
import { groupEvents, type Group } from './groups.ts'
import { findRequest, getEffects, getLost, getTrigger, isLost, type History } from './history.ts'
import { findPremises, findReason, getPath } from './premises.ts'
import { withRepairs } from './repairs.ts'
import { describeGroup } from './sentences.ts'

/** The most steps in which a result's causes are told. */
export const MAX_CAUSES = 7
/** How many decisions the steps go back from the evidence. */
const MAX_DEPTH = 4
/** How many events are tried at each depth. */
const MAX_BREADTH = 16
/** A step gets a second note only if it stays this short. */
const MAX_JOINED_WORDS = 26
/** Fewer steps than this also tell of the request that began them. */
const FEW_STEPS = 3

/**
 * Returns the events of at most `room` steps. The result's faults come first, then its evidence, and then the premises
 * of what is told, nearest first. An event is told with the faults that have acted on it, or not at all. Any room that is
 * left goes to the faults of the events that did not fit.
 */
export function selectEvents(result: Result, history: History, room: number): readonly Group[] {
  let told = withRepairs(findFaultsOfResult(result, history), result, history)
  const omittedFaults = new Set<TraceEvent>()

  function add(events: readonly TraceEvent[]): boolean {
    const complete = withRepairs([...told, ...events], result, history)
    const fits = groupEvents(complete, history).length <= room
    if (fits) told = complete
    return fits
  }

  function tell(event: TraceEvent): boolean {
    if (isUnrelatedLoss(event, result, history) || precedesRequest(event, result, history)) return false

    const faults = findFaultsOfEvent(event, told, result, history)
    if (add([event, ...faults])) return true

    for (const fault of faults) omittedFaults.add(fault)
    return false
  }

  let latest = findEvidence(result, history).slice(0, MAX_BREADTH).filter(tell)
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const earlier = interleave(latest.map((event) => goBack(event, result, history)))
    latest = earlier.slice(0, MAX_BREADTH).filter((event) => !isRepetition(event, told) && tell(event))
  }

  for (const fault of omittedFaults) add([fault])
  for (const reason of told.flatMap((event) => findShortReason(event, history) ?? [])) tell(reason)
  for (const call of told.flatMap((event) => getPath(event, history)).filter(({ kind }) => kind === 'call')) {
    if (groupEvents(told, history).length < FEW_STEPS) tell(call)
  }
  return groupEvents(told, history).slice(-room)
}

/** Earlier work does not explain why a response is missing. */
function precedesRequest({ id }: TraceEvent, { kind, subject }: Result, history: History): boolean {
  const request = findRequest(subject.request, history)
  return kind === 'outcome-unknown' && request !== undefined && id < request.callId
}

/** Takes from each list in turn, so that both halves of a violation get their share of the steps. */
function interleave<Item>(lists: readonly (readonly Item[])[]): readonly Item[] {
  const ranked = lists.flatMap((list) => list.map((item, rank) => ({ item, rank })))
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item)
}

function goBack(event: TraceEvent, result: Result, history: History): readonly TraceEvent[] {
  if (result.kind === 'delayed') return []
  // The reason for sending a lost message matters only if a node waits for it.
  if (isLost(event)) return result.kind === 'blocked' ? findPremises(event, history) : []
  if (result.kind === 'failover') return findPremises(event, history)

  return [...findPremises(event, history), ...findUnanswered(event, history), ...findMissedNews(event, result, history)]
}

/** Returns the lost messages that would have brought a decision to the nodes of a violation. */
function findMissedNews(event: TraceEvent, { kind, subject }: Result, history: History): readonly TraceEvent[] {
  if (kind !== 'violation' || event.kind !== 'note') return []

  const lost = getLost(getEffects(getTrigger(event, history), history), history)
  return lost.filter(({ messageId }) => subject.nodes.includes(messageId.to))
}

/** The values that change from one attempt at something to the next. */
const ATTEMPT_VALUES = /Ms$|^(term|epoch|ballot|view|round)$/

function getGist(event: TraceEvent): string {
  if (isLost(event)) return [event.messageId.from, event.messageId.to, event.messageId.type].join()
  if (event.kind !== 'note') return String(event.id)

  const values = Object.entries(event.values).filter(([name]) => !ATTEMPT_VALUES.test(name))
  return [event.node, event.note, ...values].join()
}

const isRepetition = (event: TraceEvent, told: readonly TraceEvent[]): boolean =>
  told.map(getGist).includes(getGist(event))

function findShortReason(event: TraceEvent, history: History): TraceEvent | undefined {
  const reason = findReason(event, history)
  return reason && describeGroup([reason, event], history).split(' ').length <= MAX_JOINED_WORDS ? reason : undefined
}
