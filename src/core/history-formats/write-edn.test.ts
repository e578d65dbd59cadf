import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { checkIsolation } from '../checkers/isolation/check.ts'
import { checkLinearizability } from '../checkers/linearizability/check.ts'
import { buildRunHistory } from '../checkers/run-to-history.ts'
import { FakeRun } from '../checkers/testing/fake-run.ts'
import { callTemplates, buildRandomHistory, type CallTemplate } from '../checkers/testing/random-history.ts'
import type { Call, History, InitialValue } from '../checkers/history.ts'
import type { Known } from './assemble.ts'
import type { Value } from '../engine/protocol.ts'
import { readHistories } from './read.ts'
import { isValidCounter, isValidToKnossos, type KnossosModel } from './testing/other-tools.ts'
import { writeEdn } from './write-edn.ts'

/** Exports are judged by the rules of the tools that they are made for, and then read again, with nothing said beside them. */

const keyed = (keys: readonly string[], ...kinds: readonly Parameters<typeof callTemplates>[]) =>
  kinds.map(([does, inputs, outputs]) => callTemplates(does, inputs, outputs, keys))

const kindsOf: Readonly<Record<KnossosModel, (keys: readonly string[]) => readonly (readonly CallTemplate[])[]>> = {
  register: (keys) => keyed(keys, ['read', [null], [null, 0, 1, 2]], ['write', [1, 2]]),
  'cas-register': (keys) =>
    keyed(keys, ['read', [null], [null, 1, 2]], ['write', [1, 2]], ['cas', [[1, 2], [null, 1], [2, null]], [true]]), // prettier-ignore
  set: (keys) => keyed(keys, ['read', [null], [null, [], [1], [2, 1]]], ['add', [1, 2]]),
  mutex: (keys) => keyed(keys, ['acquire', [null]], ['release', [null]]),
  'multi-register': () => [
    [
      ['read', 'x', null],
      ['read', 'x', 1],
      ['read', 'y', 2],
    ].map((step): CallTemplate => ({
      does: 'txn',
      key: '',
      input: [[step[0] ?? '', step[1] ?? '', null]],
      output: [step],
    })),
    [1, 2].map((value): CallTemplate => {
      const steps = [['write', 'x', value], ['write', 'y', value]] // prettier-ignore
      return { does: 'txn', key: '', input: steps, output: steps }
    }),
  ],
}

const initials: Partial<Record<KnossosModel, readonly InitialValue[]>> = {
  register: [{ value: null }, { value: 0 }],
  set: [{ value: [] }, { value: [1] }],
}

const draws = fc.array(fc.nat(), { minLength: 6, maxLength: 13 })
const reread = (text: string, known: Known = {}): History => {
  const [first] = readHistories(text, 'export.edn', known)
  if (!first) throw new Error('nothing was read')
  return first.history
}

describe.each(Object.entries(kindsOf))('a history of a %s', (name, kinds) => {
  const model = name as KnossosModel
  test.each([[['x']], [['x', 'y']]])(
    'of the keys %j is to Knossos what it is here, and to whoever reads it again',
    (keys) => {
      const seen = new Set<boolean>()
      const initial = fc.constantFrom(...(initials[model] ?? [{ value: model === 'multi-register' ? [] : null }]))
      fc.assert(
        fc.property(draws, initial, (drawn, first) => {
          const history = buildRandomHistory(drawn, kinds(keys), { model, initial: first })
          const { holds } = checkLinearizability(history)
          const text = writeEdn(history)
          const isOfMany = new Set(history.calls.map(({ key }) => key)).size > 1
          expect(isValidToKnossos(text, model, isOfMany)).toBe(holds)
          // From reads alone nobody can tell a set.
          const known = history.calls.some(({ does }) => does !== 'read') ? {} : { model }
          expect(checkLinearizability(reread(text, known)).holds).toBe(holds)
          seen.add(holds === true)
        }),
        { numRuns: 100 },
      )
      expect(seen.size).toBe(2)
    },
  )
})

test.each(['list-append', 'rw-register'] as const)('of a %s the same anomalies are found again', (model) => {
  const isLists = model === 'list-append'
  const steps: readonly (readonly [asked: Value, told: Value])[] = isLists
    ? [
        [['append', 'x', 1], ['append', 'x', 1]],
        [['append', 'y', 2], ['append', 'y', 2]],
        [['read', 'x', null], ['read', 'x', [1]]],
        [['read', 'y', null], ['read', 'y', []]],
      ]
    : [
        [['write', 'x', 1], ['write', 'x', 1]],
        [['write', 'y', 2], ['write', 'y', 2]],
        [['read', 'x', null], ['read', 'x', 1]],
        [['read', 'y', null], ['read', 'y', null]],
        [['select', ['=', 1], null], ['select', ['=', 1], [['x', 1]]]],
      ] // prettier-ignore
  const kinds = steps.flatMap((a) =>
    steps.map((b): readonly CallTemplate[] => [{ does: 'txn', key: '', input: [a[0], b[0]], output: [a[1], b[1]] }]),
  )
  const initial = { value: isLists ? [] : null }
  fc.assert(
    fc.property(draws, (drawn) => {
      const history = buildRandomHistory(drawn, kinds, { model, initial })
      const anomalies = (each: History) => checkIsolation(each).anomalies.map(({ type }) => type)
      fc.pre(history.calls.length > 0)
      expect(anomalies(reread(writeEdn(history), { model, initial }))).toEqual(anomalies(history))
    }),
  )
})

test('a counter that is linearizable keeps within the bounds of Jepsen’s own checker, and is read again as one', () => {
  const kinds = keyed([''], ['read', [null], [0, 1, 2, 3]], ['add', [1, 2]])
  fc.assert(
    fc.property(draws, (drawn) => {
      const history = buildRandomHistory(drawn, kinds, { model: 'counter', initial: { value: 0 } })
      const text = writeEdn(history)
      const { holds } = checkLinearizability(history)
      expect(isValidCounter(text) || holds === false).toBe(true)
      expect(checkLinearizability(reread(text, { model: 'counter' })).holds).toBe(holds)
    }),
    { numRuns: 200 },
  )
})

test('a run as Knossos would read it', () => {
  const story = new FakeRun(['n1'])
  story.addOperation({ id: 'w1', op: 'write', key: 'x', value: 'a', from: 1, to: 5 })
  story.addOperation({ id: 'c1', client: 'c2', op: 'cas', key: 'x', value: [1, 2], from: 2, to: 4.5, response: false })
  story.addOperation({ id: 'r1', op: 'read', key: 'x', from: 6 })
  expect(writeEdn(buildRunHistory(story.inputAt(9).operations, story.protocol))).toBe(
    [
      '[{:process 0, :type :invoke, :f :write, :value :nothing, :time 1000000, :index 0}',
      '{:process 0, :type :ok, :f :write, :value :nothing, :time 1000000, :index 1}',
      '{:process 0, :type :invoke, :f :write, :value "a", :time 1000000, :index 2}',
      '{:process 0, :type :ok, :f :write, :value "a", :time 5000000, :index 3}',
      '{:process 1, :type :invoke, :f :cas, :value [1 2], :time 2000000, :index 4}',
      '{:process 1, :type :fail, :f :cas, :value [1 2], :time 4500000, :index 5}',
      '{:process 0, :type :invoke, :f :read, :value nil, :time 6000000, :index 6}]',
    ].join('\n '),
  )
})

test('transactions as Elle names their steps', () => {
  const call: Call = {
    id: 'T1',
    process: 'c1',
    does: 'txn',
    key: '',
    input: [
      ['append', 'x', 1],
      ['read', 'y', null],
    ],
    output: [
      ['append', 'x', 1],
      ['read', 'y', [1, 2]],
    ],
    outcome: 'ok',
    start: 0,
    end: 1,
    when: { unit: 'line', start: 1, end: 2 },
  }
  const text = (model: History['model'], calls = [call]) => writeEdn({ model, initial: 'any', calls, faults: [] })
  expect(text('list-append')).toBe(
    [
      '[{:process 0, :type :invoke, :f :txn, :value [[:append "x" 1] [:r "y" nil]], :index 0}',
      '{:process 0, :type :ok, :f :txn, :value [[:append "x" 1] [:r "y" [1 2]]], :index 1}]',
    ].join('\n '),
  )
  expect(text('multi-register', [{ ...call, output: [['read', 'y', 3]] }])).toContain('[[:read "y" 3]]')
})
