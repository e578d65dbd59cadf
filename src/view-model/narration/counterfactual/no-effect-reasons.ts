import { getEditInterventions, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { NodeId } from '#core/engine/protocol.ts'
import { getInterventionTraits, type Intervention } from '#core/engine/faults/interventions.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import type { Run } from '#runtime/run.ts'
import type { VisibleState } from '../visible-state.ts'
import type { CounterfactualClaim, NoEffectReason } from './claims.ts'
import { isNodeLocalEvent } from './divergence.ts'
import { usesWallClock } from '#core/engine/protocol/clock-use.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import { omit } from '#lib/omit.ts'

/** Explains a user edit that did nothing: not applied (yet), already in effect, or skewing a clock that is not read. */
export function getNoOpEditClaim({ world, run }: VisibleState, edit: UserScriptEdit): CounterfactualClaim | undefined {
  // Even a replacement that does nothing changes the run, which lacks the original.
  if (edit.isRemoved || edit.replaced) return undefined
  const states = getEditInterventions(edit).map((intervention) => world.script[run.plan.script.indexOf(intervention)])
  const [state] = states
  if (state?.state === 'skipped' && states.every((other) => other?.state === 'skipped'))
    return { is: 'notApplied', reason: state.reason }
  if (state?.state === 'armed') return { is: 'notApplied' }
  const isInEffect = (entry: Intervention) => wasAlreadyInEffect(run, entry)
  const { setsState } = getInterventionTraits(edit.intervention.do)
  if (setsState && getEditInterventions(edit).every(isInEffect)) return { is: 'already' }
  return edit.intervention.do === 'skew' && !usesWallClock(run.plan) ? { is: 'noClock' } : undefined
}

/** Returns true if an intervention changed nothing, such as cutting a link that was already cut. */
function wasAlreadyInEffect({ timeline, plan }: Run, intervention: Intervention): boolean {
  const applied = timeline.trace.find((event) => event.kind === 'script' && plan.script[event.line] === intervention)
  if (!applied) return false
  // Both are read at the same time, because the offset of a drifting clock changes between events.
  const [before, after] = [applied.step - 1, applied.step].map((step) =>
    serializeSettings(timeline.worldAt({ at: applied.at, step })),
  )
  return before === after
}

/** Serializes all the state that an intervention can set, for comparison. */
const serializeSettings = ({ nodes, links, sides, config }: WorldSnapshot): string =>
  JSON.stringify([
    nodes.map((node) => omit(node, 'state', 'clock', 'timers', 'disk', 'deferredCount', 'inbox')),
    nodes.map(({ state, clock }) => [state.up, clock.offset, clock.driftPpm]),
    links.map((link) => ({ ...link, since: 0 })),
    sides,
    config,
  ])

/** The reason why a fault has had no effect yet, keyed by the missing event: a full disk matters only on a write. */
const reasonByAwaitedEvent = {
  persist: 'nothingToStore',
  timer: 'noTimer',
  anything: 'nothingToDo',
  start: 'notCrashed',
} as const satisfies Partial<Record<TraceEvent['kind'] | 'anything', NoEffectReason['is']>>

/** Returns why an applied edit has not affected any node yet, if there is an obvious reason. */
export function findNoEffectReason(
  state: VisibleState,
  without: VisibleState,
  edit: UserScriptEdit,
): NoEffectReason | undefined {
  const { intervention, isRemoved } = edit
  const changesClock = intervention.do === 'skew' || intervention.do === 'drift'
  if (changesClock && state.run.plan.scenario.logs) return { is: 'onlyTimestamps', node: intervention.node }
  if (isRemoved || edit.replaced) return undefined

  const { target, lasting } = getInterventionTraits(intervention.do)
  if ('node' in intervention && intervention.node !== undefined) {
    // These reasons are about a single node.
    if (edit.grouped) return undefined
    const { node } = intervention
    const isDown = state.world.nodes.some(({ state: now }) => now.id === node && now.up === 'down')
    const hasRun = eventsSinceEdit(state).some(
      (event) => (event.kind === 'deliver' || event.kind === 'timer') && event.node === node,
    )
    // After a crash, "the node is down" is the effect itself, not a reason for having none.
    if (isDown && !hasRun && intervention.do !== 'crash') return { is: 'stillDown', node }
    if (isDown && hasRun) return undefined

    const awaited = lasting && 'takesEffectOn' in lasting ? lasting.takesEffectOn : null
    const isAwaited = (event: TraceEvent) =>
      isNodeLocalEvent(event) && event.node === node && (awaited === 'anything' || event.kind === awaited)
    return awaited && !eventsSinceEdit(state).some(isAwaited) ? { is: reasonByAwaitedEvent[awaited], node } : undefined
  }
  if (target !== 'link') return undefined
  const links = getEditInterventions(edit).flatMap((part) =>
    'from' in part && part.from !== undefined && part.to !== undefined ? [[part.from, part.to] as const] : [],
  )
  const isOnLink = ({ messageId }: { readonly messageId: { readonly from: NodeId; readonly to: NodeId } }) =>
    links.some((link) => link.includes(messageId.from) && link.includes(messageId.to))
  // Quiet means that no message was delivered on the link in the other run, and none was lost or stopped in this one.
  const isQuiet =
    !eventsSinceEdit(without).some((event) => event.kind === 'deliver' && isOnLink(event)) &&
    !eventsSinceEdit(state).some((event) => (event.kind === 'undelivered' || event.kind === 'stall') && isOnLink(event))
  const [link] = links
  return isQuiet && link ? { is: 'quiet', node: link[0], to: link[1] } : undefined
}

const eventsSinceEdit = ({ run: { timeline }, moment, editAt }: VisibleState): readonly TraceEvent[] =>
  timeline.trace.slice(timeline.traceCount(timeline.momentAt(editAt - 1)), timeline.traceCount(moment))

/** For a dropped message, returns a claim about when the next message of the same type arrived. */
export function findResentMessageClaim(
  state: VisibleState,
  without: VisibleState,
  { intervention }: UserScriptEdit,
): CounterfactualClaim | undefined {
  if (intervention.do !== 'drop') return undefined
  const { trace, plan } = state.run.timeline
  const events = eventsSinceEdit(state)
  const lost = events.find((event): event is TraceEventOf<'undelivered'> => {
    const cause = event.kind === 'undelivered' ? trace[event.cause] : undefined
    return cause?.kind === 'script' && plan.script[cause.line] === intervention
  })
  if (!lost) return undefined

  const { from, to, type, sentAt } = lost.messageId
  const next = events
    .filter((event) => event.kind === 'deliver')
    .find(
      ({ messageId }) =>
        messageId.from === from && messageId.to === to && messageId.type === type && messageId.sentAt > sentAt,
    )

  // A delayed message was due later than its send event says.
  const delivery = eventsSinceEdit(without).find(
    (event) => event.kind === 'deliver' && isSameJsonValue(event.messageId, lost.messageId),
  )
  if (!next || !delivery) return undefined

  const after = next.at - delivery.at
  return after > 0 ? { is: 'resent', from, to, after } : undefined
}
