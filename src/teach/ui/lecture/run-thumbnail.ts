import { ScenarioError } from '#core/engine/scenario/errors.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import type { LecturePart } from '#runtime/lecture/schema.ts'
import { simulateRunTimeSliced } from '#ui/state/scheduling/time-slicing.ts'
import { createTimeSlicedRun } from '#ui/state/scheduling/time-sliced-run.ts'
import type { ThumbnailMarkup } from '#features/course/catalog/thumbnails/thumbnail-size.ts'
import { loadPartScenario } from './part-info.ts'
import { renderThumbnail } from '#features/course/catalog/thumbnails/renderer.ts'

/** Renders a custom run's thumbnail. Returns `undefined` if the run is invalid or exceeds the simulation limits. */
export async function renderPartThumbnail(part: LecturePart): Promise<ThumbnailMarkup | undefined> {
  const { scenario } = await loadPartScenario(part)
  try {
    const run = createTimeSlicedRun(scenario, await loadProtocolFor(scenario))
    await simulateRunTimeSliced(run)
    return renderThumbnail(run)
  } catch (error) {
    if (error instanceof ScenarioError) return undefined
    throw error
  }
}
