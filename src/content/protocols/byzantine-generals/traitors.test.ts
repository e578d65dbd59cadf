import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { clusterTestScenario } from '../testing/scenario-builders.ts'
import { protocol } from './protocol.ts'
import type { BattlePlan } from './definitions.ts'

/** Exhaustively tests every lie that a single traitor can tell (Lamport, Shostak & Pease 1982). */

const plans: readonly BattlePlan[] = ['attack', 'retreat']

/** Returns every assignment of a plan to each of the traitor's messages. */
const planCombinations = (messages: number): readonly (readonly BattlePlan[])[] =>
  messages === 0
    ? [[]]
    : planCombinations(messages - 1).flatMap((combination) => plans.map((plan) => [...combination, plan]))

function allTraitorScripts(count: number): readonly Scenario['script'][] {
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`)
  return ids.flatMap((traitor) => {
    const recipients = ids.slice(1).filter((id) => id !== traitor)
    const type = traitor === 'n1' ? 'order' : 'report'
    return planCombinations(recipients.length).map((combination) =>
      recipients.map((to, i) => ({
        atMs: 5,
        do: 'tamper' as const,
        from: traitor,
        to,
        type,
        nth: 1,
        patch: { plan: combination[i] },
      })),
    )
  })
}

/** Returns the ids of the invariants that a single traitor can violate among `nodes` generals. */
function findViolations(nodes: number, tie: string): readonly string[] {
  const violated = plans.flatMap((op) =>
    allTraitorScripts(nodes).flatMap((script) => {
      const workload = [{ atMs: 100, client: 'c1', op, to: 'n1' }]
      const scenario = clusterTestScenario(protocol, {
        nodes,
        clients: 1,
        knobs: { tie },
        workload,
        script,
        endMs: 500,
      })
      const { verdicts, measures } = runScenarioHeadless(scenario, protocol)
      expect(measures['wordsHeard']).toBe((nodes - 1) ** 2)
      return verdicts.filter(({ holds }) => holds === false).map(({ check }) => check)
    }),
  )
  return [...new Set(violated)].toSorted()
}

describe('one traitor', () => {
  test('among three generals violates IC2 if lieutenants retreat on a tie', () => {
    expect(findViolations(3, 'retreat')).toEqual(['order-obeyed'])
  })

  test('among three generals violates IC1 if lieutenants obey the commander on a tie', () => {
    expect(findViolations(3, 'obey')).toEqual(['officers-agree'])
  })

  test.each(['retreat', 'obey'])('among four generals violates neither IC1 nor IC2 (tie rule: %s)', (tie) => {
    expect(findViolations(4, tie)).toEqual([])
  })
})

test('order-obeyed is undecided while a lieutenant is still waiting for a report', () => {
  const workload = [{ atMs: 100, client: 'c1', op: 'attack', to: 'n1' }]
  const script: Scenario['script'] = [{ atMs: 5, do: 'drop', from: 'n3', to: 'n2', type: 'report', nth: 1 }]
  const scenario = clusterTestScenario(protocol, { nodes: 3, clients: 1, workload, script, endMs: 500 })
  const { verdicts } = runScenarioHeadless(scenario, protocol)
  expect(verdicts.find(({ check }) => check === 'order-obeyed')?.holds).toBeNull()
})
