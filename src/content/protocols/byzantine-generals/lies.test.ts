import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { cluster } from '../testing/cluster.ts'
import { protocol } from './protocol.ts'
import type { Plan } from './definitions.ts'

/** Lamport, Shostak & Pease 1982: every lie that one of them can tell. */

const plans: readonly Plan[] = ['attack', 'retreat']

/** One of each for every message that the liar sends. */
const wordsFor = (messages: number): readonly (readonly Plan[])[] =>
  messages === 0 ? [[]] : wordsFor(messages - 1).flatMap((words) => plans.map((plan) => [...words, plan]))

function liesAmong(count: number): readonly Scenario['script'][] {
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`)
  return ids.flatMap((liar) => {
    const hearers = ids.slice(1).filter((id) => id !== liar)
    const type = liar === 'n1' ? 'order' : 'report'
    return wordsFor(hearers.length).map((words) =>
      hearers.map((to, i) => ({
        atMs: 5,
        do: 'tamper' as const,
        from: liar,
        to,
        type,
        nth: 1,
        patch: { plan: words[i] },
      })),
    )
  })
}

/** The promises that some lie of one general breaks. */
function brokenAmong(nodes: number, tie: string): readonly string[] {
  const broken = plans.flatMap((op) =>
    liesAmong(nodes).flatMap((script) => {
      const workload = [{ atMs: 100, client: 'c1', op, to: 'n1' }]
      const scenario = cluster(protocol, { nodes, clients: 1, knobs: { tie }, workload, script, endMs: 500 })
      const { verdicts, measures } = finish(scenario, protocol)
      expect(measures['wordsHeard']).toBe((nodes - 1) ** 2)
      return verdicts.filter(({ holds }) => holds === false).map(({ check }) => check)
    }),
  )
  return [...new Set(broken)].toSorted()
}

describe('one liar', () => {
  test('among three undoes a true order, if officers retreat in a tie', () => {
    expect(brokenAmong(3, 'retreat')).toEqual(['order-obeyed'])
  })

  test('among three parts the officers, if they believe their commander in a tie', () => {
    expect(brokenAmong(3, 'obey')).toEqual(['officers-agree'])
  })

  test.each(['retreat', 'obey'])('among four breaks nothing, whoever it is and whatever he says: %s', (tie) => {
    expect(brokenAmong(4, tie)).toEqual([])
  })
})

test('an officer who still waits has obeyed nobody yet', () => {
  const workload = [{ atMs: 100, client: 'c1', op: 'attack', to: 'n1' }]
  const script: Scenario['script'] = [{ atMs: 5, do: 'drop', from: 'n3', to: 'n2', type: 'report', nth: 1 }]
  const scenario = cluster(protocol, { nodes: 3, clients: 1, workload, script, endMs: 500 })
  const { verdicts } = finish(scenario, protocol)
  expect(verdicts.find(({ check }) => check === 'order-obeyed')?.holds).toBeNull()
})
