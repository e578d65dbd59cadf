import type { Protocol } from '#engine/simulator/protocol.ts'
import type { Counterexample } from '#engine/explore/report/guarantee-report.ts'
import { explainCounterexample, formatExplanation } from '#visualizer/results/counterexample/explanation.ts'

/** Returns the list that the page shows for a counterexample. `protocol` is the one that has run it. */
export async function formatSteps(counterexample: Counterexample, protocol: Protocol): Promise<readonly string[]> {
  const title = counterexample.isShortest ? 'A shortest counterexample within the bounds:' : 'A counterexample:'
  const lines = formatExplanation(await explainCounterexample(counterexample, protocol))
  return [title, ...lines.map((line) => `  ${line}`)]
}
