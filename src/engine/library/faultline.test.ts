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
  readonly operations?: readonly { readonly op: string }[]
  readonly definition?: object
}

/** Returns a protocol in which every server pings `n1` when it starts, and is done once it gets a ping. */
function define({ fields, onStart, guard, idle, operations = [], definition }: Changes = {}) {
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
    operations,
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
      { holds: false, why: expect.stringContaining('n1 was in the state “done”, n2 had crashed') },
    ])
  })

  test('reports the fields that the condition has read, and no others', () => {
    const holds = (servers: readonly Untyped[]) => servers.every(({ context }) => context.term < context.limits.max)
    const protocol = define({
      fields: () => ({ term: Infinity, limits: { max: 2, owners: ['a'] } }),
      definition: { invariants: [always('mine', 'Mine', holds)] },
    })

    const n1 = 'n1 was in the state “idle” (term = Infinity, limits = {max: 2, owners: [a]})'
    const explain = (nodes: number) => simulate(protocol, { nodes }).verdicts[0]?.why
    expect(explain(2)).toContain(`${n1}, n2 was in the state “idle”.`)
    expect(explain(9)).toContain(`${n1}, and 8 other servers are not listed.`)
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

  test('checks a condition once for each combination of states, however many steps lead to it', () => {
    const countChecks = (restarts: number) => {
      let checks = 0
      const protocol = withInvariant(() => ++checks > 0)
      explore(protocol, { nodes: 2 }, { restarts })
      return checks
    }

    expect(countChecks(4)).toBe(countChecks(2))
  })

  test('checks a condition in the state between a crash and its restart', () => {
    const allAreUp = withInvariant((servers: Untyped[]) => servers.every(({ up }) => up === 'up'))
    expect(explore(allAreUp, {}, { restarts: 1 }).outcome).toBe('violated')
  })

  test('finds a violation in the first state', () => {
    expect(explore(withInvariant(() => false))).toMatchObject({ outcome: 'violated', counterexample: { steps: [] } })
  })

  test('does not hold if there is no guarantee, or if it gives up', () => {
    expect(explore(define({ definition: { invariants: [] } })).outcome).toBe('incomplete')
    expect(explore(define(), {}, { restarts: 3, maxStates: 2 }).outcome).toBe('incomplete')
  })

  /** Returns a protocol whose only invariant is a reducer that starts with `false`. */
  const withReducer = (
    step: (state: boolean, event: Untyped, before: Untyped, after: Untyped) => object,
    changes = {},
  ) => define({ ...changes, definition: { invariants: [{ id: 'mine', title: 'Mine', start: () => false, step }] } })
  const violation = { why: 'It is too late.', nodes: [] }

  test('delivers an ignored message at every moment, because an invariant may notice it', () => {
    const ignoresPings = { idle: { on: { start: { actions: 'onStart' }, op: 'done' } }, operations: [{ op: 'stop' }] }
    const protocol = withReducer((isStopped, { type }) => {
      return isStopped && type === 'ping' ? { state: true, violation } : { state: isStopped || type === 'op' }
    }, ignoresPings)

    expect(explore(protocol, { workload: [{ node: 'n1', op: 'stop' }] }).outcome).toBe('violated')
  })

  test('does not hold if an invariant reads the time', () => {
    const protocol = withReducer((state, { at }) => (at > 0 ? { state, violation } : { state }))

    expect(simulate(protocol).verdicts).toMatchObject([{ holds: false }])
    expect(explore(protocol)).toMatchObject({ outcome: 'incomplete', unchecked: ['mine'] })
  })

  test.each([{ restart: 1 }, { restarts: -1 }, { restarts: '1' }])('rejects the options %o', (options) => {
    expect(() => explore(define(), {}, options as Untyped)).toThrow(/^options/)
  })
})

describe('a mistake gets an error that names its place and the remedy', () => {
  let outside = 0
  const withCondition = (holds: (server: Untyped) => boolean): Changes => ({
    definition: { invariants: [always('mine', 'Mine', (servers) => servers.every(holds))] },
  })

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
    [
      'clearing the disk',
      {
        fields: () => ({ disk: 1 }),
        onStart() {
          this.disk = undefined
        },
      },
      /To clear it, assign `null`/,
    ],
    [
      'an eventless loop',
      {
        idle: { always: { target: 'idle', reenter: true, actions: 'onStart' }, entry: 'onStart' },
        onStart() {
          this.seen = []
        },
      },
      /form a loop/,
    ],
    [
      'a field without `context`',
      withCondition((server) => server.seen === undefined),
      /no `seen`. Its state is `leaf.path`/,
    ],
    ['a misspelled field', withCondition((server) => server.context.sen === undefined), /no `sen`. Declare it/],
    [
      'the id of a built-in check',
      { definition: { invariants: [always('sequential', 'Mine', () => true)] } },
      /id of a built-in check/,
    ],
    ['an object for a function', { definition: { assumes: { fifo: true } } }, /`assumes` must be a function/],
    ['a misspelled assumption', { definition: { assumes: () => ({ FIFO: true }) } }, /Did you mean 'fifo'/],
    ['progress without a probe', { definition: { progress: { needs: 'all' } } }, /as in `progress: \{ needs/],
    [
      'a probe that no client can send',
      { definition: { progress: { needs: 'all', probe: { op: 'write' } } } },
      /no client operation 'write'/,
    ],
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
    test.each(mistakes)('%s', { tags: 'slow' }, (_name, changes, error) => {
      expect(() => run(define(changes))).toThrow(error)
      expect(() => run(define(changes))).toThrow(ProtocolError)
    })
  })
})

describe('a class', () => {
  const defineWith = (Node: Untyped, invariants: Untyped = []) =>
    defineProtocol(spec, setup(spec, Node).createMachine({ id: 'node', initial: 'up', states: { up: {} } }), {
      id: 'node',
      invariants,
    })

  test('is rejected if it draws a random number that two calls could agree on', () => {
    class Gambler extends ProtocolNode<typeof spec> {
      isLucky() {
        return Math.random() < 0.01
      }
    }
    expect(() => defineWith(Gambler)).toThrow('The class Gambler: It cannot use `Math.random`. Use `this.random()`')
  })

  test('may have a getter, but an invariant cannot read it as undefined', () => {
    class Leaf extends ProtocolNode<typeof spec> {
      children = []

      get isLeaf() {
        return this.children.length === 0
      }
    }
    const step = (state: null, _event: unknown, { context }: Untyped) => ({ state: context.isLeaf ?? state })
    const reducer = { id: 'mine', title: 'Mine', start: () => null, step }
    const condition = always<Untyped>('mine', 'Mine', (servers) => servers.every(({ context }) => !context.isLeaf))

    expect(() => simulate(defineWith(Leaf))).not.toThrow()
    for (const invariant of [reducer, condition])
      expect(() => simulate(defineWith(Leaf, [invariant]))).toThrow(/`isLeaf`/)
  })
})

describe('a register that keeps its value', () => {
  class Register extends ProtocolNode<typeof spec> {
    disk = this.boot.disk ?? null

    serve({ from, message: { id, op, value } }: Untyped) {
      if (op === 'write') this.disk = value
      this.send(from, { type: 'response', id, outcome: 'ok', value: this.disk as Untyped })
    }
  }
  const machine = setup(spec, Register).createMachine({
    id: 'register',
    initial: 'up',
    states: { up: { on: { request: { actions: 'serve' } } } },
  })
  const operations = [
    { op: 'write', by: 'client', takes: ['value'], semantics: 'write' },
    { op: 'read', by: 'client', semantics: 'read' },
  ] as const
  const scenario = { nodes: 1, workload: [{ op: 'write', value: 1 }, { op: 'read' }] }

  test('loses no write merely because it has no `replica`', () => {
    const protocol = defineProtocol(spec, machine, { id: 'register', operations })

    expect(simulate(protocol, scenario).verdicts.filter(({ holds }) => holds !== true)).toEqual([])
    expect(explore(protocol, scenario, { restarts: 1 })).toMatchObject({
      outcome: 'holds',
      checked: expect.arrayContaining(['linearizable']),
    })
  })

  test('gets an error, and no verdict, if `replica` does not say which request wrote a value', () => {
    const replica = ({ context: { disk } }: Untyped): Untyped =>
      disk === null ? [] : [{ key: 'x', value: disk, state: 'committed' }]
    const protocol = defineProtocol(spec, machine, { id: 'register', operations, replica })

    expect(() => simulate(protocol, scenario)).toThrow(/`op` is the `id` of the request/)
    expect(() => explore(protocol, scenario)).toThrow(/`op` is the `id` of the request/)
  })
})

test('the error for an unknown kind of setting names the kinds', () => {
  const settings = { isFast: { kind: 'boolean', default: true, label: 'Fast' } } as Untyped
  const machine = setup(spec, class extends ProtocolNode<typeof spec> {}).createMachine({
    id: 'node',
    initial: 'up',
    states: { up: {} },
  })

  expect(() => defineProtocol({ ...spec, settings }, machine as Untyped, { id: 'node' })).toThrow(
    "The kind of the setting 'isFast' must be 'number', 'range', 'flag' (true or false), 'choice' or 'text'.",
  )
})
