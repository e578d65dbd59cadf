import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import type { UndeliveredMessage } from '#core/engine/protocol/results.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import type { Comparison } from './comparison.ts'
import { getEvidenceTime, type Finder, type Finding } from './finding.ts'
import { findFirstOutput, getMilestones } from './milestones.ts'
import { findConvergence } from './replicas.ts'
import { findCounterpart, findRequestOfDelayed, getRequests, hasLaterRequest, hasResponse } from './requests.ts'

/** The results `tolerated` and `recovered`. Each needs work that the run has completed, so that it is never a guess. */

export const findHarmless: Finder = (comparison) => {
  if (comparison.isOtherEdit) return []
  const finding = comparison.isRepair ? findRecovery(comparison) : findTolerance(comparison)
  return finding ? [finding] : []
}

/** Returns a request that gets no response without the repair, if none was added to show its effect. */
function findUnblocked(requests: readonly OperationRecord[], comparison: Comparison) {
  const { isRepair, previous } = comparison
  if (!isRepair || hasLaterRequest(comparison)) return undefined
  return requests.find((request) => {
    const other = findCounterpart(request, previous)
    return other && !hasResponse(other)
  })
}

/** Returns when a later partition or heal ends a partition. A request after that has not met it. */
function findEndOfFault({ plan, action }: Comparison): Micros {
  const later = action.do === 'partition' ? plan.script.filter(({ atMs }) => atMs > action.atMs) : []
  const end = later.find((entry) => entry.do === 'partition' || (entry.do === 'heal' && entry.from === undefined))
  return end ? msToMicros(end.atMs) : Infinity
}

/** Returns a request that succeeds, or else the first milestone. `at` is when all the work is complete. */
function findCompletedWork(comparison: Comparison): Omit<Finding, 'kind'> | undefined {
  const { run, from, dueAt, isRepair } = comparison
  const endsAt = findEndOfFault(comparison)
  const succeeded = getRequests(comparison).filter(({ outcome, calledAt }) => outcome === 'ok' && calledAt < endsAt)
  // The response to an earlier request may have been in flight already, so a new request shows more.
  const isNew = ({ calledAt }: OperationRecord) => isRepair || calledAt >= from
  const isOfMessage = 'sentAtMs' in comparison.action
  const request =
    findRequestOfDelayed(succeeded, comparison) ??
    findUnblocked(succeeded, comparison) ??
    (isOfMessage ? undefined : succeeded.find(isNew)) ??
    succeeded[0]
  if (request)
    return { at: request.returnedAt ?? from, nodes: [request.client], request, fact: { is: 'success', request } }

  return findFirstOutput(getMilestones(run, comparison).filter(({ note }) => note.at >= from && note.at <= dueAt))
}

/** Returns the messages that do not arrive because of the action. */
export function getStoppedMessages({ run, baseline, action }: Comparison): readonly UndeliveredMessage[] {
  if (action.do === 'skew' || action.do === 'drift') return []

  const toKey = ({ from, to, why }: UndeliveredMessage) => `${from} ${to} ${why}`
  const usual = new Set(baseline.undelivered.map(toKey))
  return run.undelivered.filter((lost) => {
    if (lost.why === 'lost') return action.do === 'lossy'
    const isDropped = action.do === 'drop' && lost.why === 'dropped' && lost.to === action.to
    return isDropped || !usual.has(toKey(lost))
  })
}

/** “Tolerated” waits this many seconds of playback after the work for a lost message that it can name. */
const MAX_LOSS_WAIT_SECONDS = 5

function findTolerance(comparison: Comparison): Finding | undefined {
  const { delayed, second } = comparison
  const work = findCompletedWork(comparison)
  if (!work) return undefined

  const stopped = delayed ? [] : getStoppedMessages(comparison)
  const undelivered = stopped.filter(({ at }) => at <= work.at + MAX_LOSS_WAIT_SECONDS * second)
  return { ...work, kind: 'tolerated', at: Math.max(work.at, getEvidenceTime(undelivered, comparison)), undelivered }
}

/** Follows up the fault: did the blocked work finish, or did the replicas converge? */
function findRecovery(comparison: Comparison): Finding | undefined {
  const work = findCompletedWork(comparison)
  const wasBlocked = work?.request !== undefined && work.request.calledAt < comparison.from
  const progress = wasBlocked ? work : (findConvergence(comparison) ?? work)
  return progress && { ...progress, kind: 'recovered' }
}
