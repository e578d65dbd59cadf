import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { cluster } from '../testing/cluster.ts'
import { cut } from '../testing/script.ts'
import { protocol } from './protocol.ts'

/** Seven members, 10 ms apart; no message is lost unless a test says so. */
const group = (change: Partial<Scenario> = {}): Scenario =>
  cluster(protocol, { nodes: 7, clients: 0, endMs: 12_000, ...change })
const measured = (change: Partial<Scenario>) => finish(group(change), protocol).measures
const ids = Array.from({ length: 7 }, (_, i) => `n${i + 1}`)

describe('§3.1 the failure detector', () => {
  test('two messages a member and period while all is well, whatever the size of the group', () => {
    for (const nodes of [4, 7, 20]) {
      const { messagesSent } = measured({ nodes, endMs: 10_000 })
      expect(Math.abs((messagesSent ?? 0) / nodes / 10 - 2)).toBeLessThan(0.15)
    }
  })

  test('whoever cannot be reached is tried by others, over ways of their own', () => {
    const run = runTestScenario(group({ script: [cut(5, 'n1', 'n2')] }), protocol)
    expect(run.notes('asksOthers').length).toBeGreaterThan(0)
    expect(run.notes('suspects')).toEqual([])
  })

  test('§4.3 each is probed once in a round, so that nobody is forgotten', () => {
    const run = runTestScenario(group({ endMs: 7000 }), protocol)
    for (const id of ids) expect(run.arrivals(id).filter((each) => each.startsWith('ping@')).length).toBeGreaterThanOrEqual(5) // prettier-ignore
  })
})

describe('§4.1 and §4.2', () => {
  const crash: Scenario['script'] = [{ atMs: 2005, do: 'crash', node: 'n2' }]

  test('a death is noticed by one, suspected for the set time, and known to all', () => {
    const run = runTestScenario(group({ script: crash }), protocol)
    expect(run.notes('gaveUp').length).toBeGreaterThan(0)
    for (const id of ids.filter((each) => each !== 'n2')) expect(run.items(id, 'dead')).toEqual(['n2, out'])
    const { crashKnownMs, buriedAlive } = measured({ script: crash })
    expect(crashKnownMs).toBeGreaterThan(3000)
    expect(buriedAlive).toBe(0)
  })

  test('who hears of its own death begins a new life, and is counted in again', () => {
    const script: Scenario['script'] = [...crash, { atMs: 8005, do: 'restart', node: 'n2' }]
    const run = runTestScenario(group({ script, endMs: 16_000 }), protocol)
    expect(run.notes('objects').length).toBeGreaterThan(0)
    for (const id of ids) expect(run.items(id, 'dead')).toEqual([])
  })

  test('§3 whoever joins speaks to one, and soon all count it; so they do if it comes back under its old name', () => {
    const script: Scenario['script'] = [
      { atMs: 2005, do: 'add', node: 'n8' },
      { atMs: 7000, do: 'remove', node: 'n2' },
      { atMs: 20_000, do: 'add', node: 'n2' },
    ]
    const run = runTestScenario(group({ script, endMs: 40_000 }), protocol)
    const counts = (ms: number) => run.worldAt(ms).nodes.map(({ state: now }) => protocol.view(now).label)
    expect([2000, 6999, 19_999, 40_000].map((ms) => [...new Set(counts(ms))])).toEqual([
      ['counts 7'],
      ['counts 8'],
      ['counts 7'],
      ['counts 8'],
    ])
  })
})

describe('§3.2 a group that grows from one member', () => {
  const joins: Scenario['script'] = ids.slice(1).map((node, i) => ({ atMs: 3000 * (i + 1), do: 'add', node }))
  const grown = (listOnJoin: boolean, endMs: number) =>
    runTestScenario(group({ nodes: 1, script: joins, knobs: { listOnJoin }, endMs }), protocol)

  test('whoever is told the list counts all after its first probe; without it, it does not', () => {
    const counts = (listOnJoin: boolean) => protocol.view(grown(listOnJoin, 19_100).node('n7').state).label
    expect(counts(true)).toBe('counts 7')
    expect(counts(false)).not.toBe('counts 7')
  })

  test('and within two rounds all count it', () => {
    expect(measured({ nodes: 1, script: joins, knobs: { listOnJoin: true }, endMs: 32_000 }).groupSize).toBe(7)
  })
})

test('§4.2 where a death is final, whoever comes back stays out', () => {
  const script: Scenario['script'] = [
    { atMs: 2005, do: 'crash', node: 'n2' },
    { atMs: 12_000, do: 'restart', node: 'n2' },
  ]
  const run = runTestScenario(group({ script, knobs: { deathIsFinal: true }, endMs: 24_000 }), protocol)
  for (const id of ids.filter((each) => each !== 'n2')) expect(run.items(id, 'dead')).toEqual(['n2, out'])
})

describe('§5 what is measured', () => {
  test('in step, a crash just before a period is noticed after whole periods, and is no false positive', () => {
    const script: Scenario['script'] = [{ atMs: 999, do: 'crash', node: 'n2' }]
    const { crashDetectedMs, probesMissedPct } = measured({ script, knobs: { inStep: true } })
    expect((crashDetectedMs ?? 0) % 1000).toBe(1)
    expect(probesMissedPct).toBe(0)
  })

  test('of three members without helpers, two that are cut apart miss a third of all probes', () => {
    const script = [cut(0, 'n1', 'n2')]
    const knobs = { helpers: 0, inStep: true, suspicionMs: 60_000 }
    expect(measured({ nodes: 3, script, knobs, endMs: 11_000 }).probesMissedPct).toBeCloseTo(100 / 3, -0.5)
  })
})
