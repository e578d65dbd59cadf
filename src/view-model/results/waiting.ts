import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import type { ObservedRun, Result } from '#core/engine/protocol/results.ts'
import type { UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import { formatQuotedRequest } from '#view-model/scene/text/requests.ts'
import { getNoOpEditClaim } from '#view-model/narration/counterfactual/no-effect-reasons.ts'
import { describeClaim } from '#view-model/narration/counterfactual/text/claim.ts'
import { getVisibleState } from '#view-model/narration/visible-state.ts'
import { describeUndelivered, getUserActions, type Comparison } from './comparison.ts'
import { getCause } from './observed-run.ts'
import { describeRequest, getRequests, hasLaterRequest } from './requests.ts'

/** The sentences that the page has until the run shows a result. */

const noEffectYet = (at: number, text: string): Result => ({ kind: 'no-effect-yet', at, text })

/** Returns why the action changed nothing, if it was not applied or was already in effect. */
export function findNoOp(edit: UserScriptEdit, { run, from, plan, names }: Comparison): Result | undefined {
  // After a rerun, an earlier drop may have lost its message. The other faults still have a result.
  if ('sentAtMs' in edit.intervention && getUserActions(plan).length > 1) return undefined

  const claim = getNoOpEditClaim(getVisibleState(run.run, run.momentAt(run.to), from), edit)
  if (claim?.is !== 'notApplied' && claim?.is !== 'already') return undefined

  const { intervention } = edit
  if (claim.is === 'notApplied' && 'nth' in intervention) {
    const link = `from ${names(intervention.from)} to ${names(intervention.to)}`
    return noEffectYet(from, `this fault waits for a matching message ${link}, and the algorithm has not needed one`)
  }
  return noEffectYet(from, describeClaim(claim, { plan, isOver: false }))
}

const IDLE_SECONDS = 2

/** Returns what the run waits for, from the action until its `first` result. */
export function describeWaiting(first: Result | undefined, comparison: Comparison): readonly Result[] {
  const { from, plan, names } = comparison
  // The requests that follow a fault are added a moment after it, so the run is not called idle at once.
  const idleAt = from + IDLE_SECONDS * comparison.second
  const idle = findUnneededLoss(idleAt, comparison) ?? noEffectYet(idleAt, describeIdleRun(comparison))
  if (!first) return [noEffectYet(from, 'waiting for a request or a message'), idle]

  const work = `waiting for ${describePendingWork(first, comparison)}`
  const timer = findDecisiveTimer(first, comparison)
  if (!timer) return [noEffectYet(from, work)]
  const timeout = `waiting for ${names(timer.node)}’s ${getIdLabel(plan.protocol, 'timers', timer.name)} timer`
  return [noEffectYet(from, timeout), noEffectYet(timer.at, work)]
}

/** Returns when a node first takes a decision that it does not take without the action. */
export function findFirstEffectTime({ run, previous, from }: Comparison): Micros {
  const toKey = ({ node, note, at }: TraceEventOf<'note'>) => `${node} ${note} ${at}`
  const getDecisions = ({ events }: ObservedRun) =>
    events.flatMap((event) =>
      event.kind === 'note' && event.significance !== 'routine' && event.at >= from ? event : [],
    )
  const usual = new Set(getDecisions(previous).map(toKey))
  return getDecisions(run).find((note) => !usual.has(toKey(note)))?.at ?? Infinity
}

function describePendingWork({ at }: Result, comparison: Comparison): string {
  const { from, plan, names } = comparison
  const request = getRequests(comparison).find(
    ({ calledAt, returnedAt = Infinity }) => calledAt <= at && returnedAt >= at,
  )
  if (request) return `the outcome of ${describeRequest(request, comparison)}`

  const command = plan.script.findLast(({ do: kind, atMs }) => kind === 'op' && msToMicros(atMs) <= at)
  if (command?.do !== 'op' || command.node === undefined || msToMicros(command.atMs) < from) return 'the next messages'
  return `the outcome of ${formatQuotedRequest(command, plan)} at ${names(command.node)}`
}

/** A drop or a healed partition is over, so there is nothing more to wait for. */
function findUnneededLoss(idleAt: Micros, comparison: Comparison): Result | undefined {
  const { action, history, previous, healthy, since } = comparison
  const why = { drop: 'dropped', heal: 'blocked' }[action.do as string]
  const lost = history.undelivered.find((message) => message.why === why && message.at >= since)
  const isOnlyFault = action.do === 'drop' ? previous === healthy : getUserActions(comparison.plan).length === 2
  if (!lost || !isOnlyFault || hasLaterRequest(comparison)) return undefined

  const text = `${describeUndelivered([lost], comparison)}, but no request is waiting for it`
  return { kind: 'tolerated', at: Math.max(idleAt, lost.at), text }
}

function describeIdleRun(comparison: Comparison): string {
  const { run, from, isRepair } = comparison
  const subject = isRepair ? 'this repair' : 'this fault'
  if (run.undelivered.length > 0 && getRequests(comparison).length > 0)
    return `${subject} has not changed the outcome of a request so far`

  const hasMessages = run.events.some(({ kind, at }) => kind === 'send' && at > from)
  if (hasMessages) return `no request has depended on ${subject} so far`
  return 'the nodes are idle, and wait for a request'
}

/** A shorter wait for a timer is not worth a sentence. In seconds of playback. */
const MIN_TIMER_SECONDS = 2

/** Returns the timeout from which the result follows, if the run has to wait for it. */
function findDecisiveTimer({ kind, at }: Result, { run, from, second }: Comparison): TraceEventOf<'timer'> | undefined {
  // A lost message shows these results, and the timer that has sent it is beside the point.
  if (kind === 'blocked' || kind === 'tolerated' || kind === 'diverged') return undefined
  let event: TraceEvent | undefined = run.events.findLast((candidate) => candidate.at === at)
  while (event && event.at > from && event.kind !== 'timer') event = getCause(run, event)
  return event?.kind === 'timer' && event.at > from + MIN_TIMER_SECONDS * second ? event : undefined
}
