import { expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { runTestScenario } from '#engine/simulator/testing/test-run.ts'
import { clusterTestScenario, findViolatedChecks } from '#testing/protocols/scenario-builders.ts'
import { createScenarioRunners } from '#testing/protocols/scenario-runners.ts'
import { protocol } from '../protocol.ts'

const { simulate } = createScenarioRunners(protocol)
const createScenario = (messages: number, fields: Partial<Scenario> = {}) =>
  clusterTestScenario(protocol, { knobs: { messages }, endMs: 300 }, fields)

const dropMessage = (number: number): Intervention => {
  const [from, to] = number % 2 === 1 ? ['n1', 'n2'] : ['n2', 'n1']
  return { atMs: 0, do: 'drop', from, to, nth: Math.ceil(number / 2) }
}

test.each([1, 2, 3, 4, 7, 10])('of the %i possible single losses, only the last causes disagreement', (k) => {
  expect(simulate(createScenario(k)).measures).toMatchObject({ jointAttacks: 1, messagesSent: k })
  for (let lost = 1; lost <= k; lost++) {
    const { measures } = simulate(createScenario(k, { script: [dropMessage(lost)] }))
    expect(measures).toMatchObject({ jointAttacks: 0, loneAttacks: Number(lost === k), messagesSent: lost })
  }
})

test('the sender of the last message cannot tell whether it was lost', () => {
  const [withLoss, without] = [[dropMessage(4)], []].map((script) => {
    const run = runTestScenario(createScenario(4, { script }), protocol)
    return [run.arrivals('n2'), run.node('n2').state.context, run.view('n2')]
  })
  expect(withLoss).toEqual(without)
})

test('with a single message, the first general attacks even if nothing arrives', () => {
  const scenario = createScenario(1, { script: [dropMessage(1)] })
  expect(findViolatedChecks(scenario, protocol)).toEqual(['same-decision', 'no-attack-without-messages'])
})

test('a message that arrives exactly at dawn is in time', () => {
  expect(simulate(createScenario(4, { knobs: { nightMs: 40 } })).measures['jointAttacks']).toBe(1)
  expect(simulate(createScenario(4, { knobs: { nightMs: 39 } })).measures['loneAttacks']).toBe(1)
})

test.each([
  { k: 4, p: 0.1, copies: 1, alone: 0.0729, joint: 0.6561 },
  // Above 38% loss, a second copy makes disagreement more likely.
  { k: 4, p: 0.5, copies: 1, alone: 0.0625, joint: 0.0625 },
  { k: 4, p: 0.5, copies: 2, alone: 0.10546875, joint: 0.31640625 },
  { k: 2, p: 0.5, copies: 2, alone: 0.1875, joint: 0.5625 },
])(
  'with loss rate $p and $copies copies, the outcomes of $k messages match the formulas',
  { tags: 'slow' },
  ({ k, p, copies, alone, joint }) => {
    const q = p ** copies
    expect(q * (1 - q) ** (k - 1)).toBeCloseTo(alone, 10)
    expect((1 - q) ** k).toBeCloseTo(joint, 10)
    const nights = 1500
    const workload = ['n1', 'n2'].map((node) => ({ node, op: 'nightfall', atMs: 60, every: 60 }))
    const fields = { knobs: { copies, nightMs: 50 }, network: { lossPct: 100 * p }, workload, endMs: 60 * nights - 1 }
    const { measures } = simulate(createScenario(k, fields))
    for (const [metric, share] of [
      ['loneAttacks', alone],
      ['jointAttacks', joint],
    ] as const) {
      const deviation = Math.sqrt((share * (1 - share)) / nights)
      expect(Math.abs((measures[metric] ?? 0) / nights - share)).toBeLessThan(3 * deviation)
    }
  },
)

test('rejects a third general', () => {
  expect(() => simulate(createScenario(4, { nodes: 3 }))).toThrow('expected 2 generals')
})
