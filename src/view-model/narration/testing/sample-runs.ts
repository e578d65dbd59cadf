import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import { Run } from '../../../runtime/run.ts'

const scenario = await loadScenario('E3')
const protocol = await loadProtocol(scenario.protocol)

/** Simulates the default scenario without cues. Ana's x = 2 is acknowledged at 4.3 s and later lost. */
export function runDefaultScenario(script?: readonly Intervention[]): Run {
  const { beats: _, ...opening } = applyVariant(scenario, 'opening')
  const run = Run.create(script ? { ...opening, script: [...script] } : opening, protocol)
  run.timeline.advanceTo(run.plan.endsAt)
  return run
}

export const momentAtMs = (run: Run, ms: number): Moment => run.timeline.momentAt(ms * 1000)

/** Loads a library scenario and simulates it to its end. */
export async function runLibraryScenario(id: string): Promise<Run> {
  const loaded = await loadScenario(id)
  const run = Run.create(loaded, await loadProtocol(loaded.protocol))
  run.timeline.advanceTo(run.plan.endsAt)
  return run
}
