import { expect } from 'vitest'
import { transition } from 'xstate'
import type { NodeKind } from '../../protocol.ts'
import { compileStatechart, type StatechartSnapshot } from '../compiler.ts'

export type Machine = NodeKind['machines'][number]

/** Returns the state, context and effects of a step, or a marker if the machine loops forever. */
function outcome(step: () => readonly [unknown, unknown, readonly unknown[]]): unknown {
  try {
    const [value, context, effects] = step()
    return { value, context, effects }
  } catch (error) {
    if (/has not reached a stable state|Infinite loop/.test(String(error))) return 'never stable'
    throw error
  }
}

export function expectSameAsXState(
  machine: Machine,
  start: StatechartSnapshot<unknown>,
  events: readonly { type: string }[],
  stepper = compileStatechart(machine),
) {
  let state = start
  for (const event of events) {
    const { leaf, context } = state
    const actual = outcome(() => {
      const { effects, ...next } = stepper.step(state, event)
      state = next
      return [next.leaf.value, next.context, effects]
    })
    const expected = outcome(() => {
      const [next, actions] = transition(machine, machine.resolveState({ value: leaf.value, context }), event)
      return [next.value, next.context, actions.map(({ params }) => params)]
    })
    expect(actual, `${event.type} in ${leaf.path}`).toEqual(expected)
  }
}
