import { expect, test } from 'vitest'
import type { Scenario } from '../../../../core/engine/scenario-schema.ts'
import { runScenarioHeadless } from '../../../../runtime/verdicts.ts'
import { getViolatedCheckIds, clusterTestScenario } from '../../testing/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import type { BattlePlan } from '../oral-message-tree.ts'

// Exhaustively tests every lie that a single traitor can tell (Lamport, Shostak & Pease 1982).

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

function runOrder(op: BattlePlan, overrides: Partial<Scenario>) {
  const workload = [{ atMs: 100, client: 'c1', op, to: 'n1' }]
  return runScenarioHeadless(clusterTestScenario(protocol, { clients: 1, workload, endMs: 500 }, overrides), protocol)
}

/** Returns the ids of the invariants that a single traitor can violate among `nodes` generals. */
function findViolations(nodes: number, tie: string): readonly string[] {
  const violated = plans.flatMap((op) =>
    allTraitorScripts(nodes).flatMap((script) => {
      const { verdicts, measures } = runOrder(op, { nodes, knobs: { tie }, script })
      expect(measures['wordsHeard']).toBe((nodes - 1) ** 2)
      return getViolatedCheckIds(verdicts)
    }),
  )
  return [...new Set(violated)].toSorted()
}

test.each([
  [3, 'retreat', ['order-obeyed']],
  [3, 'obey', ['officers-agree']],
  [4, 'retreat', []],
  [4, 'obey', []],
])('one traitor among %i generals who %s on a tie violates %j', (nodes, tie, violated) => {
  expect(findViolations(nodes, tie)).toEqual(violated)
})

test('order-obeyed is undecided while a lieutenant is still waiting for a report', () => {
  const script: Scenario['script'] = [{ atMs: 5, do: 'drop', from: 'n3', to: 'n2', type: 'report', nth: 1 }]
  const { verdicts } = runOrder('attack', { script })
  expect(verdicts.find(({ check }) => check === 'order-obeyed')?.holds).toBeNull()
})
