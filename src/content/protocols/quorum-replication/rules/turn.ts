import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { quorum } from '../definitions.ts'
import type { Decision, Event, Node, Task } from '../definitions.ts'

const { startTimerUntil, stopTimer } = quorum

/**
 * What a node has made of an event so far. An event can carry several operations on, and each of them through more than one phase: so
 * these hand on to each other what the node is by now, and what it does.
 */
export interface Turn {
  readonly node: Node
  readonly event: Event
  readonly effects: readonly EngineEffect[]
}

const NONE: Node['ended'] = []

/** The decision that a whole turn comes to. One timer watches the deadline that comes first, and one the next time to ask again. */
export const inTurn =
  <E extends Event>(take: (turn: Turn, event: E) => Turn) =>
  (before: Node, event: E): Decision => {
    const { node, effects } = take({ node: { ...before, ended: NONE }, event, effects: [] }, event)
    const watch = (timer: 'deadline' | 'again', firstOf: typeof firstDeadline): readonly EngineEffect[] => {
      const watched = event.type === `${timer}Timeout` ? Infinity : firstOf(before.tasks)
      const due = firstOf(node.tasks)
      if (due === watched) return []
      return [due === Infinity ? stopTimer(timer) : startTimerUntil(timer, due, event.mono)]
    }
    return {
      patch: node,
      effects: [...effects, ...watch('deadline', firstDeadline), ...watch('again', firstAgain)],
    }
  }

/** Infinity of no tasks. */
export const firstDeadline = (tasks: Node['tasks']): Micros =>
  Math.min(...Object.values(tasks).map(({ deadline }) => deadline))

/** Infinity of one that does not ask again, or has its quorum. */
export const againOf = ({ phase, againAt = Infinity }: Task): Micros => (phase === 'linger' ? Infinity : againAt)

export const firstAgain = (tasks: Node['tasks']): Micros => Math.min(...Object.values(tasks).map(againOf))

export const deadlineIn = ({ event }: Turn, ms: number): Micros => event.mono + msToMicros(ms)

export const does = (turn: Turn, ...effects: readonly EngineEffect[]): Turn => ({
  ...turn,
  effects: [...turn.effects, ...effects],
})

export const becomes = (turn: Turn, part: Partial<Node>): Turn => ({
  ...turn,
  node: { ...turn.node, ...part },
})

export const withTask = (turn: Turn, task: Task): Turn =>
  becomes(turn, { tasks: { ...turn.node.tasks, [task.id]: task } })

export function withoutTask(turn: Turn, { id }: Task): Turn {
  const { [id]: _, ...tasks } = turn.node.tasks
  return becomes(turn, { tasks })
}
