import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { quorumSpec } from '../definitions.ts'
import type { Decision, Event, QuorumNode, QuorumTask } from '../definitions.ts'

const { startTimerUntil, stopTimer } = quorumSpec

/**
 * The node state and effects accumulated while handling one event. One event can advance several operations through
 * several phases, so the handlers pass this draft along.
 */
export interface StepDraft {
  readonly node: QuorumNode
  readonly event: Event
  readonly effects: readonly EngineEffect[]
}

const NONE: QuorumNode['completed'] = []

/** Turns a function on drafts into a handler, and sets the timers to the earliest deadline and the earliest retry. */
export const draftHandler =
  <E extends Event>(handle: (draft: StepDraft, event: E) => StepDraft) =>
  (before: QuorumNode, event: E): Decision => {
    const { node, effects } = handle({ node: { ...before, completed: NONE }, event, effects: [] }, event)
    const syncTimer = (timer: 'deadline' | 'again', getEarliest: typeof earliestDeadline): readonly EngineEffect[] => {
      const scheduled = event.type === `${timer}Timeout` ? Infinity : getEarliest(before.tasks)
      const due = getEarliest(node.tasks)
      if (due === scheduled) return []
      return [due === Infinity ? stopTimer(timer) : startTimerUntil(timer, due, event.mono)]
    }
    return {
      patch: node,
      effects: [...effects, ...syncTimer('deadline', earliestDeadline), ...syncTimer('again', earliestRetry)],
    }
  }

/** Returns the earliest deadline of the tasks, or `Infinity` if there are none. */
export const earliestDeadline = (tasks: QuorumNode['tasks']): Micros =>
  Math.min(...Object.values(tasks).map(({ deadline }) => deadline))

/** Returns the time of a task's next retry, or `Infinity` if retries are off or the task is complete. */
export const getRetryAt = ({ phase, retryAt = Infinity }: QuorumTask): Micros =>
  phase === 'linger' ? Infinity : retryAt

export const earliestRetry = (tasks: QuorumNode['tasks']): Micros => Math.min(...Object.values(tasks).map(getRetryAt))

export const getDeadline = ({ event }: StepDraft, ms: number): Micros => event.mono + msToMicros(ms)

export const withEffects = (draft: StepDraft, ...effects: readonly EngineEffect[]): StepDraft => ({
  ...draft,
  effects: [...draft.effects, ...effects],
})

export const withNodePatch = (draft: StepDraft, patch: Partial<QuorumNode>): StepDraft => ({
  ...draft,
  node: { ...draft.node, ...patch },
})

export const withTask = (draft: StepDraft, task: QuorumTask): StepDraft =>
  withNodePatch(draft, { tasks: { ...draft.node.tasks, [task.id]: task } })

export function withoutTask(draft: StepDraft, { id }: QuorumTask): StepDraft {
  const { [id]: _, ...tasks } = draft.node.tasks
  return withNodePatch(draft, { tasks })
}
