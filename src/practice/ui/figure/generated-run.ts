import { loadProtocolFor } from '#content/protocol-registry.ts'
import { parseScenario } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { simulateRunWithProgress } from '#ui/state/scheduling/time-slicing.ts'
import { createTimeSlicedRun } from '#ui/state/scheduling/time-sliced-run.ts'
import type { Workspace } from '#ui/state/workspace.ts'

/** Simulates a generated scenario, and starts to play it. */
export async function openGeneratedRun(scenario: Scenario): Promise<Workspace> {
  const origin = parseScenario(scenario)
  const protocol = await loadProtocolFor(origin)
  const run = createTimeSlicedRun(origin, protocol)
  await simulateRunWithProgress(run)

  const player = createPlayer({ run, at: 0 })
  player.play()
  return { origin, isPreset: false, protocol, player }
}
