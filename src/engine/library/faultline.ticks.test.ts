// @module-tag slow
import { describe, expect, test } from 'vitest'
import {
  always,
  defineProtocol,
  defineSpec,
  explore,
  message,
  ProtocolNode,
  setup,
  simulate,
  type EventOf,
  type Invariant,
} from './faultline.ts'

describe('clocks and random numbers', () => {
  interface Inputs {
    readonly now: () => number
    readonly random: () => number
  }

  /** At its start or its first timeout, each server calls `decide`, and then `drawMs` for the next timeout. */
  function createDecider(decide: (inputs: Inputs) => boolean, drawMs?: (inputs: Inputs) => number, when = 'timeout') {
    const spec = defineSpec({ timers: ['wait'] })

    class Decider extends ProtocolNode<typeof spec> {
      isChosen = false

      begin() {
        if (when === 'start') this.choose()
        else this.startTimer('wait', 10, 20)
      }

      isOpen() {
        return when === 'timeout'
      }

      choose() {
        const inputs = { now: () => this.now, random: () => this.random() }
        this.isChosen = decide(inputs)
        if (drawMs) this.startTimer('wait', drawMs(inputs))
      }
    }

    const machine = setup(spec, Decider).createMachine({
      id: 'decider',
      initial: 'open',
      states: {
        open: {
          on: { start: { actions: 'begin' }, waitTimeout: { guard: 'isOpen', target: 'done', actions: 'choose' } },
        },
        done: {},
      },
    })
    return defineProtocol(spec, machine, {
      id: 'decider',
      invariants: [
        always('one', 'At most one is chosen', (all) => all.filter(({ context }) => context.isChosen).length <= 1),
      ],
    })
  }

  test.each([
    ['its clock', createDecider(({ now }) => now() > 5000)],
    ['a random number', createDecider(({ random }) => random() < 0.3)],
    [
      'a random number in a step that also draws a timeout',
      createDecider(
        ({ random }) => random() < 0.3,
        () => 5,
      ),
    ],
  ])('random runs find the violation if a server decides by %s', (_input, protocol) => {
    const { counterexample } = explore(protocol)
    expect(counterexample).toMatchObject({ source: 'random', verdict: { check: 'one' } })
    expect(simulate(protocol, counterexample?.scenario).verdicts).toMatchObject([{ holds: false }])
  })

  test.each([
    [/clock/, createDecider(({ now }) => now() === -1)],
    [/random number/, createDecider(({ random }) => random() === -1)],
  ])('if they find none, the search is incomplete and names the input: %s', (reason, protocol) => {
    expect(explore(protocol)).toMatchObject({
      outcome: 'incomplete',
      checked: [],
      whyIncomplete: expect.stringMatching(reason),
    })
  })

  test('one face of a die counts as a decision, and so does a draw at the boot', () => {
    const rollsFive = ({ random }: Inputs) => 1 + Math.floor(6 * random()) === 5
    expect(explore(createDecider(rollsFive, () => 5)).outcome).toBe('violated')
    expect(explore(createDecider(rollsFive, () => 5, 'start')).outcome).toBe('violated')
  })

  test('drawing the duration of a timer is no decision', () => {
    const protocol = createDecider(
      () => false,
      ({ now, random }) => 10 + 40 * random() + (now() % 7),
    )
    expect(explore(protocol).outcome).toBe('holds')
  })
})

describe('a duplicate', () => {
  /** The first server sends 1 and 2 in one step. `accepts` judges what the second has received. */
  function createStream(isFifo: boolean, accepts: (received: readonly number[]) => boolean) {
    const spec = defineSpec({ messages: { data: message<{ item: number }>('DATA') } })

    class Peer extends ProtocolNode<typeof spec> {
      readonly self = this.boot.self
      received: readonly number[] = []

      sendAll() {
        for (const item of this.self === 'n1' ? [1, 2] : []) this.send('n2', { type: 'data', item })
      }

      receive({ message: { item } }: EventOf<typeof spec, 'data'>) {
        this.received = [...this.received, item]
      }
    }

    const on = { start: { actions: 'sendAll' }, data: { actions: 'receive' } } as const
    const machine = setup(spec, Peer).createMachine({ id: 'peer', initial: 'up', states: { up: { on } } })
    return defineProtocol(spec, machine, {
      id: 'stream',
      assumes: () => ({ fifo: isFifo }),
      invariants: [
        always('accepted', 'The items are accepted', (all) => all.every(({ context }) => accepts(context.received))),
      ],
    })
  }

  const isSorted = (items: readonly number[]) => String(items) === String(items.toSorted((a, b) => a - b))

  test('keeps its place on a FIFO link, and only there', () => {
    expect(explore(createStream(true, isSorted), {}, { duplicates: 2 }).outcome).toBe('holds')
    expect(explore(createStream(false, isSorted), {}, { duplicates: 2 }).outcome).toBe('violated')
  })

  test('keeps it in the simulator too', () => {
    const protocol = createStream(true, (items) => String(items) !== '1,1,1,2')
    const { counterexample } = explore(protocol, {}, { duplicates: 2 })
    expect(counterexample?.steps.map(({ text }) => text)).toEqual([
      'DATA(1)',
      'DATA(1) again',
      'DATA(1) again',
      'DATA(2)',
    ])
  })

  test.each([
    [{}, [1, 2, 1]],
    [{ keepsPlace: true }, [1, 1, 2]],
  ])('in a script with %j gives the order %j', (place, order) => {
    const script = [{ atMs: 1, do: 'duplicate', from: 'n1', to: 'n2', type: 'data', sentAtMs: 0, ...place }] as const
    const { nodes } = simulate(
      createStream(true, () => true),
      { script },
    )
    expect(nodes[1]?.context['received']).toEqual(order)
  })

  test('that the scenario’s own run has counts, although the bounds allow none', () => {
    const script = [{ atMs: 1, do: 'duplicate', from: 'n1', to: 'n2', type: 'data', sentAtMs: 0 }] as const
    expect(explore(createStream(true, isSorted), { script })).toMatchObject({
      outcome: 'violated',
      counterexample: { source: 'run' },
    })
  })
})

test('the states of an invariant differ if the order of their keys does', () => {
  const spec = defineSpec({ messages: { hello: message('HELLO') } })

  class Greeter extends ProtocolNode<typeof spec> {
    greet() {
      this.send('n1', { type: 'hello' })
    }
  }

  const machine = setup(spec, Greeter).createMachine({
    id: 'greeter',
    initial: 'up',
    states: { up: { on: { start: { actions: 'greet' } } } },
  })
  const neverReversed: Invariant<object> = {
    id: 'never-reversed',
    title: 'The greetings do not arrive in reverse',
    start: () => ({}),
    step(seen, { from }) {
      const state = from === undefined ? seen : { ...seen, [from]: true }
      const isReversed = String(Object.keys(state)) === 'n3,n2,n1'
      return isReversed ? { state, violation: { why: 'They have.', nodes: [] } } : { state }
    },
  }
  expect(explore(defineProtocol(spec, machine, { id: 'greetings', invariants: [neverReversed] })).outcome).toBe(
    'violated',
  )
})
