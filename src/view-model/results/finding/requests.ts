import type { Message } from '#core/engine/protocol.ts'
import type { UndeliveredMessage } from '#core/engine/protocol/results.ts'
import { getAddedInterventions, hasSameJsonText } from '#core/engine/scenario/user-edits.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { wasResponseAwaited, type OperationRecord } from '#core/engine/world.ts'
import { groupBy } from '#lib/lists.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { isReadOnlyOp } from '#view-model/scene/text/requests.ts'
import type { Comparison } from './comparison.ts'
import { getEvidenceTime, type Finder, type Finding } from './finding.ts'
import { getCause, getUndeliveredAfter, type Observation } from './observed-run.ts'

/** The results that clients see. Requests are paired by their ids. */

/** Returns the requests that are open at the fault or follow it, as they are at the end. */
export const getRequests = ({ run, from, dueAt }: Comparison): readonly OperationRecord[] =>
  run
    .worldAt(run.to)
    .operations.filter(
      (request) => wasResponseAwaited(request) && (request.returnedAt ?? run.to) >= from && request.calledAt <= dueAt,
    )

const getRequestsById = memoizeWeak(
  ({ worldAt, to }: Observation) => new Map(worldAt(to).operations.map((request) => [request.op.id, request])),
)

export const findCounterpart = ({ op }: OperationRecord, other: Observation) => getRequestsById(other).get(op.id)

export const hasResponse = ({ outcome }: OperationRecord): boolean => outcome === 'ok' || outcome === 'failed'

/** Returns the undelivered messages of a request. Those of servers come first, because they say more. */
function getUndeliveredOfRequest(request: OperationRecord, { run, history, from }: Comparison) {
  const { callId, calledAt, client, returnedAt = Infinity } = request
  const earlier = calledAt < from ? getUndeliveredAfter(history, callId).filter(({ at }) => at < from) : []
  const later = getUndeliveredAfter(run, callId).filter(({ send }) => earlier.every((lost) => lost.send !== send))

  // A message that was sent with the response, or after it, is not its cause.
  const responseStep = findResponseStep(request, run)
  const messages = [...earlier, ...later].filter(
    ({ at, send }) => at <= returnedAt && (run.source.timeline.trace[send]?.step ?? 0) < responseStep,
  )
  return messages.toSorted((a, b) => Number(a.from === client) - Number(b.from === client))
}

/** Returns the step in which the message was sent that ends a request. Infinity if it is open, or has timed out. */
function findResponseStep({ op }: OperationRecord, run: Observation): number {
  const end = run.events.find((event) => event.kind === 'return' && event.op === op.id)
  const arrival = run.events.find(({ kind, step }) => kind === 'deliver' && step === end?.step)
  return (arrival && getCause(run, arrival)?.step) ?? Infinity
}

/** If many changed requests have the same outcome, the first ones stand for the others. */
const MAX_COMPARED_REQUESTS = 30

/** Returns true if a request does not end as it does in the baseline, or ends noticeably later. */
function hasChanged(request: OperationRecord, { baseline, second }: Comparison): boolean {
  const expected = findCounterpart(request, baseline)
  if (!expected || !hasResponse(expected)) return false

  const delay = (request.returnedAt ?? Infinity) - (expected.returnedAt ?? 0)
  return request.outcome !== expected.outcome || !hasSameJsonText(request.value, expected.value) || delay >= second
}

export const findRequestChanges: Finder = (comparison) => {
  const requests = getRequests(comparison)
  // After a repair, a request that was lost earlier does not show that the system is still blocked.
  const isOutdated = ({ calledAt, client }: OperationRecord) =>
    comparison.isRepair &&
    calledAt < comparison.from &&
    requests.some((later) => later.client === client && later.calledAt > calledAt)
  const changed = requests.filter((request) => hasChanged(request, comparison) && !isOutdated(request))
  const byOutcome = groupBy(changed, ({ outcome }) => outcome)
  return [...byOutcome.values()]
    .flatMap((alike) => alike.slice(0, MAX_COMPARED_REQUESTS))
    .toSorted((a, b) => a.callId - b.callId)
    .flatMap((request) => compareRequest(request, comparison))
}

/** Returns true if a request has been added after the action. Those of the opening do not count. */
export const hasLaterRequest = ({ plan, action }: Comparison): boolean =>
  getAddedInterventions(plan).some((entry) => entry.do === 'op' && entry.atMs >= action.atMs)

/** Returns the one of `requests` that has led to the delayed message. */
export function findRequestOfDelayed(requests: readonly OperationRecord[], { run, delayed }: Comparison) {
  let event: TraceEvent | undefined = delayed && run.source.timeline.trace[delayed.send]
  while (event && event.kind !== 'call') event = getCause(run, event)
  return requests.find(({ callId }) => callId === event?.id)
}

function compareRequest(request: OperationRecord, comparison: Comparison): readonly Finding[] {
  const { baseline, previous, from, isRepair, second } = comparison
  const expected = findCounterpart(request, baseline) ?? request
  const undelivered = getUndeliveredOfRequest(request, comparison)
  if (!hasResponse(request)) {
    // Later requests say more about the action than one whose message was lost before it.
    const wasLostEarlier = request.calledAt < from && undelivered.every(({ at }) => at < from)
    const isBesideThePoint = wasLostEarlier && comparison.action.do !== 'hold' && hasLaterRequest(comparison)
    return isBesideThePoint ? [] : [findMissingResponse(request, expected, undelivered, comparison)]
  }

  const at = request.returnedAt ?? Infinity
  const about = { at, request, nodes: [request.client], undelivered }
  if (request.outcome === 'failed' && expected.outcome === 'ok')
    return [{ ...about, kind: 'rejected', fact: { is: 'failure', request } }]

  const other = findCounterpart(request, previous)
  if (isRepair || request.outcome !== 'ok' || other?.outcome !== 'ok') return []

  // A protocol may dismiss the other value. The request is then still late.
  const differences: Finding[] = []
  if (!request.op.txn && !hasSameJsonText(request.value, other.value))
    differences.push({ ...about, kind: 'different-result', fact: { is: 'otherValue', request, usual: other.value } })

  const by = at - (other.returnedAt ?? at)
  if (by >= second)
    differences.push({ ...about, kind: 'delayed', fact: { is: 'late', work: { is: 'success', request }, by } })
  return differences
}

function findMissingResponse(
  request: OperationRecord,
  expected: OperationRecord,
  undelivered: readonly UndeliveredMessage[],
  comparison: Comparison,
): Finding {
  const { client, returnedAt, late } = request
  const about = { request, nodes: [client] }
  if (late && returnedAt !== undefined)
    return { ...about, kind: 'outcome-unknown', at: returnedAt, undelivered, fact: { is: 'timeout', request } }

  const isAbout = (message: Message) => !('id' in message) || message.id === request.op.id
  const lostResponses = undelivered.filter(
    ({ to, message }) => to === client && message.type === 'response' && isAbout(message),
  )
  const isInDoubt = lostResponses.length > 0 && !isReadOnlyOp(request.op, comparison.plan.protocol)
  const reasons = lostResponses.length > 0 ? lostResponses : undelivered

  // The result shows once the response is overdue, and the run has shown why.
  const overdueAt = request.calledAt + (expected.returnedAt ?? 0) - expected.calledAt
  const at = Math.max(Math.min(overdueAt, returnedAt ?? Infinity), getEvidenceTime(reasons, comparison))
  const kind = isInDoubt ? 'outcome-unknown' : 'blocked'
  return { ...about, kind, at, undelivered: reasons, fact: { is: 'noResponse', request } }
}
