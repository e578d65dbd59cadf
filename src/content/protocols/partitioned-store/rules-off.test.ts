import { expect, test } from 'vitest'
import type { OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { split } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { stores } from './testing/stores.ts'

/** Each rule is there for a reason: the same run keeps every promise with it, and breaks one without it. */

const asks = (atMs: number, op: string, client: string, to: string, value?: string): OpSpec => ({
  atMs,
  client,
  op,
  key: 'seat',
  to,
  ...(value !== undefined && { value }),
})
const own = protocol.invariants.map(({ id }) => id)

const broken = (change: Partial<Scenario>, rulesOff: readonly string[]) =>
  finish({ ...stores({ clients: 2 }), ...change, rulesOff: [...rulesOff] }, protocol).verdicts.flatMap(
    ({ check, holds, why }) => (own.includes(check) && holds === false ? [why] : []),
  )

const twice = (op: string): Partial<Scenario> => ({
  workload: [asks(100, op, 'c1', 'n1'), asks(2500, op, 'c1', 'n1')],
})

test.each<[string, Partial<Scenario>, string, string[]]>([
  [
    'partition-detection',
    {
      script: [split(305, 'n1 c1', 'n2 c2')],
      workload: [asks(2000, 'order', 'c1', 'n1', 'Ana'), asks(2000, 'order', 'c2', 'n2', 'Ben')],
    },
    'n1 gave seat 1 to Ana, and n2 gave it to Ben: there are two databases.',
    [],
  ],
  [
    'one-at-a-time',
    {
      knobs: { partitions: 1, callMs: 100 },
      workload: [asks(2000, 'order', 'c1', 'n1', 'Ana'), asks(2050, 'order', 'c2', 'n1', 'Ben')],
    },
    'n1 gave seat 1 to Ana, and then to Ben.',
    [],
  ],
  ['seeded-random', twice('roll'), 'After the same 2 calls n1 had seat 2 = 6 and n2 had seat 2 = 2.', []],
  [
    'call-time',
    { ...twice('stamp'), script: [{ atMs: 205, do: 'skew', node: 'n2', offsetMs: 3000 }] },
    'After the same 2 calls n1 had seat 2 = 0:02 and n2 had seat 2 = 0:05.',
    [],
  ],
  [
    'ordered-rows',
    { ...twice('stamp'), script: [{ atMs: 205, do: 'op', node: 'n2', op: 'rejoin' }] },
    'After the same 2 calls n1 had seat 2 = 0:02 and n2 had seat 100 = 0:02.',
    [],
  ],
  // A net below the others: it is missed only where one of them is.
  [
    'compare-writes',
    twice('roll'),
    'After the same 2 calls n1 had seat 2 = 6 and n2 had seat 2 = 2, and a client was told OK all the same.',
    ['seeded-random'],
  ],
])('`%s`', (rule, change, why, others) => {
  expect(broken(change, others)).not.toContain(why)
  expect(broken(change, [rule, ...others])).toContain(why)
})

test('with the comparison on the first difference stops the whole database, and nobody is answered', () => {
  const { world, measures } = finish({ ...stores(), ...twice('roll'), rulesOff: ['seeded-random'] }, protocol)
  expect(world.nodes.map(({ state: now }) => now.leaf.path)).toEqual(['stopped', 'stopped', 'idle'])
  expect(measures).toMatchObject({ ok: 1, callsAlike: 1, callsServedAfterMismatch: 0 })
})
