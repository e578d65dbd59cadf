// @module-tag slow
import { expect, test } from 'vitest'
import { loadScenario } from '#content/scenario-registry.ts'
import { loadProtocolById } from '#content/protocol-registry.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { createPlayer, type Player } from '#runtime/player/player.ts'
import { Run } from '#runtime/run.ts'
import { usesRingLayout } from '#view-model/scene/layout/ring/threshold.ts'
import { fitNodesToStage } from '#view-model/scene/layout/nodes/scaling.ts'
import { layOutSmallCluster } from '#view-model/scene/layout/stage-layout.ts'
import { layOutRing } from '#view-model/scene/layout/ring/ring-layout.ts'
import { findLayoutOverlaps, testStageViewports } from '#view-model/scene/testing/layout-overlaps.ts'
import { selectedScenarioIds } from '#testing/selection.ts'

/** Checks the slots reserved for labels at every stop and at the end. Browser tests measure the rendered labels. */

function* visitStops(player: Player): Generator<number> {
  for (let previous = -1; player.getState().at !== previous; player.stepStop(1)) {
    previous = player.getState().at
    yield previous
  }
  const { endsAt } = player.run().plan
  player.seek(endsAt)
  yield endsAt
}

test.each(selectedScenarioIds)('%s: no labels overlap at any stop or screen size', async (id) => {
  const scenario = await loadScenario(id)
  const player = createPlayer({ run: Run.create(scenario, await loadProtocolById(scenario.protocol)), at: 0 })
  const { nodes } = player.run().plan
  const layOut = usesRingLayout(nodes.length) ? layOutRing : layOutSmallCluster
  const partitions = new Map<string, WorldSnapshot['sides']>()
  for (const _ of visitStops(player)) partitions.set(JSON.stringify(player.world().sides), player.world().sides)
  const overlaps = [...partitions.values()].flatMap((groups) =>
    Object.entries(testStageViewports).flatMap(([screen, box]) =>
      findLayoutOverlaps(layOut(fitNodesToStage(nodes, box), groups, box), nodes).map(
        (overlap) => `${screen}: ${overlap}`,
      ),
    ),
  )
  expect(overlaps).toEqual([])
})
