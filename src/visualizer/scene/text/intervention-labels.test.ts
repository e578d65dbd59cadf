import { expect, test } from 'vitest'
import { runDefaultScenario } from '#visualizer/captions/testing/default-run.ts'
import { describeIntervention, describeScriptEntry, withUnit } from './intervention-labels.ts'

test('puts a unit that is a noun into the singular after 1', () => {
  const units = ['entries', 'messages', 'ms', 's', '%']
  expect(units.map((unit) => withUnit('1', unit))).toEqual(['1 entry', '1 message', '1 ms', '1 s', '1%'])
  expect(withUnit('1–2', 'entries')).toBe('1–2 entries')
})

test('names the leader in words', () => {
  const { plan } = runDefaultScenario([])
  expect(describeIntervention({ atMs: 0, do: 'crash', node: '@leader' }, plan)).toBe('Kill the leader')
  expect(describeIntervention({ atMs: 0, do: 'cut', from: 'n2', to: '@leader' }, plan)).toBe('Cut S2 ↔ the leader')
})

test.each([
  ['@follower1', 'a follower'],
  ['@follower2', 'a second follower'],
  ['@follower12', 'follower 12'],
  ['@leader2', 'group 2’s leader'],
])('names %s in words', (node, name) => {
  expect(describeIntervention({ atMs: 0, do: 'crash', node }, runDefaultScenario([]).plan)).toBe(`Kill ${name}`)
})

test('an editable request names its server', () => {
  const { plan } = runDefaultScenario([])
  const read = { atMs: 0, do: 'op', client: 'c1', op: 'read', key: 'x', to: 'n3' } as const
  expect(describeScriptEntry(read, plan)).toBe('Ana requests: read x (to S3)')
})
