import { expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { banks } from './testing/banks.ts'

/** Both banks have voted yes at 112 ms, the coordinator commits at 122, and they hear of it at 132. */
const judged = (script: readonly Intervention[], rulesOff: readonly string[] = []) => {
  const { verdicts } = finish(banks({ script, rulesOff: [...rulesOff] }), protocol)
  return ['all-or-nothing', 'acked-transfers-survive'].map((id) => verdicts.find(({ check }) => check === id)?.holds)
}
const lost = (to: string): Intervention => ({
  atMs: 115,
  do: 'drop',
  from: 'n1',
  to,
  type: 'verdict',
  nth: 1,
})

test('committed on one side, and only promised on the disk of a dead bank: not kept, but not decided', () => {
  expect(judged([{ atMs: 125, do: 'crash', node: 'n3' }])).toEqual([null, null])
  expect(judged([])).toEqual([true, true])
})

test('on neither side is kept; what is broken is the OK that the client was told', () => {
  const script = [lost('n2'), lost('n3'), { atMs: 200, do: 'crash', node: 'n1' } as const]
  expect(judged(script, ['yes-is-binding'])).toEqual([true, false])
  // A dead bank that has voted yes would still do its half.
  const dead = { atMs: 125, do: 'crash', node: 'n2' } as const
  expect(judged([dead, ...script.slice(1)], ['yes-is-binding'])).toEqual([null, false])
  expect(judged(script.slice(1), ['yes-is-binding'])).toEqual([false, false])
})
