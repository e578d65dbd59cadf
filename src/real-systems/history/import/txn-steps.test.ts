import { describe, expect, test } from 'vitest'
import type { OperationHistory } from '#engine/checkers/history/history.ts'
import { checkIsolation } from '#engine/checkers/isolation/check.ts'
import { readHistories } from '../reader.ts'

const read = (text: string, options = {}): OperationHistory | undefined =>
  readHistories(text, 'mine', options)[0]?.history
const edn = (input: string, output = input): string =>
  `{:process 0 :type :invoke :f :txn :value ${input}} {:process 0 :type :ok :f :txn :value ${output}}`

describe('predicate reads', () => {
  test("parses Elle's :rp as a select step of an rw-register", () => {
    const text = edn('[[:rp [:mod 3 0] nil] [:w 3 30]]', '[[:rp [:mod 3 0] [[1 9] [:x 12]]] [:w 3 30]]')
    const write = ['write', '3', 30]
    const rows = [['1', 9], ['x', 12]] // prettier-ignore
    expect(read(text)).toMatchObject({
      model: 'rw-register',
      calls: [{ input: [['select', ['mod', 3, 0], null], write], output: [['select', ['mod', 3, 0], rows], write] }],
    })
  })

  test('detects a phantom in a JSON history', () => {
    const text = `{"model":"rw-register","initial":null,"ops":[
      {"p":1,"f":"txn","call":0,"ret":3,"v":[["select",["=",30],null],["select",true,null]],"out":[["select",["=",30],[]],["select",true,[[3,30]]]]},
      {"p":2,"f":"txn","call":1,"ret":2,"v":[["write",3,30]],"out":[["write",3,30]]}]}`.replaceAll('\n', '')
    const history = read(text)
    expect(history && checkIsolation(history).anomalies).toMatchObject([{ type: 'G-single', called: 'phantom' }])
  })

  test.each([
    '[[:rp true 7]]',
    '[[:rp [:= 3] [[1 4]]]]',
    '[[:rp true [[1 2] [1 3]]]]',
    '[[:rp true [7]]]',
    '[[:rp true [[1 2 3]]]]',
    '[[:rp nil nil]]',
  ])('rejects the invalid select %s', (steps) => expect(() => read(edn(steps))).toThrow('found an invalid transaction'))

  test.each(['multi-register', 'list-append'])('rejects a select in a %s history', (model) => {
    expect(() => read(edn('[[:rp true nil]]'), { model })).toThrow(`, key, value] for the ${model} model`)
  })
})
