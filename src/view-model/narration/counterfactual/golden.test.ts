// @module-tag slow
import { expect, test } from 'vitest'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { Run } from '#runtime/run.ts'
import { describeIntervention } from '#view-model/scene/text/intervention-labels.ts'
import { describeLastEditEffect, findLastEditEffect } from './edit-effect.ts'
import { isEditEffectStillTrue, refreshEditEffectCounts } from './revalidation.ts'
import { goldenTestUserEdits } from './testing/sample-edits.ts'
import { regressionCases } from './testing/regression-cases.ts'
import { loadLibraryRunForTest, runWithInterventions } from '../testing/sample-runs.ts'

const authoredRuns = new Map<string, Run>()

/** Simulates a scenario such as `E3` or `E3 fixed` to its end with the given edits. */
async function runWithEdits(name: string, edits: readonly Intervention[]): Promise<Run> {
  const [id = '', variant] = name.split(' ')
  const authored = authoredRuns.get(name) ?? (await loadLibraryRunForTest(id, variant))
  authoredRuns.set(name, authored)
  return runWithInterventions(authored, ...edits)
}

function describeEffectAt(run: Run, at: number): readonly string[] {
  const { now, without } = describeLastEditEffect(run, run.timeline.momentAt(at)) ?? {}
  return [now, without].flatMap((text) => (text === undefined ? [] : `  ${text}`))
}

test('the final effect of each sample edit matches the golden file', async () => {
  const lines: string[] = []
  for (const { scenario: id, before = [], edit } of goldenTestUserEdits) {
    const run = await runWithEdits(id, [...before, edit])
    const { plan, timeline } = run
    // A finding must pass revalidation at the moment for which it was computed.
    const half = timeline.momentAt(Math.round(edit.atMs * 500 + plan.endsAt / 2))
    const finding = findLastEditEffect(run, half)
    expect(finding && isEditEffectStillTrue(finding, run, half), JSON.stringify(finding?.now)).toBe(true)
    expect(finding && refreshEditEffectCounts(finding, run, half)).toEqual(finding)
    lines.push(`${id}, ${edit.atMs} ms: ${describeIntervention(edit, plan)}`, ...describeEffectAt(run, plan.endsAt))
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('golden/acts.txt')
})

test('the narration of the regression cases matches the golden file', async () => {
  const lines: string[] = []
  for (const [heading, entries] of Object.entries(regressionCases)) {
    lines.push('', `${heading}:`)
    for (const [name, edits, ...seconds] of entries) {
      const run = await runWithEdits(name, edits)
      const editsText = edits.map((edit) => `${edit.atMs} ms: ${describeIntervention(edit, run.plan)}`).join(', ')
      for (const at of seconds)
        lines.push(`${name}, ${editsText}; at ${at} s`, ...describeEffectAt(run, at * 1_000_000))
    }
  }
  await expect(`${lines.join('\n').trim()}\n`).toMatchFileSnapshot('golden/cases.txt')
})
