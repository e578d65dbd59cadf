import type { Protocol } from '#core/engine/protocol.ts'
import { withoutPausePoints } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { assertKnownCheckIds } from '#runtime/verdicts.ts'
import { simulateRunWithProgress } from './scheduling/time-slicing.ts'
import { createTimeSlicedRun } from './scheduling/time-sliced-run.ts'
import type { Workspace } from './workspace.ts'

/** Creates a workspace for a scenario that the user built. Throws a `ScenarioError` if it is invalid. */
export async function createUserWorkspace(scenario: Scenario, protocol: Protocol): Promise<Workspace> {
  assertKnownCheckIds(scenario, protocol)
  const run = createTimeSlicedRun(scenario, protocol, withoutPausePoints(scenario))
  await simulateRunWithProgress(run)
  return { origin: scenario, isPreset: false, protocol, player: createPlayer({ run, at: 0 }) }
}
