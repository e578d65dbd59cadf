/**
 * Follows what a change has done to a run. A flaw often begins with a wrong field, and does harm only when a later step
 * reads it. So the original runs beside a server for as long as their states differ.
 */
import type { NodeId, Protocol } from '#engine/simulator/protocol.ts'
import type { DispatchedEvent } from '#engine/simulator/run/simulation-state.ts'
import type { StatechartSnapshot } from '#engine/simulator/statechart/compiler.ts'
import { compareStep, getOriginalBoot } from '../search/differences.ts'

/** A server has handled an event in another way than the original would have. */
export interface Effect {
  readonly node: NodeId
  /** The type of the event, if other nodes can notice the difference. Otherwise the fields that differ, and the server's role. */
  readonly kind: string
  /** Set while no other node can notice it: the state that the original would be in. */
  readonly original?: StatechartSnapshot<unknown>
}

/** Returns the effects after one more step. `differs` is true if the original would not take it in the server's own state. */
export function followEffects(
  effects: readonly Effect[],
  { before, after, event, ...step }: DispatchedEvent,
  differs: boolean,
  original: Protocol,
): readonly Effect[] {
  const { id: node } = before
  const hidden = effects.find((effect) => effect.node === node && effect.original)
  const isBoot = event.type === 'start'
  if (!differs && !hidden && !isBoot) return effects

  const from = isBoot ? { ...before, context: getOriginalBoot(before.context) } : (hidden?.original ?? before)
  const difference = compareStep(original, from, event, { ...after, effects: step.effects })
  const others = effects.filter((effect) => effect !== hidden)
  if (!difference) return others

  if (difference.is === 'hidden') {
    return [
      ...others,
      { node, kind: `${difference.fields.join()} of ${after.leaf.path}`, original: difference.original },
    ]
  }

  const visible = { node, kind: event.type }
  return others.some((effect) => isSameEffect(effect, visible)) ? others : [...others, visible]
}

export const isSameEffect = (a: Effect, b: Effect): boolean => a.node === b.node && a.kind === b.kind
