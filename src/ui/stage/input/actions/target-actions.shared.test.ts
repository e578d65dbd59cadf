// @module-tag slow
import { expect, test } from 'vitest'
import type { Run } from '#runtime/run.ts'
import { selectedSandboxSlugs } from '#testing/selection.ts'
import { getMenuActions } from './target-actions.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import type { InterventionMenuAction } from './menu-action.ts'
import { advanceTestRunToMs } from '../../testing/run.ts'
import { loadLibraryRunForTest } from '#view-model/narration/testing/sample-runs.ts'

const actionsAt = (source: Run, atMs: number, target: StageClickTarget): readonly InterventionMenuAction[] =>
  getMenuActions(target, advanceTestRunToMs(source, atMs).world, source.plan)

const ids = (actions: readonly InterventionMenuAction[]) => actions.map(({ id }) => id)

const DISK_FAULTS = ['wipe', 'diskFull', 'noFsync']
const getDiskFaults = (source: Run, id: string) =>
  ids(actionsAt(source, 0, { kind: 'node', id })).filter((action) => DISK_FAULTS.includes(action))

test.each(selectedSandboxSlugs)('%s offers disk faults for every server that writes to its disk', async (slug) => {
  const source = await loadLibraryRunForTest(slug)
  const { nodes } = advanceTestRunToMs(source, source.plan.scenario.endMs).world
  const writers = nodes.flatMap(({ state, client, disk }) => (client || disk === undefined ? [] : state.id))
  expect(writers.map((id) => getDiskFaults(source, id))).toEqual(writers.map(() => DISK_FAULTS))
})
