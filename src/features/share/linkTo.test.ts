import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { withoutCaptions } from '../../core/engine/parse-scenario.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { openShareLink } from '../../runtime/share-link/share-run.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { Run } from '../../runtime/run.ts'
import { openPreset } from '../../ui/state/workspace.ts'
import { linkAtOnce, linkTo } from './linkTo.ts'
import { extendedBudget } from '../../core/engine/budget.ts'

test('what is shown can be named before it has been played, and then nothing is said of what it comes to', async () => {
  const work = await openPreset('E3')
  const { timeline } = work.player.run()
  const played = timeline.frontier.at
  const opened = await openShareLink(await linkAtOnce(work), { ids: scenarioIds, loadScenario, loadProtocolFor })
  expect(opened).toMatchObject({ isPreset: true, scenario: { id: 'E3' } })
  expect(opened.shared).toBeUndefined()
  expect(timeline.frontier.at).toBe(played)
})

test('a run that no page would open from a link gets none, and its reason', async () => {
  const { origin, protocol } = await openPreset('E3')
  const rush = { ...withoutCaptions(origin), workload: [{ every: 0.5, op: 'write', key: 'x' }] }
  const player = createPlayer({ run: Run.create(rush, protocol, undefined, extendedBudget), at: 0 })
  await expect(linkTo({ origin: rush, isPreset: false, protocol, player })).rejects.toThrow(
    /^No page opens a link to this run: at workload\[0\] it has \d+ requests up to here\. Let it end sooner/,
  )
})
