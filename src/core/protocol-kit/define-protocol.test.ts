import { expect, test } from 'vitest'
import type { Invariant, NodeState, NodeRoleDisplay } from '../engine/protocol.ts'
import { runTestScenario } from '../engine/testing/test-run.ts'
import { runScenarioHeadless } from '../../runtime/verdicts.ts'
import { clusterTestScenario } from '../../content/protocols/testing/scenario-builders.ts'
import { defineProtocol } from './define-handler-protocol.ts'
import { defineProtocolSpec, type ProtocolConfigOf, type HandlerResult, type ProtocolEventOf } from './protocol-spec.ts'

// A toy protocol: a lamp that stays lit for a while after a request, and persists how often it was lit.

interface Lamp {
  readonly disk: number
  readonly from: string
}
interface Wave {
  readonly type: 'wave'
  readonly times: number
}

const definitions = {
  types: {} as { state: Lamp; messages: Wave },
  timers: ['out'],
  settings: { burnsMs: { kind: 'number', default: 50, min: 1, max: 100, label: 'A lamp burns for' } },
  safety: { counts: { title: 'It counts', why: 'Nobody knows how often it was lit.', source: 'none' } },
  sentences: {
    lit: '{client} asks for light, so {node} is lit for the {nth}. time.',
    dark: '{node} goes out.',
  },
} as const
const lamp = defineProtocolSpec(definitions)

type Event = ProtocolEventOf<typeof lamp>
type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>

const rules = {
  light: ({ disk }: Lamp, { from, message, config }: On<'request'>): HandlerResult<Lamp> => ({
    patch: { disk: disk + 1, from },
    effects: [
      lamp.send(from, { type: 'response', id: message.id, outcome: 'ok', value: disk + 1 }),
      lamp.startTimer('out', config.burnsMs),
      lamp.note('lit', { client: from, nth: disk + 1 }),
    ],
  }),
  turnOff: (): HandlerResult<Lamp> => ({ effects: [lamp.note('dark')] }),
  isNew: ({ disk }: Lamp): boolean => disk === 0,
}

const checkedRoles: string[] = []
const roleRecorder: Invariant<null, Lamp> = {
  id: 'watching',
  title: 'Clients have no part in it',
  start: () => null,
  step(state, _event, _before, after) {
    checkedRoles.push(after.role)
    return { state }
  },
}

const definition = {
  id: 'lamp',
  version: 1,
  title: 'A lamp',
  operations: [{ op: 'light', label: 'Light', by: 'client', takes: [] }],
  invariants: [roleRecorder],
  metrics: [],
  view: ({ leaf, context }: NodeState<Lamp>): NodeRoleDisplay => ({
    kind: 'other',
    label: `${leaf.path} ${context.disk}`,
  }),
  label: ({ type }: { readonly type: string }) => (type === 'wave' ? { text: 'waves', routine: true } : undefined),
  start: ({ disk }: { readonly disk: unknown }) => ({ disk: Number(disk ?? 0), from: '' }),
  chart: {
    initial: 'dark',
    states: {
      dark: { on: { request: [{ guard: 'isNew', target: 'lit', actions: 'light' }] } },
      lit: { on: { outTimeout: { target: 'dark', actions: 'turnOff' } } },
    },
  },
} as const

test('persists `disk` across a crash and adds the default client', () => {
  const protocol = defineProtocol(lamp, rules, definition)
  const script = [
    { atMs: 200, do: 'crash', node: 'n1' },
    { atMs: 210, do: 'restart', node: 'n1' },
  ] as const
  const scenario = clusterTestScenario(protocol, { script, workload: [{ atMs: 10, op: 'light' }] })
  const run = runTestScenario(scenario, protocol)
  expect([run.view('n1', 30).label, run.view('n1').label, run.outcomes()]).toEqual(['lit 1', 'dark 1', ['ok@4']])
  expect(run.view('c1').kind).toBe('client')
  expect(protocol.label({ type: 'wave' }).text).toBe('waves')
  runScenarioHeadless(scenario, protocol)
  expect(new Set(checkedRoles)).toEqual(new Set(['server']))
})

test('writes nothing to disk when `persistent` returns undefined', () => {
  const forgetful = defineProtocol(lamp, rules, {
    ...definition,
    persistent: (_lamp, { disk }, config) => (config.rules.counts ? disk : undefined),
  })
  const scenario = clusterTestScenario(forgetful, { rulesOff: ['counts'], workload: [{ atMs: 10, op: 'light' }] })
  expect(runTestScenario(scenario, forgetful).node('n1').disk).toBeUndefined()
})

test('type-checks notes, timers, messages, settings and the statechart against the spec', () => {
  const on = <const Transitions>(request: Transitions) => ({
    ...definition,
    chart: { initial: 'dark', states: { dark: { on: request } } },
  })
  const invalidCalls = () => {
    // @ts-expect-error -- the template requires `nth`
    lamp.note('lit', { client: 'c1' })
    // @ts-expect-error -- unknown note
    lamp.note('lid')
    // @ts-expect-error -- unknown timer
    lamp.startTimer('in', 1)
    // @ts-expect-error -- `times` is missing
    lamp.send('n1', { type: 'wave' })
    // @ts-expect-error -- unknown safety rule
    void ((config: ProtocolConfigOf<typeof lamp>) => config.rules.count)
    defineProtocol(
      // @ts-expect-error -- a number setting needs `min` and `max`
      defineProtocolSpec({ ...definitions, settings: { burnsMs: { kind: 'number', default: 1 } } }),
      rules,
      definition,
    )
    // @ts-expect-error -- unknown action
    defineProtocol(lamp, rules, on({ request: { actions: 'lights' } }))
    // @ts-expect-error -- `light` handles a request, not a wave
    defineProtocol(lamp, rules, on({ wave: { actions: 'light' } }))
    // @ts-expect-error -- a guard must return a boolean
    defineProtocol(lamp, rules, on({ request: { guard: 'turnOff' } }))
  }
  expect(invalidCalls).toBeTypeOf('function')
})
