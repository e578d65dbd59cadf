import { msToMicros, type EngineEffect, type Micros } from '../../../../core/engine/protocol.ts'
import { quorumSpec } from '../definitions.ts'
import type { QuorumHandlerResult, QuorumInputEvent, QuorumNodeState, InFlightQuorumOp } from '../definitions.ts'

const { startTimerUntil, stopTimer } = quorumSpec

/**
 * The node state and effects accumulated while handling one event. One event can advance several operations through
 * several phases, so the handlers pass this immutable draft along.
 */
export class QuorumHandlerDraft {
  readonly node: QuorumNodeState
  readonly event: QuorumInputEvent
  readonly effects: readonly EngineEffect[]

  constructor(node: QuorumNodeState, event: QuorumInputEvent, effects: readonly EngineEffect[] = []) {
    this.node = node
    this.event = event
    this.effects = effects
  }

  addEffects(...effects: readonly EngineEffect[]): QuorumHandlerDraft {
    return new QuorumHandlerDraft(this.node, this.event, [...this.effects, ...effects])
  }

  patch(changes: Partial<QuorumNodeState>): QuorumHandlerDraft {
    return new QuorumHandlerDraft({ ...this.node, ...changes }, this.event, this.effects)
  }

  putTask(task: InFlightQuorumOp): QuorumHandlerDraft {
    return this.patch({ tasks: { ...this.node.tasks, [task.id]: task } })
  }

  removeTask({ id }: InFlightQuorumOp): QuorumHandlerDraft {
    const { [id]: _, ...tasks } = this.node.tasks
    return this.patch({ tasks })
  }

  timeAfter(ms: number): Micros {
    return this.event.mono + msToMicros(ms)
  }
}

const NONE: QuorumNodeState['completed'] = []

/** Wraps an event handler that works on a `QuorumHandlerDraft`, and updates the timers after it has run. */
export const wrapQuorumEventHandler =
  <E extends QuorumInputEvent>(handle: (draft: QuorumHandlerDraft, event: E) => QuorumHandlerDraft) =>
  (before: QuorumNodeState, event: E): QuorumHandlerResult => {
    const { node, effects } = handle(new QuorumHandlerDraft({ ...before, completed: NONE }, event), event)
    const syncTimer = (timer: 'deadline' | 'again', getEarliest: typeof earliestQuorumOpDeadline) => {
      const scheduled = event.type === `${timer}Timeout` ? Infinity : getEarliest(before.tasks)
      const due = getEarliest(node.tasks)
      if (due === scheduled) return []
      return [due === Infinity ? stopTimer(timer) : startTimerUntil(timer, due, event.mono)]
    }
    const timers = [...syncTimer('deadline', earliestQuorumOpDeadline), ...syncTimer('again', earliestQuorumOpRetry)]
    return { patch: node, effects: [...effects, ...timers] }
  }

export const earliestQuorumOpDeadline = (tasks: QuorumNodeState['tasks']): Micros =>
  Math.min(...Object.values(tasks).map(({ deadline }) => deadline))

/** Returns when an operation next resends its requests, or `Infinity` if retries are off or it is complete. */
export const getQuorumOpRetryTime = ({ phase, retryAt = Infinity }: InFlightQuorumOp): Micros =>
  phase === 'linger' ? Infinity : retryAt

export const earliestQuorumOpRetry = (tasks: QuorumNodeState['tasks']): Micros =>
  Math.min(...Object.values(tasks).map(getQuorumOpRetryTime))
