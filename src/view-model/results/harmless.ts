import type { ComparedResult, UndeliveredMessage } from '#core/engine/protocol/results.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { plural } from '#lib/format-text.ts'
import { createResult, getEvidenceTime, type Comparison, type ResultFinder } from './comparison.ts'
import { describeWaitForDelayed, findRequestOfDelayed } from './delay.ts'
import { describeMilestones, getMilestones } from './milestones.ts'
import { findFirstTime } from './observed-run.ts'
import { describeRequest, findCounterpart, getRequests, hasLaterRequest, hasResponse } from './requests.ts'
import { findMutualGaps, getGaps, getLostWrites, getVerdict, isSameGap, storesWrite } from './safety.ts'

/** The results `tolerated` and `recovered`. Each needs work that the run has completed, so that it is never a guess. */

export const findHarmlessResult: ResultFinder = (comparison) => {
  const result = comparison.isRepair ? findRecovery(comparison) : findTolerance(comparison)
  return result ? [result] : []
}

type Work = Pick<ComparedResult, 'at' | 'fact' | 'nodes' | 'request' | 'note'>

/** Returns a request that gets no response without the repair, if none was added to show its effect. */
function findUnblocked(requests: readonly OperationRecord[], comparison: Comparison) {
  const { isRepair, previous } = comparison
  if (!isRepair || hasLaterRequest(comparison)) return undefined
  return requests.find((request) => {
    const other = findCounterpart(request, previous)
    return other && !hasResponse(other)
  })
}

/** Returns a request that succeeds, or else the first milestone. `at` is when all the work is complete. */
function findCompletedWork(comparison: Comparison): Work | undefined {
  const { run, from, dueAt } = comparison
  const requests = getRequests(comparison).filter(hasResponse)
  const succeeded = requests.filter(({ outcome }) => outcome === 'ok')
  const request = findRequestOfDelayed(succeeded, comparison) ?? findUnblocked(succeeded, comparison) ?? succeeded[0]
  if (request) {
    const at = request.returnedAt ?? from
    return { at, fact: `${describeRequest(request, comparison)} succeeds`, nodes: [request.client], request }
  }
  const reached = getMilestones(run, comparison).filter(({ note }) => note.at >= from && note.at <= dueAt)
  return describeMilestones(reached, comparison)
}

/** “Tolerated” waits this many seconds of playback after the work for a lost message that it can name. */
const MAX_LOSS_WAIT_SECONDS = 5

function findTolerance(comparison: Comparison): ComparedResult | undefined {
  const { run, healthy, action, delayed, rules } = comparison
  const work = findCompletedWork(comparison)
  if (!work) return undefined
  if (delayed)
    return { ...work, kind: 'tolerated', text: describeWaitForDelayed(work, delayed, comparison), undelivered: [] }

  const isClockFault = action.do === 'skew' || action.do === 'drift'
  const isLostAnyway = ({ from, to, why }: UndeliveredMessage) =>
    why === 'lost'
      ? action.do !== 'lossy'
      : healthy.undelivered.some((other) => other.from === from && other.to === to && other.why === why)
  const undelivered = run.undelivered.filter(
    (lost) => !isClockFault && !isLostAnyway(lost) && lost.at <= work.at + MAX_LOSS_WAIT_SECONDS * comparison.second,
  )
  const at = Math.max(work.at, getEvidenceTime(undelivered, comparison))
  const result = createResult({ ...work, kind: 'tolerated', at, undelivered }, comparison, 'although')
  return isClockFault && rules ? { ...result, text: rules.clocks(comparison) } : result
}

/** Follows up the fault: did the blocked work finish, did the replicas converge, and is every write still there? */
function findRecovery(comparison: Comparison): ComparedResult | undefined {
  const { run, from, formatDuration } = comparison
  const work = findCompletedWork(comparison)
  const convergence = findConvergence(comparison)
  const { request } = work ?? {}
  const wasBlocked = request !== undefined && request.calledAt < from
  const progress = wasBlocked
    ? `${work?.fact} after waiting ${formatDuration((work?.at ?? from) - request.calledAt)}`
    : work?.fact

  const fact = wasBlocked ? progress : (convergence?.fact ?? progress)
  const { at } = (wasBlocked ? work : (convergence ?? work)) ?? {}
  if (fact === undefined || at === undefined) return undefined

  const abandoned = run
    .worldAt(at)
    .operations.findLast(
      (record) =>
        record.calledAt < from && record.calledAt >= comparison.since && record.outcome === 'unknown' && !record.late,
    )
  const storesWrites = getVerdict(run, 'acked-writes-survive', at)?.holds === true
  const detail = [
    abandoned && `${comparison.names(abandoned.client)}’s earlier request timed out, and its outcome is unknown.`,
    storesWrites && getLostWrites(run, run.to).length === 0 && 'No acknowledged write is lost.',
  ]
  const about = work?.at === at ? work : { nodes: [] }
  const result = createResult({ ...about, kind: 'recovered', at, fact }, comparison)
  return { ...result, detail: detail.filter(Boolean).join(' ') }
}

/** Returns when the running replicas agree on the writes on which they differed at the repair. */
function findConvergence({ run, from, names }: Comparison): Pick<Work, 'at' | 'fact'> | undefined {
  const gaps = getGaps(run, from)
  const areClosed = (at: number) => getGaps(run, at).every((gap) => !gaps.some((old) => isSameGap(old, gap)))
  if (gaps.length === 0 || !areClosed(run.to)) return undefined

  const at = findFirstTime(run, (time) => areClosed(time) && !findMutualGaps(getGaps(run, time)))
  const behind = [...new Set(gaps.flatMap(({ lacking }) => lacking))]
  const hasCaughtUp = (id: string) =>
    gaps.every(({ copy, lacking }) => !lacking.includes(id) || storesWrite(run, id, copy.op, at))
  const isCatchUp = !findMutualGaps(gaps) && behind.every(hasCaughtUp)
  const fact = isCatchUp
    ? `${names(...behind)} ${plural(behind.length, 'has', 'have')} caught up`
    : 'the replicas have converged'
  return { at, fact }
}
