import { expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { nestedParallelTestStatechart, parallelTestStatechart } from '#engine/simulator/testing/parallel-machine.ts'
import { buildStatechartModel, listActiveStates } from '#visualizer/scene/statechart/model.ts'
import { describePlace, describeState, describeTransition } from './sentences.ts'

const chart = buildStatechartModel(parallelTestStatechart)
const activeStates = listActiveStates(parallelTestStatechart.root, { role: 'leader', monitor: { on: 'odd' } })
const position = {
  name: 'S1',
  up: 'up',
  activeStates,
  enteredStates: ['bully.role.leader'],
  change: undefined,
} as const

test('names every active state with its region', () => {
  expect(describeState(position, chart)).toBe('S1 is in states *leader* (role) and *on, odd* (monitor).')
})

test('says that a server entered only the states that have changed', () => {
  const change = { at: '1 s', event: 'ANSWER', isStart: false, transitions: [], guards: [] }

  expect(describeState({ ...position, change }, chart)).toBe(
    'S1 entered *leader* (role) at 1 s on *ANSWER*. It is also in *on, odd* (monitor).',
  )
})

test('names no state of a machine that has none', () => {
  const empty = buildStatechartModel(createMachine({}))

  expect(describeState({ ...position, up: 'paused' }, empty)).toBe('S1 is *paused* and handles no events.')
})

test('the list names the kinds of states, the delays and all targets', () => {
  const nested = buildStatechartModel(nestedParallelTestStatechart)
  const transitions = [chart, nested].flatMap((model) => model.transitions.map((one) => describeTransition(model, one)))

  expect(chart.states.map((state) => describePlace(chart, state))).toEqual(
    expect.arrayContaining(['parallel region', 'final state in electing', 'history state in on']),
  )
  expect(transitions).toEqual(
    expect.arrayContaining([
      'after election: go to electing',
      'after 47 ms: re-enter this state',
      'RESUME: go to written and counted',
    ]),
  )
})

test.each(['b', '#second'])('a history state has a transition to its default target %s', (target) => {
  const states = { a: {}, b: { id: 'second' }, last: { type: 'history', target } } as const
  const model = buildStatechartModel(createMachine({ initial: 'on', states: { on: { initial: 'a', states } } }))

  expect(model.transitions.map((one) => describeTransition(model, one))).toEqual(['default: go to b'])
})
