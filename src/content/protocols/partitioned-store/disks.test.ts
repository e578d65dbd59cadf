import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { split } from '../testing/script.ts'
import { playStores } from './testing/stores.ts'

const buys = (atMs: number, value: string, to = 'n1'): OpSpec => ({
  atMs,
  client: 'c1',
  op: 'order',
  key: 'seat',
  value,
  to,
})
const outage: readonly Intervention[] = ['n1', 'n2'].flatMap((node) => [
  { atMs: 1500, do: 'crash', node },
  { atMs: 2000, do: 'restart', node },
])
const threeSales = [buys(100, 'Ana'), buys(700, 'Ben'), buys(1400, 'Chi')]

const afterOutage = (knobs: Scenario['knobs'], change: Partial<Scenario> = {}) =>
  playStores({ knobs: knobs ?? {}, workload: threeSales, script: [...outage], ...change })

describe('after all have failed', () => {
  test('without a disk nothing is left, and nobody serves', () => {
    expect(afterOutage({}).states()).toEqual(['joining', 'joining'])
  })

  test('there is what the last snapshot had', () => {
    const run = afterOutage({ snapshotEveryMs: 1000 })
    expect(run.states()).toEqual(['serving 2', 'serving 2'])
    expect(['n1', 'n2'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Ana 2·Ben', '1·Ana 2·Ben'])
  })

  test('each call of the log is run again, none twice, from the snapshot on', () => {
    for (const snapshotEveryMs of [0, 400, 1000]) {
      const run = afterOutage({ commandLog: 'sync', snapshotEveryMs }, { endMs: 2300 })
      expect(run.host('n1').copies).toEqual(run.host('n1', 1499).copies)
      expect(run.host('n2').copies).toEqual(run.host('n1').copies)
    }
  })

  test('what waited for the log is gone, if the client was not to wait too', () => {
    const run = afterOutage({ commandLog: 'async', flushEveryMs: 200 })
    expect(run.outcomes()).toEqual(['ok@24', 'ok@24', 'ok@24'])
    expect(run.rows('n2', 'seat')).toBe('1·Ana 2·Ben')
  })

  test('one of them alone must wait for the others', () => {
    const run = afterOutage({ commandLog: 'sync' }, { script: outage.slice(0, -1) })
    expect(run.states()).toEqual(['joining', 'down'])
  })
})

test('an answer waits until the call is in the logs of all', () => {
  const run = playStores({ knobs: { commandLog: 'sync', flushEveryMs: 40 }, workload: threeSales })
  expect(run.outcomes()).toEqual(['ok@64', 'ok@64', 'ok@64'])
})

test('what only a host ran that the others went on without does not come back', () => {
  const run = playStores({
    nodes: 3,
    knobs: { kSafety: 2, commandLog: 'sync' },
    workload: [buys(100, 'Ana'), buys(400, 'Ghost'), buys(2500, 'Ben', 'n2')],
    script: [
      split(305, 'n1 c1', 'n2 n3'),
      { atMs: 2000, do: 'heal' },
      ...['n1', 'n2', 'n3'].flatMap((node): readonly Intervention[] => [
        { atMs: 3000, do: 'crash', node },
        { atMs: 3500, do: 'restart', node },
      ]),
    ],
  })
  expect(run.rows('n1', 'seat', 2900)).toBe('1·Ana 2·Ghost')
  expect(['n1', 'n2', 'n3'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Ana 2·Ben', '1·Ana 2·Ben', '1·Ana 2·Ben'])
})

test('who comes back while others serve takes their data, whatever is on its disk', () => {
  const run = playStores({
    knobs: { commandLog: 'sync' },
    workload: [buys(100, 'Ana'), buys(2500, 'Ben')],
    script: [
      { atMs: 305, do: 'crash', node: 'n2' },
      { atMs: 3005, do: 'restart', node: 'n2' },
    ],
  })
  expect(run.notes('restores', 'copies')).toEqual(['restores n2@3005', 'copies n2@3045'])
  expect(run.rows('n2', 'seat')).toBe('1·Ana 2·Ben')
})
