import { describe, expect, test } from 'vitest'
import {
  always,
  defineProtocol,
  defineSpec,
  explore,
  message,
  ProtocolError,
  ProtocolNode,
  setup,
  simulate,
} from './faultline.ts'

/** The tests write what a user without a type checker might. */
// oxlint-disable-next-line no-explicit-any
type Untyped = any

const spec = defineSpec({ messages: { ping: message('PING') }, timers: ['retry'] })

interface Changes {
  readonly fields?: (node: Untyped) => object
  readonly onStart?: (this: Untyped) => unknown
  readonly guard?: (this: Untyped) => unknown
  readonly idle?: object
  readonly definition?: object
}

/** Returns a protocol in which every server pings `n1` when it starts, and is done once it gets a ping. */
function define({ fields, onStart, guard, idle, definition }: Changes = {}) {
  class Pinger extends ProtocolNode<typeof spec> {
    seen: string[] = []

    constructor() {
      super()
      for (const [name, value] of Object.entries(fields?.(this) ?? {}))
        Object.defineProperty(this, name, { value, enumerable: true, writable: true })
    }

    onStart() {
      this.send('n1', { type: 'ping' })
    }

    isReady() {
      return true
    }
  }
  Object.assign(Pinger.prototype, onStart && { onStart }, guard && { isReady: guard })

  const on = { start: { actions: 'onStart' }, ping: { guard: 'isReady', target: 'done' } } as const
  const machine = setup(spec, Pinger).createMachine({
    id: 'pinger',
    initial: 'idle',
    states: { idle: { on, ...idle }, done: {} },
  })
  return defineProtocol(spec, machine, {
    id: 'pinger',
    invariants: [always('any', 'Anything', () => true)],
    ...definition,
  })
}

const withInvariant = (holds: Untyped) => define({ definition: { invariants: [always('mine', 'Mine', holds)] } })
const nobodyIsDone = withInvariant((servers: Untyped[]) => servers.every(({ leaf }) => leaf.path !== 'done'))

describe('simulate', () => {
  test('runs three servers without clients by default', () => {
    const { nodes, verdicts } = simulate(define())
    expect(nodes.map(({ id, leaf }) => `${id} ${leaf.path}`)).toEqual(['n1 done', 'n2 idle', 'n3 idle'])
    expect(verdicts).toMatchObject([{ check: 'any', holds: true }])
  })

  test('reports a violation with the state of each server', () => {
    const { verdicts } = simulate(nobodyIsDone, { nodes: 2, script: [{ atMs: 0, do: 'crash', node: 'n2' }] })
    expect(verdicts).toMatchObject([
      { holds: false, why: expect.stringContaining('n1 is in the state “done”, n2 has crashed') },
    ])
  })

  test('lists a fault that had no effect', () => {
    const { skipped } = simulate(define(), { script: [{ atMs: 10, do: 'restart', node: 'n2' }] })
    expect(skipped).toMatchObject([{ intervention: { do: 'restart' } }])
  })

  test('rejects a scenario for another protocol', () => {
    expect(() => simulate(define(), { protocol: 'raft' })).toThrow(/protocol: found "raft"/)
  })
})

describe('explore', () => {
  test('returns a counterexample that simulate replays', () => {
    const { counterexample } = explore(nobodyIsDone)
    expect(counterexample?.steps).toMatchObject([{ node: 'n1', text: 'PING' }])
    expect(simulate(nobodyIsDone, counterexample?.scenario).verdicts).toMatchObject([{ holds: false }])
  })

  test('finds a violation in the first state', () => {
    expect(explore(withInvariant(() => false))).toMatchObject({ outcome: 'violated', counterexample: { steps: [] } })
  })

  test('does not hold if there is no guarantee, or if it gives up', () => {
    expect(explore(define({ definition: { invariants: [] } })).outcome).toBe('incomplete')
    expect(explore(define(), {}, { restarts: 3, maxStates: 2 }).outcome).toBe('incomplete')
  })

  test.each([{ restart: 1 }, { restarts: -1 }, { restarts: '1' }])('rejects the options %o', (options) => {
    expect(() => explore(define(), {}, options as Untyped)).toThrow(/^options/)
  })
})

describe('a mistake gets an error that names its place and the remedy', () => {
  let outside = 0

  const mistakes: readonly (readonly [name: string, changes: Changes, error: RegExp])[] = [
    [
      'mutating a field',
      {
        onStart() {
          this.seen.push('x')
        },
      },
      /^The action 'onStart', on the event 'start' at n1: .* Assign a new value/,
    ],
    ['a Set in the state', { fields: () => ({ votes: new Set() }) }, /`this.votes` is an instance of Set/],
    [
      'a Map in a message',
      {
        onStart() {
          this.send('n1', { type: 'ping', clock: new Map() })
        },
      },
      /`message.clock` is an instance of Map/,
    ],
    [
      'a guard that assigns',
      {
        guard() {
          return (this.seen = [])
        },
      },
      /^The guard 'isReady'.* may only read/,
    ],
    [
      'a guard that sends',
      {
        guard() {
          this.send('n1', { type: 'ping' })
        },
      },
      /A guard cannot have the effect 'send'/,
    ],
    [
      'Math.random',
      {
        onStart() {
          this.startTimer('retry', 1e6 * Math.random())
        },
      },
      /different results/,
    ],
    [
      'a variable outside the class',
      {
        onStart() {
          this.seen = [outside++]
        },
      },
      /Keep all state in fields/,
    ],
    ['a random field', { fields: () => ({ id: Math.random() }) }, /^The field initializers of n1: They give different/],
    ['the settings in a field', { fields: (node) => ({ limit: node.config }) }, /can read only `this.boot`/],
    [
      'the boot in an action',
      {
        onStart() {
          return this.boot.self
        },
      },
      /Only field initializers can read `this.boot`/,
    ],
    ['a field that every node has', { fields: () => ({ attempts: 0 }) }, /already has `attempts`/],
    [
      'an unknown receiver',
      {
        onStart() {
          this.send('n0', { type: 'ping' })
        },
      },
      /There is no node 'n0'/,
    ],
    [
      'an undeclared message',
      {
        onStart() {
          this.send('n1', { type: 'pong' })
        },
      },
      /no message 'pong'. Did you mean 'ping'/,
    ],
    [
      'an undeclared timer',
      {
        onStart() {
          this.startTimer('lease', 5)
        },
      },
      /no timer 'lease'. Declare it/,
    ],
    [
      'a timer without a duration',
      {
        onStart() {
          this.startTimer('retry')
        },
      },
      /needs a duration/,
    ],
    [
      'sendToOthers without its fields',
      {
        onStart() {
          this.sendToOthers({ type: 'ping' })
        },
      },
      /needs the fields/,
    ],
    ['an async action', { async onStart() {} }, /'onStart' is async/],
    ['a misspelled event', { idle: { on: { retry: 'done' } } }, /^The state 'pinger.idle': There is no event 'retry'/],
    ['a misspelled method', { idle: { entry: 'onStrat' } }, /no method 'onStrat'. Did you mean 'onStart'/],
    ['an inline action', { idle: { entry: () => undefined } }, /must be the name of a method/],
    ['a delayed transition', { idle: { after: { 10: 'done' } } }, /'after'. Call `this.startTimer/],
    ['a misspelled option', { definition: { invariant: [] } }, /Did you mean 'invariants'/],
    ['a function as an invariant', { definition: { invariants: [() => true] } }, /Declare the invariants as in/],
    [
      'a condition without a result',
      { definition: { invariants: [always('mine', 'Mine', (() => undefined) as Untyped)] } },
      /The invariant 'mine': Its condition returns undefined/,
    ],
    [
      'an invariant that mutates its state',
      {
        definition: {
          invariants: [
            { id: 'mine', title: 'Mine', start: () => new Set(), step: (state: Untyped) => ({ state: state.add(1) }) },
          ],
        },
      },
      /The invariant 'mine': It changes an array or an object in place/,
    ],
  ]

  describe.each([
    ['simulate', simulate],
    ['explore', explore],
  ])('in %s', (_, run) => {
    test.each(mistakes)('%s', (_name, changes, error) => {
      expect(() => run(define(changes))).toThrow(error)
      expect(() => run(define(changes))).toThrow(ProtocolError)
    })
  })
})
