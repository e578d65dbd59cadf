import { expect, test } from 'vitest'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { findLastEditEffect } from './edit-effect.ts'
import { isEditEffectStillTrue, refreshEditEffectCounts } from './revalidation.ts'
import { loadLibraryRunForTest, runWithInterventions } from '../testing/sample-runs.ts'

const fault = (kind: 'crash' | 'restart' | 'pause' | 'resume', node: string, atMs: number) => ({ atMs, do: kind, node })

async function runWithEdits(id: string, ...edits: readonly Intervention[]) {
  const run = runWithInterventions(await loadLibraryRunForTest(id), ...edits)
  return { run, at: (ms: number) => run.timeline.momentAt(ms * 1000) }
}

test('A1: a leader claim becomes false when that leader crashes', async () => {
  const { run, at } = await runWithEdits('A1', fault('crash', 'hq', 3800), fault('restart', 'hq', 3850))
  const finding = findLastEditEffect(run, at(5050))
  expect(finding?.now).toEqual([{ is: 'leaders', nodes: ['hq'] }])
  expect([5090, 5100].map((ms) => finding && isEditEffectStillTrue(finding, run, at(ms)))).toEqual([true, false])
})

test('C1: a claim that a guarantee holds becomes false when it is violated', async () => {
  const { run, at } = await runWithEdits('C1', fault('crash', 'spare', 6990))
  const finding = findLastEditEffect(run, at(20_700))
  expect(finding?.now[0]).toMatchObject({ is: 'guarantee', holds: true })
  expect([20_760, 20_780].map((ms) => finding && isEditEffectStillTrue(finding, run, at(ms)))).toEqual([true, false])
})

test('E3: a claim of two live copies becomes false when the third server resumes', async () => {
  const { run, at } = await runWithEdits('E3', fault('pause', 'n2', 3000), fault('resume', 'n2', 4500))
  const finding = findLastEditEffect(run, at(4000))
  expect(finding?.now).toMatchObject([{ is: 'copies', on: ['n1', 'n3'] }])
  expect([4490, 4600].map((ms) => finding && isEditEffectStillTrue(finding, run, at(ms)))).toEqual([true, false])
})

test('E3: returns the same finding after seeking back to an earlier moment', async () => {
  const { run, at } = await runWithEdits('E3', fault('pause', 'n2', 3000), fault('resume', 'n2', 3050))
  const [first, later, again] = [3050, 3060, 3050].map((ms) => findLastEditEffect(run, at(ms))?.now[0])
  expect(first).toEqual({ is: 'unnoticed' })
  expect(later).toMatchObject({ is: 'copies' })
  expect(again).toEqual(first)
})

test('H4: a count becomes stale as more requests are rejected, and can be refreshed', async () => {
  const { run, at } = await runWithEdits('H4', fault('crash', 'n2', 1050))
  const finding = findLastEditEffect(run, at(1300))
  expect(finding?.now).toEqual([{ is: 'impact', count: 4 }])
  expect([1310, 1530].map((ms) => finding && isEditEffectStillTrue(finding, run, at(ms)))).toEqual([true, false])
  expect(finding && refreshEditEffectCounts(finding, run, at(1530)).now).toEqual([{ is: 'impact', count: 8 }])
})
