import { expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { findLastEditEffect } from './find-difference.ts'
import { isFindingStillTrue, refreshFindingCounts } from './revalidate-finding.ts'
import { loadLibraryRun, runWithAdded } from '../testing/sample-runs.ts'

async function runWithEdits(id: string, ...edits: readonly Intervention[]) {
  const authored = await loadLibraryRun(id)
  const run = runWithAdded(authored, ...edits)
  return { run, at: (ms: number) => run.timeline.momentAt(ms * 1000) }
}

test('A1: a leader claim becomes false when that leader crashes', async () => {
  const { run, at } = await runWithEdits(
    'A1',
    { atMs: 3800, do: 'crash', node: 'hq' },
    { atMs: 3850, do: 'restart', node: 'hq' },
  )
  const finding = findLastEditEffect(run, at(5050))
  expect(finding?.now).toEqual([{ is: 'leaders', who: ['hq'] }])
  expect([5090, 5100].map((ms) => finding && isFindingStillTrue(finding, run, at(ms)))).toEqual([true, false])
})

test('C1: a claim that a guarantee holds becomes false when it is violated', async () => {
  const { run, at } = await runWithEdits('C1', { atMs: 6990, do: 'crash', node: 'spare' })
  const finding = findLastEditEffect(run, at(20_700))
  expect(finding?.now[0]).toMatchObject({ is: 'guarantee', holds: true })
  expect([20_760, 20_780].map((ms) => finding && isFindingStillTrue(finding, run, at(ms)))).toEqual([true, false])
})

test('E3: a claim of two live copies becomes false when the third server resumes', async () => {
  const { run, at } = await runWithEdits(
    'E3',
    { atMs: 3000, do: 'pause', node: 'n2' },
    { atMs: 4500, do: 'resume', node: 'n2' },
  )
  const finding = findLastEditEffect(run, at(4000))
  expect(finding?.now).toMatchObject([{ is: 'copies', on: ['n1', 'n3'] }])
  expect([4490, 4600].map((ms) => finding && isFindingStillTrue(finding, run, at(ms)))).toEqual([true, false])
})

test('E3: returns the same finding after seeking back to an earlier moment', async () => {
  const { run, at } = await runWithEdits(
    'E3',
    { atMs: 3000, do: 'pause', node: 'n2' },
    { atMs: 3050, do: 'resume', node: 'n2' },
  )
  const [first, later, again] = [3050, 3060, 3050].map((ms) => findLastEditEffect(run, at(ms))?.now[0])
  expect(first).toEqual({ is: 'unnoticed' })
  expect(later).toMatchObject({ is: 'copies' })
  expect(again).toEqual(first)
})

test('H4: a count becomes stale as more requests are rejected, and can be refreshed', async () => {
  const { run, at } = await runWithEdits('H4', { atMs: 1050, do: 'crash', node: 'n2' })
  const finding = findLastEditEffect(run, at(1300))
  expect(finding?.now).toEqual([{ is: 'impact', count: 4 }])
  expect([1310, 1530].map((ms) => finding && isFindingStillTrue(finding, run, at(ms)))).toEqual([true, false])
  expect(finding && refreshFindingCounts(finding, run, at(1530)).now).toEqual([{ is: 'impact', count: 8 }])
})
