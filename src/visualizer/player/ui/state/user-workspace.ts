import type { Micros, Protocol } from '#core/engine/protocol.ts'
import { withoutPausePoints } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { assertKnownCheckIds } from '#runtime/verdicts.ts'
import { simulateRunWithProgress, runTimeSliced } from './scheduling/time-slicing.ts'
import { createTimeSlicedRun } from './scheduling/time-sliced-run.ts'
import type { Workspace } from './workspace.ts'
import { extendPastScript } from '#runtime/player/settled-time.ts'

/** Creates a workspace for a scenario that the user built. Throws a `ScenarioError` if it is invalid. */
export async function createUserWorkspace(
  scenario: Scenario,
  protocol: Protocol,
  opensAt: Micros = 0,
): Promise<Workspace> {
  assertKnownCheckIds(scenario, protocol)
  let run = createTimeSlicedRun(scenario, protocol, withoutPausePoints(scenario))
  await simulateRunWithProgress(run)
  await runTimeSliced(() => {
    run = extendPastScript(run)
    return true
  })

  return {
    origin: scenario,
    isPreset: false,
    protocol,
    player: createPlayer({ run, at: Math.min(opensAt, run.plan.endsAt) }),
  }
}
