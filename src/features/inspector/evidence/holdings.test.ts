import { expect, test } from 'vitest'
import { createPlayer } from '../../../runtime/player/player.ts'
import { runLibraryScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { holdingsAt } from './holdings.ts'
import { getOperationRows } from '../../../view-model/narration/operation-rows.ts'

test('E4: what is not final on the stage is not ticked in the panel, and a copy on a dead disk is told beside the running ones', async () => {
  const run = await runLibraryScenario('E4')
  const acted = run.intervene(run.timeline.momentAt(5_660_000), { atMs: 0, do: 'crash', node: 'n2' })
  const seen = (shown: typeof run) => {
    const holdings = holdingsAt(createPlayer({ run: shown, at: 5_660_000 }))
    return [holdings?.spans.map(({ text }) => text), ...(holdings?.holders ?? []).map(({ has }) => has)]
  }
  expect(seen(run)).toEqual([
    ['x = 1–10', 'x = 11'],
    ['sure', 'open'],
    ['sure', 'open'],
    ['sure', 'open'],
  ])
  expect(seen(acted)).toEqual([
    ['x = 1–10', 'x = 11'],
    ['sure', 'open'],
    ['open', 'open'],
    ['sure', 'open'],
  ])
  const [first] = getOperationRows(acted, acted.timeline.momentAt(5_660_000))
  expect(first).toMatchObject({ outcomeText: 'OK', detail: 'on 2 of 3, and on the disk of S2' })
})
