import { expect, test } from 'vitest'
import { FakeRun } from '../testing/fake-run.ts'

test('a violation remains even if the value that was read is written later', () => {
  const run = new FakeRun(['n1'])
  run.addOperation({ id: 'r1', op: 'read', from: 0, to: 10, response: null })
  run.addOperation({ id: 'w1', op: 'write', value: 1, from: 20, to: 30 })
  run.addOperation({ id: 'r2', op: 'read', from: 40, to: 50, response: null })
  const violation = run.verdict('read-your-writes', run.inputAt(60))
  expect(violation).toMatchObject({ holds: false, at: 50_000 })
  run.addOperation({ id: 'w2', client: 'c2', op: 'write', value: null, from: 70, to: 80 })
  expect(run.verdict('read-your-writes', run.inputAt(90))).toEqual(violation)
})
