import { memoizeWeak } from '#lib/memoize.ts'
import { compileStatechart, type StatechartSnapshot } from '#core/engine/statechart/compiler.ts'
import type { StatechartEvent } from '#core/engine/statechart/xstate-machine.ts'
import { getDescendantStates } from '#core/engine/statechart/traversal.ts'
import { setup, type Machine } from '../node.ts'

/**
 * Repeats a step with a frozen state and event, and calls its guards on a frozen node. Throws a `TypeError` if a guard
 * assigns, or if an action changes an object that an earlier state or a message shares.
 */
export function replayStrictly(before: StatechartSnapshot<unknown>, event: StatechartEvent): void {
  const stepper = getStrictStepper(before.leaf.machine as Machine)
  stepper.step({ leaf: before.leaf, context: deepFreeze(before.context) }, deepFreeze(event))
}

type Methods = Record<string, (this: object, event: object) => unknown>

const getStrictStepper = memoizeWeak(({ root, config, Node }: Machine) => {
  class Strict extends Node {}
  const transitions = [root, ...getDescendantStates(root)].flatMap((state) => [
    ...(state.always ?? []),
    ...[...state.transitions.values()].flat(),
  ])
  for (const name of transitions.flatMap(({ guard }) => (guard as string | undefined) ?? [])) {
    const methods = Strict.prototype as Methods
    methods[name] = function (event) {
      const frozen = Object.freeze(Object.assign(Object.create(Node.prototype), this) as Methods)
      return frozen[name]?.(event)
    }
  }
  return compileStatechart(setup(undefined as never, Strict as never).createMachine(config as never))
})

function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  for (const child of Object.values(Object.freeze(value))) deepFreeze(child)
  return value
}
