import { expect, test } from 'vitest'
import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { Run } from '#runtime/run.ts'
import { simulateTestRunToEnd } from '#runtime/testing/finished-run.ts'
import { getVisibleState, type VisibleState } from '../visible-state.ts'
import { describeLastEditEffect, findLastEditEffect } from './edit-effect.ts'
import { getCurrentLeadersClaim, findLeaderDiff } from './comparators/leadership.ts'
import { stripSpoilers } from './text/finding.ts'
import { findImpactMetricChange } from './comparators/comparator.ts'
import { getWriteDurabilityClaim } from './comparators/writes.ts'
import { loadLibraryRunForTest, runWithInterventions } from '../testing/sample-runs.ts'

const describeAtEnd = (run: Run) => {
  run.timeline.advanceTo(run.plan.endsAt)
  return describeLastEditEffect(run, run.timeline.momentAt(run.plan.endsAt))
}

test('treats moving an intervention earlier as one edit and compares with the original time', async () => {
  const authored = await loadLibraryRunForTest('E3')
  const run = authored.edit(
    authored.plan.script.map((entry) => (entry.do === 'heal' ? { ...entry, atMs: 5150 } : entry)),
  )
  expect(getUserScriptEdits(run.plan).map(({ intervention, isRemoved }) => [intervention.do, isRemoved])).toEqual([
    ['heal', false],
  ])
  expect(describeAtEnd(run)).toEqual({
    now: 'So none of Ana’s writes is lost.',
    without: 'With that action at 8.05 s: S2 also became primary, and ten of Ana’s writes are lost.',
  })
})

test('compares an edited partition with the one that it replaced', async () => {
  const authored = await loadLibraryRunForTest('G4')
  const [replaced, ...rest] = authored.plan.script
  const sides = ['n1 c1', 'n2 n3 n4 n5 c2'].map((side) => side.split(' '))
  const intervention: Intervention = { atMs: 150, do: 'partition', sides }
  const run = authored.edit([intervention, ...rest])
  expect(getUserScriptEdits(run.plan)).toEqual([{ intervention, isRemoved: false, replaced: [replaced] }])
  expect(describeAtEnd(run)).toEqual({
    now: 'So Ana’s write is not acknowledged in time.',
    without: 'With the original version of that action: it is acknowledged, but it is lost.',
  })
})

test('clock drift since the last event does not decide whether an edit was already in effect', async () => {
  const authored = await loadLibraryRunForTest('I12')
  const isAlreadyInEffect = (edit: Intervention) => {
    const run = runWithInterventions(authored, { atMs: 1250, do: 'drift', node: 'n1', driftPpm: 100_000 }, edit)
    run.timeline.advanceTo(1_253_000)
    return findLastEditEffect(run, run.timeline.momentAt(1_253_000))?.now[0]?.is === 'already'
  }
  expect(isAlreadyInEffect({ atMs: 1253, do: 'heal' })).toBe(true)
  expect(isAlreadyInEffect({ atMs: 1253, do: 'skew', node: 'n1', offsetMs: 0 })).toBe(false)
})

test('stripSpoilers does not attribute claims that hold in both runs to the edit', () => {
  const drones = { is: 'impact', count: 6 } as const
  const unattributed = { effect: 'nothing', now: [drones], without: [] }
  expect(stripSpoilers({ effect: 'nothing', now: [drones], without: [drones] })).toEqual(unattributed)
  expect(stripSpoilers({ effect: 'more', now: [drones], without: [{ is: 'impact', count: 5 }] })).toEqual(unattributed)
  const leads = { is: 'leaders', nodes: ['n2'] } as const
  expect(stripSpoilers({ effect: 'other', now: [leads, drones], without: [drones] })?.now).toEqual([leads])
})

test('J8: ignores impact values that have the same wording', async () => {
  const run = await loadLibraryRunForTest('J8')
  const state = getVisibleState(run, run.timeline.momentAt(0))
  const differ = (impact: number, other: number) =>
    findImpactMetricChange({ ...state, impact }, { ...state, impact: other }) !== undefined
  expect([differ(1, 2), differ(0, 1)]).toEqual([false, true])
})

test('works on a run that has not been simulated yet', async () => {
  const { plan } = await loadLibraryRunForTest('E3')
  const script = [...plan.scenario.script, { atMs: 5060, do: 'crash', node: 'n2' } as const]
  const run = Run.create({ ...plan.scenario, script }, plan.protocol, plan.scenario)
  expect(describeLastEditEffect(run, { at: 5_060_000, step: 0 })?.now).toBe('No other node has been affected yet.')
})

test('still reports writes as out of reach after the run is extended', async () => {
  const authored = await loadLibraryRunForTest('E1')
  const run = simulateTestRunToEnd(
    authored.edit([...authored.plan.script, { atMs: 1100, do: 'crash', node: 'n2' }]).extend(),
  )
  const texts = [5, 5.5, 6.25].map((at) => describeLastEditEffect(run, run.timeline.momentAt(at * 1_000_000))?.now)
  expect(new Set(texts)).toEqual(
    new Set(['So 235 acknowledged writes are unavailable because S1 and S2 have crashed.']),
  )
})

test('names crashed servers as the reason only if they store every unreachable write', async () => {
  const authored = await loadLibraryRunForTest('E1')
  const unreachableAfter = (...interventions: readonly Intervention[]) => {
    const run = authored.edit([...authored.plan.script, ...interventions])
    run.timeline.advanceTo(600_000)
    return getWriteDurabilityClaim('outOfReach', getVisibleState(run, run.timeline.momentAt(600_000)))
  }
  const kill = { atMs: 600, do: 'crash', node: 'n2' } as const
  expect(unreachableAfter(kill, { ...kill, node: 'n1' }).on).toEqual(['n1', 'n2'])
  // S2's disk has the older writes; the newer ones are still in flight to it.
  const mixed = unreachableAfter(kill, { atMs: 600, do: 'wipe', node: 'n1' })
  expect(mixed.writes.length).toBeGreaterThan(10)
  expect(mixed.on).toBeUndefined()
})

test('ignores a leader difference caused by a small shift in election time', async () => {
  const authored = await loadLibraryRunForTest('E3')
  const run = runWithInterventions(authored, { atMs: 5060, do: 'slowLink', from: 'n2', to: 'n3', delayMs: 30 })
  const [late, soon] = [run, authored].map((side) => {
    side.timeline.advanceTo(5_600_000)
    return getVisibleState(side, side.timeline.momentAt(5_600_000))
  }) as [VisibleState, VisibleState]
  expect([late, soon].map(getCurrentLeadersClaim)).toMatchObject([{ nodes: ['n1'] }, { nodes: ['n1', 'n2'] }])
  expect([findLeaderDiff(late, soon), findLeaderDiff(soon, late)]).toEqual([undefined, undefined])
})
