import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { expectFound } from '../testing/breaks.ts'
import { cluster, write } from '../testing/cluster.ts'
import { cut, fire, split } from '../testing/script.ts'
import { protocol } from './protocol.ts'
import { promote } from './testing/cluster.ts'

/** Every safety rule is there for a reason: the same run with the rule off breaks what it keeps with the rule on. */

function judge(scenario: Scenario, ...rulesOff: string[]) {
  const { verdicts, measures } = finish({ ...scenario, rulesOff }, protocol)
  const broken = verdicts.filter(({ holds }) => holds === false).map(({ check }) => check)
  return { broken, ackedLost: measures['ackedLost'] }
}

const nothingLost = { broken: [], ackedLost: 0 }

test('`fencing`: two primaries that both reach n3 take turns in throwing away each other’s log', () => {
  const scenario = cluster(protocol, {
    knobs: { ack: 'semi-sync' },
    clients: 2,
    script: [cut(500, 'n1', 'n2'), promote(700, 'n2'), { atMs: 2000, do: 'heal' }],
    workload: [write(800, 1, { to: 'n1' }), write(850, 2, { client: 'c2', to: 'n2' })],
  })
  // A primary does not know that it has been replaced until somebody refuses it: for 10 ms there are two.
  expect(judge(scenario)).toEqual({ broken: ['one-writer-at-once'], ackedLost: 0 })
  expect(judge(scenario, 'fencing')).toEqual({
    broken: ['acked-writes-survive', 'one-writer-at-once'],
    ackedLost: 1,
  })
  expectFound(scenario, protocol, { fencing: 'acked-writes-survive' })
})

describe('`majority-to-promote`', () => {
  const alone = (atMs: number, node: string) =>
    split(atMs, node, ['n1', 'n2', 'n3'].filter((id) => id !== node).join(' '))

  test('whoever is cut off takes over, and comes back with a newer epoch and an older log', () => {
    const scenario = cluster(protocol, {
      knobs: { ack: 'majority', failover: 'automatic' },
      script: [alone(500, 'n3'), { atMs: 2500, do: 'heal' }],
      workload: [write(1500, 1)],
    })
    expect(judge(scenario)).toEqual(nothingLost)
    expect(judge(scenario, 'majority-to-promote')).toEqual({
      broken: ['acked-writes-survive', 'one-writer-at-once'],
      ackedLost: 1,
    })
  })

  test('two that miss the primary both begin the next epoch', () => {
    const scenario = cluster(protocol, {
      knobs: { failover: 'automatic' },
      script: [{ atMs: 500, do: 'crash', node: 'n1' }, cut(500, 'n2', 'n3')],
    })
    expect(judge(scenario)).toEqual(nothingLost)
    expect(judge(scenario, 'majority-to-promote').broken).toEqual(['one-primary-per-epoch', 'one-writer-at-once'])
  })
})

test('`up-to-date-log-wins`: a server that lacks an acknowledged write is elected, and the others throw it away', () => {
  const scenario = cluster(protocol, {
    knobs: { ack: 'majority', failover: 'automatic' },
    script: [
      split(1000, 'n3', 'n1 n2'),
      { atMs: 1500, do: 'crash', node: 'n1' },
      { atMs: 1510, do: 'heal' },
      fire(1905, 'n3', 'detect'),
      { atMs: 3000, do: 'restart', node: 'n1' },
    ],
    workload: [write(1100, 1)],
  })
  expect(judge(scenario)).toEqual(nothingLost)
  expect(judge(scenario, 'up-to-date-log-wins')).toEqual({ broken: ['acked-writes-survive'], ackedLost: 1 })
})
