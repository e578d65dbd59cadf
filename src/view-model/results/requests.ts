import type { Message } from '#core/engine/protocol.ts'
import type { ComparedResult } from '#core/engine/protocol/results.ts'
import { getAddedInterventions, hasSameJsonText } from '#core/engine/scenario/user-edits.ts'
import { wasResponseAwaited, type OperationRecord } from '#core/engine/world.ts'
import { formatResponseValue, isReadOnlyOp } from '#view-model/scene/text/requests.ts'
import { describeClientRequest } from '#view-model/narration/phrases.ts'
import { createResult, getEvidenceTime, type Comparison, type ResultFinder } from './comparison.ts'
import { getCause, getUndeliveredAfter, type Observation } from './observed-run.ts'

/** The results that clients see. Requests are paired by their ids. */

/** Returns the requests that are open at the fault or follow it, as they are at the end. */
export const getRequests = ({ run, from, dueAt }: Comparison): readonly OperationRecord[] =>
  run
    .worldAt(run.to)
    .operations.filter(
      (request) => wasResponseAwaited(request) && (request.returnedAt ?? run.to) >= from && request.calledAt <= dueAt,
    )

export const findCounterpart = ({ op }: OperationRecord, { worldAt, to }: Observation) =>
  worldAt(to).operations.find((other) => other.op.id === op.id)

export const hasResponse = ({ outcome }: OperationRecord): boolean => outcome === 'ok' || outcome === 'failed'

export const describeRequest = ({ client, op }: OperationRecord, { plan }: Comparison): string =>
  describeClientRequest(client, op, plan)

/** Returns the undelivered messages of a request. Those of servers come first, because they say more. */
function getUndeliveredOfRequest(request: OperationRecord, { run, history, from }: Comparison) {
  const { callId, calledAt, client, returnedAt = Infinity } = request
  const earlier = calledAt < from ? getUndeliveredAfter(history, callId).filter(({ at }) => at < from) : []
  const later = getUndeliveredAfter(run, callId).filter(({ send }) => earlier.every((lost) => lost.send !== send))

  // A message that was sent with the response, or after it, is not its cause.
  const responseStep = findResponseStep(request, run)
  const messages = [...earlier, ...later].filter(
    ({ at, send }) => at <= returnedAt && (run.run.timeline.trace[send]?.step ?? 0) < responseStep,
  )
  return messages.toSorted((a, b) => Number(a.from === client) - Number(b.from === client))
}

/** Returns the step in which the message was sent that ends a request. Infinity if it is open, or has timed out. */
function findResponseStep({ op }: OperationRecord, run: Observation): number {
  const end = run.events.find((event) => event.kind === 'return' && event.op === op.id)
  const arrival = run.events.find(({ kind, step }) => kind === 'deliver' && step === end?.step)
  return (arrival && getCause(run, arrival)?.step) ?? Infinity
}

export const findRequestResults: ResultFinder = (comparison) => {
  const requests = getRequests(comparison)
  // After a repair, a request that was lost earlier does not show that the system is still blocked.
  const isOutdated = ({ calledAt, client }: OperationRecord) =>
    comparison.isRepair &&
    calledAt < comparison.from &&
    requests.some((later) => later.client === client && later.calledAt > calledAt)
  return requests.flatMap((request) => (isOutdated(request) ? [] : compareRequest(request, comparison)))
}

/** Returns true if a request has been added after the action. Those of the opening do not count. */
export const hasLaterRequest = ({ plan, action }: Comparison): boolean =>
  getAddedInterventions(plan).some((entry) => entry.do === 'op' && entry.atMs >= action.atMs)

function compareRequest(request: OperationRecord, comparison: Comparison): readonly ComparedResult[] {
  const { healthy, previous, from, isRepair, second, formatDuration } = comparison
  const expected = findCounterpart(request, healthy)
  if (!expected || !hasResponse(expected)) return []

  const subject = describeRequest(request, comparison)
  const undelivered = getUndeliveredOfRequest(request, comparison)
  const about = { request, nodes: [request.client], undelivered }
  const { returnedAt = Infinity } = request
  if (!hasResponse(request)) {
    // Later requests say more about the action than one whose message was lost before it.
    const wasLostEarlier = request.calledAt < from && undelivered.every(({ at }) => at < from)
    const isBesideThePoint = wasLostEarlier && comparison.action.do !== 'hold' && hasLaterRequest(comparison)
    return isBesideThePoint ? [] : [describeMissingResponse(about, expected, comparison)]
  }
  if (request.outcome === 'failed' && expected.outcome === 'ok')
    return [createResult({ ...about, kind: 'rejected', at: returnedAt, fact: `${subject} fails` }, comparison)]

  // Small differences are compared with the run that has the earlier faults, so that those are not blamed again.
  const other = findCounterpart(request, previous)
  if (isRepair || request.outcome !== 'ok' || other?.outcome !== 'ok') return []

  // A protocol may dismiss the other value. The request is then still late.
  const differences: ComparedResult[] = []
  if (!request.op.txn && !hasSameJsonText(request.value, other.value)) {
    const fact = `${subject} returns ${formatResponseValue(request.value)} instead of ${formatResponseValue(other.value)}`
    differences.push(createResult({ ...about, kind: 'different-result', at: returnedAt, fact }, comparison))
  }
  const delay = returnedAt - (other.returnedAt ?? returnedAt)
  if (delay >= second) {
    const fact = `${subject} succeeds ${formatDuration(delay)} later than without this fault`
    differences.push(createResult({ ...about, kind: 'delayed', at: returnedAt, fact }, comparison))
  }
  return differences
}

function describeMissingResponse(
  about: Pick<ComparedResult, 'nodes' | 'undelivered'> & { readonly request: OperationRecord },
  expected: OperationRecord,
  comparison: Comparison,
): ComparedResult {
  const { request, undelivered } = about
  const { client, returnedAt, late } = request
  const subject = describeRequest(request, comparison)
  const isRead = isReadOnlyOp(request.op, comparison.plan.protocol)
  const doubt = isRead ? '' : `, and ${comparison.names(client)} cannot tell whether it took effect`
  if (late && returnedAt !== undefined)
    return createResult(
      { ...about, kind: 'outcome-unknown', at: returnedAt, fact: `${subject} times out${doubt}` },
      comparison,
    )

  const isAbout = (message: Message) => !('id' in message) || message.id === request.op.id
  const lostResponses = undelivered.filter(
    ({ to, message }) => to === client && message.type === 'response' && isAbout(message),
  )
  const isInDoubt = lostResponses.length > 0 && !isRead
  const reasons = lostResponses.length > 0 ? lostResponses : undelivered

  // The result shows once the response is overdue, and the run has shown why.
  const overdueAt = request.calledAt + (expected.returnedAt ?? 0) - expected.calledAt
  const at = Math.max(Math.min(overdueAt, returnedAt ?? Infinity), getEvidenceTime(reasons, comparison))
  const kind = isInDoubt ? 'outcome-unknown' : 'blocked'
  const fact = `${subject} gets no response${isInDoubt ? doubt : ''}`
  return createResult({ ...about, undelivered: reasons, kind, at, fact }, comparison)
}
