import { expect, test } from 'vitest'
import { runDefaultScenario } from './testing/default-run.ts'
import { momentAtMs } from './testing/sample-runs.ts'
import { getRunVerdictSummary } from './verdict-summary.ts'

test('lists a lost write before other violations, with its explanation and time', () => {
  const run = runDefaultScenario()
  const { violated } = getRunVerdictSummary(run, momentAtMs(run, 12_000))
  expect(violated.map(({ check }) => check).slice(0, 2)).toEqual(['acked-writes-survive', 'one-writer-at-once'])
  expect(violated[0]).toMatchObject({ since: 9_300_000, evidence: { operations: ['c1@3900'] } })
  expect(violated[0]?.why).toMatch(/^Ana’s write of 2 to x was acknowledged at 4.3 s and is lost/)
})

test('reports no violation that happens after the given moment', () => {
  const run = runDefaultScenario()
  const { violated, holding, undecided, vacuous } = getRunVerdictSummary(run, momentAtMs(run, 4000))
  expect(violated).toEqual([])
  // No client has read anything yet.
  expect(vacuous.map(({ check }) => check)).toContain('no-ghosts')
  expect(undecided.map(({ check }) => check)).toContain('acked-writes-survive')
  expect(holding.map(({ check }) => check)).toContain('one-writer-at-once')
})

test('a split brain and a lost write are failures in a run that expects nothing, such as a sandbox', () => {
  const guided = runDefaultScenario()
  const run = guided.derive({ ...guided.plan.scenario, expect: [] })
  run.timeline.advanceTo(12_000_000)
  expect(getRunVerdictSummary(run, momentAtMs(run, 12_000)).violated).toMatchObject([
    { check: 'acked-writes-survive', isNotGuaranteed: true },
    { check: 'one-writer-at-once', isNotGuaranteed: true },
  ])
})
