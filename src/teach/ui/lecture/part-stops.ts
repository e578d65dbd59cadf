import type { PausePoint, Scenario } from '#core/engine/scenario/schema.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import type { LecturePart } from '#runtime/lecture/schema.ts'
import { locateAllPausePoints } from '#runtime/player/position.ts'
import { getApplicablePausePoints } from '#runtime/player/pause-points.ts'
import { simulateRunTimeSliced } from '#ui/state/scheduling/time-slicing.ts'
import { createTimeSlicedRun } from '#ui/state/scheduling/time-sliced-run.ts'

/** Returns the pause points that a lecture part reaches in its run. `authored` is the scenario that they were written for. */
export async function findPartStops(
  { from = 1, to = Infinity }: LecturePart,
  scenario: Scenario,
  authored?: Scenario,
  signal?: AbortSignal,
): Promise<readonly PausePoint[]> {
  const run = createTimeSlicedRun(scenario, await loadProtocolFor(scenario), authored)
  if (from === 1 && to === Infinity) return getApplicablePausePoints(run.plan)

  // The order of the stops is known only once the run has been simulated.
  await simulateRunTimeSliced(run, () => signal?.throwIfAborted())
  return locateAllPausePoints(run)
    .slice(from - 1, to)
    .map(({ stop }) => stop)
}
