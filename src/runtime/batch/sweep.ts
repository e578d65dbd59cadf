import { mergePatch, parseScenario } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'

/** A sweep plays one scenario at several points, each under the same seeds. What the runs of a point come to is in `sample.ts`. */

export interface Point {
  /** What stands at the axis: `150–175`. */
  readonly label: string
  /** Its place on the axis. */
  readonly x: number
  /** A JSON merge patch (RFC 7396) on the scenario, as variants have; arrays replace. */
  readonly patch: Readonly<Record<string, unknown>>
}

/**
 * The scenario as a point has it. What is told and expected of it was written for another run, and is left out. Throws a `ScenarioError`
 * where the patch makes no scenario of it.
 */
export function scenarioAt(scenario: Scenario, { patch }: Pick<Point, 'patch'>): Scenario {
  const untold = { stops: null, beats: null, lesson: null, model: null, variants: null }
  const plain = mergePatch(scenario, { ...untold, question: scenario.title, expect: [] })
  return parseScenario(mergePatch(plain, patch))
}
