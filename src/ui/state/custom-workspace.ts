import type { Protocol } from '../../core/engine/protocol.ts'
import { withoutStops } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { assertKnownCheckIds } from '../../runtime/verdicts.ts'
import { createRun, playThrough } from './time-slicing.ts'
import type { Workspace } from './workspace.ts'

/** A scenario that was made on this page, as a piece of work of its own. Throws a `ScenarioError`. */
export async function workOf(scenario: Scenario, protocol: Protocol): Promise<Workspace> {
  assertKnownCheckIds(scenario, protocol)
  const run = createRun(scenario, protocol, withoutStops(scenario))
  await playThrough(run)
  return { origin: scenario, isPreset: false, protocol, player: createPlayer({ run, at: 0 }) }
}
