import type { Protocol } from '../../core/engine/protocol.ts'
import { withoutStops } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { assertKnownCheckIds } from '../../runtime/verdicts.ts'
import { createRun, recordRunWithProgress } from './time-slicing.ts'
import type { Workspace } from './workspace.ts'

/** Creates a workspace for a scenario that the user built. Throws a `ScenarioError` if it is invalid. */
export async function createCustomWorkspace(scenario: Scenario, protocol: Protocol): Promise<Workspace> {
  assertKnownCheckIds(scenario, protocol)
  const run = createRun(scenario, protocol, withoutStops(scenario))
  await recordRunWithProgress(run)
  return { origin: scenario, isPreset: false, protocol, player: createPlayer({ run, at: 0 }) }
}
