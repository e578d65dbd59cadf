import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { cluster } from '../testing/cluster.ts'
import { protocol } from './protocol.ts'

/** n1 pays n2 20 at 100, 100 ms away; n2 begins to count at 150. */
const measured = (change: Partial<Scenario> = {}) => played(change).measures

function played(change: Partial<Scenario>) {
  const workload: Scenario['workload'] = [
    { atMs: 90, client: 'c1', op: 'pay', key: 'n2', value: 20, to: 'n1' },
    { atMs: 140, client: 'c2', op: 'count', to: 'n2' },
  ]
  const network = { delayMs: [100, 100], clientDelayMs: [10, 10] } as const
  return finish(cluster(protocol, { clients: 2, workload, network, ...change }), protocol)
}

describe('§3.2 markers', () => {
  test.each([1, 2, 3, 5])('%i banks: one marker on each link each way, and a report of each other', (nodes) => {
    const { counted, countMessages } = measured({ nodes, ...(nodes === 1 && { workload: [{ atMs: 140, op: 'count' }] }) }) // prettier-ignore
    expect(counted).toBe(100 * nodes)
    expect(countMessages).toBe(nodes * (nodes - 1) + nodes - 1)
  })

  test('money that comes after the marker is not counted twice', () => {
    const workload: Scenario['workload'] = [
      { atMs: 90, client: 'c1', op: 'count', to: 'n1' },
      { atMs: 140, client: 'c2', op: 'pay', key: 'n2', value: 20, to: 'n1' },
    ]
    expect(measured({ workload }).counted).toBe(300)
  })
})

test('§2 a marker that overtakes a payment waits for it', () => {
  const script: Scenario['script'] = [
    { atMs: 95, do: 'hold', from: 'n1', to: 'n2', type: 'payment', nth: 1, forMs: 600 },
  ]
  expect(measured({ script }).counted).toBe(300)
  expect(measured({ script, rulesOff: ['in-order'] }).counted).toBe(280)
})

test('a payment that is lost is sent again once something later has come', () => {
  const script: Scenario['script'] = [{ atMs: 95, do: 'drop', from: 'n1', to: 'n2', type: 'payment', nth: 1 }]
  expect(measured({ script }).counted).toBe(300)
})

test('a bank that crashes during a count goes on with it', () => {
  const script: Scenario['script'] = [
    { atMs: 255, do: 'crash', node: 'n3' },
    { atMs: 300, do: 'restart', node: 'n3' },
  ]
  expect(measured({ script }).counted).toBe(300)
})

test('a count that is not over has found nothing yet, and missed nothing', () => {
  const holds = (endMs: number) => played({ endMs }).verdicts.find(({ check }) => check === 'counts-all-money')?.holds
  expect([holds(200), holds(2000)]).toEqual([null, true])
})
