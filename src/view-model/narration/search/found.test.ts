import { expect, test } from 'vitest'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { protocol } from '../../../content/protocols/raft/protocol.ts'
import { clusterScenario } from '../../../content/protocols/testing/scenario-builders.ts'
import type { Counterexample } from '../../../runtime/fault-search/search.ts'
import { ruleUnderTest } from '../../../runtime/fault-search/setting-under-test.ts'
import { runToEnd } from '../../../runtime/verdicts.ts'
import { accountOf, triedText } from './found.ts'

const home = clusterScenario(protocol)

const story: Scenario = {
  ...home,
  rulesOff: ['vote-once-per-term'],
  endMs: 500,
  script: ['n1', 'n2'].map((node) => ({ atMs: 10, do: 'timeout', node, timer: 'election' })),
}
const told = (change: Partial<Scenario>, origin: Counterexample['origin']) =>
  accountOf(
    { scenario: { ...story, ...change }, check: 'one-leader-per-term', origin, failingSeeds: 7 },
    { scenario: home, underTest: ruleUnderTest('vote-once-per-term') },
    protocol,
  )

test('a story is told with its faults, what broke, and what the rule has to do with it', () => {
  const { headline, steps, why, remarks } = told({}, { is: 'own' })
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

test('it says what is not as in the learner’s run, and which other rule is off', () => {
  const change = { nodes: 5, knobs: { clientRetries: 2 }, rulesOff: ['apply-once', 'vote-once-per-term'] }
  expect(told(change, { is: 'library', id: 'F1' }).remarks.slice(1, 3)).toMatchInlineSnapshot(`
    [
      "Another rule is off, too: “Apply a retried operation only once”.",
      "It comes from scenario F1, and differs from your run: “Times that a client asks again, the next server” is 2; there are 5 servers.",
    ]
  `)
})

test('it is a scenario that goes as it expects, and so does its fix', () => {
  const { scenario } = told({}, { is: 'own' })
  const judged = [scenario, applyVariant(scenario, 'fixed')].flatMap(
    (each) => runToEnd(each, protocol).expectationResults,
  )
  expect(judged.map(({ met }) => met)).toEqual([true, true])
})

test('that nothing was found is never taken for a proof', () => {
  expect(triedText({ runs: 2140 }, false)).toBe('2,140 runs, nothing yet')
  expect(triedText({ runs: 2140 }, true)).toContain('does not prove')
  expect(triedText({ runs: 2140, stage: 'shrinking' }, true)).toContain('Something was found')
})
