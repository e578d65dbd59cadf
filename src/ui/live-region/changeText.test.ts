import { expect, test } from 'vitest'
import { momentAtMs, runDefaultScenario } from '../../view-model/narration/testing/sample-runs.ts'
import { getRunStatus } from '../../view-model/narration/run-status.ts'
import { changeText, turnText } from './LiveRegion.tsx'
import { loadScenario } from '../../content/scenario-registry.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { Run } from '../../runtime/run.ts'

test('a change is said once, in both directions', () => {
  const run = runDefaultScenario()
  const before = getRunStatus(run, momentAtMs(run, 4000)).violated
  const after = getRunStatus(run, momentAtMs(run, 6000)).violated
  expect(changeText(before, after)).toMatch(/^Broken: One writer at a time\. S1 and S2 have both been primary/)
  expect(changeText(after, after)).toBe('')
  expect(changeText(after, before)).toBe('No longer broken: One writer at a time.')
  expect(changeText(after, before, true)).toBe('Not broken yet: One writer at a time.')
})

async function turnsIn(id: string, untilMs: number): Promise<readonly string[]> {
  const scenario = await loadScenario(id)
  const { timeline } = Run.create(scenario, await loadProtocol(scenario.protocol))
  timeline.advanceTo(untilMs * 1000)
  return timeline.trace.flatMap((event) => (event.kind === 'state' ? turnText(event, timeline) : []))
}

test('what a server has become is said in the words that stand on it', async () => {
  expect((await turnsIn('F1', 200)).slice(0, 2)).toEqual(['S5: candidate.', 'S5: leader.'])
  expect((await turnsIn('G2', 1)).slice(0, 3)).toEqual(['S1: replica.', 'S2: replica.', 'S3: replica.'])
})

test('where the stage still says the same, and of clients, nothing is said', async () => {
  const [, , , ...later] = await turnsIn('G2', 3000)
  expect(later.length).toBeGreaterThan(5)
  expect(later.join('')).toBe('')
})
