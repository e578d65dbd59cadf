import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { broken, cluster } from '../testing/cluster.ts'
import { pointOf, pointOfKey } from './circle.ts'
import { protocol } from './protocol.ts'

const quiet = { stabiliseMs: 60_000, fingersMs: 60_000 }
const named = (count: number) => Array.from({ length: count }, (_, i) => `n${i + 1}`)

/** One key for each of 64 points. */
const keys = new Map<number, string>()
for (let i = 0; keys.size < 64; i++) if (!keys.has(pointOfKey(`k${i}`))) keys.set(pointOfKey(`k${i}`), `k${i}`)

/** From one peer, for a key on each point. */
const searches = (nodes: number, change: Partial<Scenario> = {}): Scenario => {
  const workload = Array.from({ length: 64 }, (_, point) => ({
    atMs: 100 + 200 * point,
    op: 'find',
    key: keys.get(point) ?? '',
    to: 'n1',
  }))
  return cluster(protocol, { nodes, knobs: quiet, endMs: 14_000, workload, ...change })
}

describe('§4.3 searching', () => {
  test.each([1, 2, 3, 7, 16, 64])('among %i peers each point has one owner', (nodes) => {
    const peers = named(nodes)
    const owners = [...keys.keys()].map((_, point) => peers.find((id) => pointOf(peers, id) >= point) ?? 'n1')
    expect(runTestScenario(searches(nodes), protocol).responses()).toEqual(owners)
    expect(broken(searches(nodes), protocol)).toEqual([])
  })

  test('among sixteen it takes 2.7 steps on average, and 7.5 from neighbour to neighbour', () => {
    const meanSteps = (...rulesOff: readonly string[]) =>
      finish(searches(16, { rulesOff: [...rulesOff] }), protocol).measures['meanSteps']
    expect([meanSteps(), meanSteps('fingers')]).toEqual([2.7, 7.5])
  })
})

test('a rule that is switched on tells at once', () => {
  const script: Scenario['script'] = [{ atMs: 3000, do: 'set', rule: 'fingers', on: true }]
  const change = { nodes: 16, knobs: quiet, rulesOff: ['fingers'], script }
  const run = runTestScenario(cluster(protocol, { ...change, workload: [find(100, 60), find(4000, 60)] }), protocol)
  expect(run.outcomes()).toEqual(['ok@154', 'ok@44'])
})

/** Points 33 to 36 are the part of n10, which stands at 36. */
function find(atMs: number, point: number, to = 'n1') {
  return { atMs, op: 'find', key: keys.get(point) ?? '', to }
}

const crash = (atMs: number, ...nodes: readonly string[]): Scenario['script'] =>
  nodes.map((node) => ({ atMs, do: 'crash', node }))

describe('§5.2 peers that fail', () => {
  const among16 = (change: Partial<Scenario>) => runTestScenario(cluster(protocol, { nodes: 16, ...change }), protocol)

  test('the part of a dead peer goes to the next one', () => {
    const run = among16({ knobs: quiet, workload: [find(200, 35)], script: crash(100, 'n10') })
    expect([run.responses(), run.notes('passesOver')]).toEqual([['n11'], ['passesOver n9@412']])
  })

  test('three neighbours that die together part the circle, as long as nobody knows a fourth', () => {
    const script = crash(100, 'n10', 'n11', 'n12')
    const change = { workload: [find(200, 35)], script }
    expect(among16({ ...change, knobs: quiet }).outcomes()).toEqual(['failed@614'])
    expect(among16({ ...change, knobs: { ...quiet, successors: 4 } }).responses()).toEqual(['n13'])
  })

  test('§5.1 after a while searches no longer meet the dead, and then those that are back', () => {
    const back: Scenario['script'] = [{ atMs: 8000, do: 'restart', node: 'n10' }]
    const script = [...crash(100, 'n10'), ...back]
    const run = among16({ workload: [find(7000, 35), find(15_000, 35)], script, endMs: 16_000 })
    expect([run.responses(), run.outcomes()]).toEqual([
      ['n11', 'n10'],
      ['ok@24', 'ok@24'],
    ])
  })
})
