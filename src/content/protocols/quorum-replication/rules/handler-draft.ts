import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { quorumSpec } from '../definitions.ts'
import type { Decision, Event, QuorumNodeState, InFlightQuorumOp } from '../definitions.ts'

const { startTimerUntil, stopTimer } = quorumSpec

/**
 * The node state and effects accumulated while handling one event. One event can advance several operations through
 * several phases, so the handlers pass this draft along.
 */
export interface QuorumHandlerDraft {
  readonly node: QuorumNodeState
  readonly event: Event
  readonly effects: readonly EngineEffect[]
}

const NONE: QuorumNodeState['completed'] = []

/** Turns a function on drafts into a handler, and sets the timers to the earliest deadline and the earliest retry. */
export const createDraftHandler =
  <E extends Event>(handle: (draft: QuorumHandlerDraft, event: E) => QuorumHandlerDraft) =>
  (before: QuorumNodeState, event: E): Decision => {
    const { node, effects } = handle({ node: { ...before, completed: NONE }, event, effects: [] }, event)
    const syncTimer = (
      timer: 'deadline' | 'again',
      getEarliest: typeof earliestQuorumOpDeadline,
    ): readonly EngineEffect[] => {
      const scheduled = event.type === `${timer}Timeout` ? Infinity : getEarliest(before.tasks)
      const due = getEarliest(node.tasks)
      if (due === scheduled) return []
      return [due === Infinity ? stopTimer(timer) : startTimerUntil(timer, due, event.mono)]
    }
    return {
      patch: node,
      effects: [
        ...effects,
        ...syncTimer('deadline', earliestQuorumOpDeadline),
        ...syncTimer('again', earliestQuorumOpRetry),
      ],
    }
  }

/** Returns the earliest deadline of the tasks, or `Infinity` if there are none. */
export const earliestQuorumOpDeadline = (tasks: QuorumNodeState['tasks']): Micros =>
  Math.min(...Object.values(tasks).map(({ deadline }) => deadline))

/** Returns the time of a task's next retry, or `Infinity` if retries are off or the task is complete. */
export const getQuorumOpRetryTime = ({ phase, retryAt = Infinity }: InFlightQuorumOp): Micros =>
  phase === 'linger' ? Infinity : retryAt

export const earliestQuorumOpRetry = (tasks: QuorumNodeState['tasks']): Micros =>
  Math.min(...Object.values(tasks).map(getQuorumOpRetryTime))

export const getDeadlineAfterMs = ({ event }: QuorumHandlerDraft, ms: number): Micros => event.mono + msToMicros(ms)

export const addEffectsToDraft = (
  draft: QuorumHandlerDraft,
  ...effects: readonly EngineEffect[]
): QuorumHandlerDraft => ({
  ...draft,
  effects: [...draft.effects, ...effects],
})

export const patchDraftNodeState = (
  draft: QuorumHandlerDraft,
  patch: Partial<QuorumNodeState>,
): QuorumHandlerDraft => ({
  ...draft,
  node: { ...draft.node, ...patch },
})

export const putQuorumOpInDraft = (draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft =>
  patchDraftNodeState(draft, { tasks: { ...draft.node.tasks, [task.id]: task } })

export function removeQuorumOpFromDraft(draft: QuorumHandlerDraft, { id }: InFlightQuorumOp): QuorumHandlerDraft {
  const { [id]: _, ...tasks } = draft.node.tasks
  return patchDraftNodeState(draft, { tasks })
}
