import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { transition } from 'xstate'
import { loadProtocol, protocolIds } from '../../content/protocol-registry.ts'
import type { Role } from './protocol.ts'
import { compile } from './statechart.ts'
import type { MachineState } from './statechart.ts'
import { statesBelow } from './statechart/chart.ts'
import { machineOf } from './statechart/machine.ts'
import type { Decide } from './statechart/machine.ts'
import { deep } from './testing/deep.ts'
import { reduce, toggle, toggleContext, toggleEvents } from './testing/toggle.ts'
import type { ToggleState } from './testing/toggle.ts'

type Machine = Role['machine']

interface Context {
  readonly n: number
}

/** The chart of a machine, with actions that only tell that they were asked, and guards that answer by `n`, each in its own way. */
function told({ config, implementations }: Machine): Machine {
  const action =
    (name: string): Decide =>
    (context, event, step) => {
      const { n } = context as Context
      step.ask([{ type: 'told', params: { name, by: event.type, n } }])
      return n % 5 === 0 ? context : step.patched(context, { n: n + 1 })
    }
  const guard = (place: number) => (context: object) =>
    Math.imul((context as Context).n + 7, 2_654_435_761 + place * 40_503) % 3 === 0
  return machineOf(
    { ...config, options: { maxIterations: 1000 } },
    Object.fromEntries(Object.keys(implementations.actions).map((name) => [name, action(name)])),
    Object.fromEntries(Object.keys(implementations.guards).map((name, place) => [name, guard(place)])),
  )
}

/** What one event leads to: state, context and effects; or that the machine never comes to rest. */
function outcome(step: () => readonly [unknown, unknown, readonly { type: string; params?: unknown }[]]): unknown {
  try {
    const [value, context, effects] = step()
    return { value, context, effects: effects.map(({ type, params }) => ({ type, params })) }
  } catch (error) {
    if (/not at rest|Infinite loop/.test(String(error))) return 'never at rest'
    throw error
  }
}

function expectSameAsXState(
  machine: Machine,
  start: MachineState<unknown>,
  events: readonly { type: string }[],
  stepper = compile(machine),
) {
  let state = start
  for (const event of events) {
    const { leaf, context } = state
    const ours = outcome(() => {
      const { effects, ...next } = stepper.step(state, event)
      state = next
      return [next.leaf.value, next.context, effects]
    })
    const theirs = outcome(() => {
      const [next, effects] = transition(machine, machine.resolveState({ value: leaf.value, context }), event)
      return [next.value, next.context, effects]
    })
    expect(ours, `${event.type} in ${leaf.path}`).toEqual(theirs)
  }
}

/** What waits for no event is taken without leaving the state: as long as that changes something. */
const staying = machineOf(
  {
    id: 'staying',
    initial: 'idle',
    states: { idle: { on: { go: 'busy' } }, busy: { always: { guard: 'isDue', actions: 'work' } } },
  },
  { work: (context: object) => context },
  { isDue: () => true },
)

const protocols = await Promise.all(protocolIds.map(loadProtocol))
/** Each once, though most protocols share a client. */
const machines = new Map([
  ...protocols.flatMap(({ id, roles }) =>
    Object.entries(roles).map(([role, { machine }]) => [machine, `${id}: ${role}`] as const),
  ),
  [deep, 'one state in another'] as const,
  [staying, 'a state that is not left'] as const,
])
/** So many fields that contexts are made as those of large protocols are. */
const fields = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`field${i}`, i]))

test.each([...machines].map(([machine, name]) => [name, told(machine)] as const))(
  '%s goes from state to state as in XState, whatever happens',
  (_name, machine) => {
    const states = [machine.root, ...statesBelow(machine.root)]
    const heard = new Set(states.flatMap(({ transitions }) => [...transitions.keys()]))
    const types = [...heard, 'unheard'].filter((type) => type !== '*')
    // One for all runs, as for all nodes: none may find in its context what another has left.
    const stepper = compile(machine)
    const events = fc.array(fc.constantFrom(...types).map((type) => ({ type })))
    fc.assert(
      fc.property(fc.constantFrom(...stepper.leaves), fc.nat({ max: 99 }), events, (leaf, n, given) =>
        expectSameAsXState(machine, { leaf, context: { ...fields, n, of: n } }, given, stepper),
      ),
      { numRuns: 30 },
    )
  },
)

describe('a stepper', () => {
  const states = {
    down: { on: { go: 'up', misspelt: { actions: 'effect' }, unsure: { guard: 'isSure', target: 'up' } } },
    up: { initial: 'follower', states: { follower: {}, leader: { id: 'boss' } } },
    restless: { always: 'anxious' },
    anxious: { always: 'restless' },
  }
  const stepper = compile(machineOf({ id: 'm', initial: 'down', states }, {}))
  const start = { leaf: stepper.initial, context: {} }

  test('has the states without states as its leaves, and finds one by its whole value', () => {
    expect(stepper.leaves.slice(0, 3)).toEqual([
      { index: 0, id: 'm.down', value: 'down', path: 'down' },
      { index: 1, id: 'm.up.follower', value: { up: 'follower' }, path: 'up.follower' },
      { index: 2, id: 'boss', value: { up: 'leader' }, path: 'up.leader' },
    ])
    expect(stepper.leafOf({ up: 'leader' })).toBe(stepper.leaves[2])
    expect(() => stepper.leafOf('up')).toThrow(
      `Statechart 'm' has no leaf "up"; its leaves are down, up.follower, up.leader, restless, anxious`,
    )
  })

  test('steps a copy that went through JSON like the original', () => {
    const copy = JSON.parse(JSON.stringify(start))
    expect(stepper.step(copy, { type: 'go' }).leaf.path).toBe('up.follower')
  })

  test('leaves the very same context where nothing waits for an event', () => {
    expect(stepper.step(start, { type: 'other' }).context).toBe(start.context)
  })

  test('names the rule that is missing', () => {
    expect(() => stepper.step(start, { type: 'misspelt' })).toThrow("'m' has no action named effect")
    expect(() => stepper.step(start, { type: 'unsure' })).toThrow("'m' has no guard named isSure")
  })

  test('stops in words where the machine never comes to rest', () => {
    expect(() => stepper.step({ ...start, leaf: stepper.leafOf('restless') }, { type: 'go' })).toThrow(
      "Statechart 'm' is not at rest 1000 microsteps after 'go', in 'restless'",
    )
  })
})

test('the machine that the benchmark steps is the same to stepper, XState and the reducer written by hand', () => {
  const stepper = compile(toggle)
  const events = toggleEvents(300)
  const start = { leaf: stepper.initial, context: toggleContext }
  expectSameAsXState(toggle, start, events)

  let stepped: MachineState<unknown> = start
  let reduced: ToggleState = { value: 'booting', context: toggleContext }
  const seen = new Set<string>()
  for (const event of events) {
    stepped = stepper.step(stepped, event)
    ;[reduced] = reduce(reduced, event)
    expect(reduced).toEqual({ value: stepped.leaf.value, context: stepped.context })
    seen.add(reduced.value)
  }
  expect(seen).toEqual(new Set(['booting', 'follower', 'preCandidate', 'candidate', 'leader']))
})
