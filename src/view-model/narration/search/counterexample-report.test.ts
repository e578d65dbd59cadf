import { expect, test } from 'vitest'
import { applyScenarioVariant } from '../../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { protocol } from '../../../content/protocols/raft/protocol.ts'
import { clusterTestScenario } from '../../../content/protocols/testing/scenario-builders.ts'
import type { Counterexample } from '../../../runtime/fault-search/search.ts'
import { ruleUnderTest } from '../../../runtime/fault-search/setting-under-test.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { buildCounterexampleReport, describeFaultSearchProgress } from './counterexample-report.ts'

const userScenario = clusterTestScenario(protocol)

const failing: Scenario = {
  ...userScenario,
  rulesOff: ['vote-once-per-term'],
  endMs: 500,
  script: ['n1', 'n2'].map((node) => ({ atMs: 10, do: 'timeout', node, timer: 'election' })),
}
const buildReport = (change: Partial<Scenario>, origin: Counterexample['origin']) =>
  buildCounterexampleReport(
    { scenario: { ...failing, ...change }, check: 'one-leader-per-term', origin, failingSeeds: 7 },
    { scenario: userScenario, underTest: ruleUnderTest('vote-once-per-term') },
    protocol,
  )

test('reports the faults, the violation and the role of the disabled rule', () => {
  const { headline, steps, why, remarks } = buildReport({}, { is: 'own' })
  expect([headline, ...steps.map(({ time, what }) => `${time} ${what}`), why, ...remarks]).toMatchInlineSnapshot(`
    [
      "2 faults break “Election safety: at most one leader in a term”.",
      "0.010 s Fire the election timer of S1",
      "0.010 s Fire the election timer of S2",
      "S1 and S2 have both led term 1.",
      "With the rule on, the same story does not break it.",
      "It also broke in 7 of 10 other runs, each under another seed of chance.",
      "This is the shortest story that the search found; a shorter one may exist.",
    ]
  `)
})

test('lists differences from the user’s run and other disabled rules', () => {
  const change = { nodes: 5, knobs: { clientRetries: 2 }, rulesOff: ['apply-once', 'vote-once-per-term'] }
  expect(buildReport(change, { is: 'library', id: 'F1' }).remarks.slice(1, 3)).toMatchInlineSnapshot(`
    [
      "Another rule is off, too: “Apply a retried operation only once”.",
      "It comes from scenario F1, and differs from your run: “Times that a client asks again, the next server” is 2; there are 5 servers.",
    ]
  `)
})

test('builds a scenario and a fixed variant that both meet their expectations', () => {
  const { scenario } = buildReport({}, { is: 'own' })
  const results = [scenario, applyScenarioVariant(scenario, 'fixed')].flatMap(
    (candidate) => runScenarioHeadless(candidate, protocol).expectationResults,
  )
  expect(results.map(({ met }) => met)).toEqual([true, true])
})

test('does not present a search without results as a proof', () => {
  expect(describeFaultSearchProgress({ runs: 2140 }, false)).toBe('2,140 runs, nothing yet')
  expect(describeFaultSearchProgress({ runs: 2140 }, true)).toContain('does not prove')
  expect(describeFaultSearchProgress({ runs: 2140, stage: 'shrinking' }, true)).toContain('Something was found')
})
