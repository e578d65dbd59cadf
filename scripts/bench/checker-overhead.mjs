/** Measures 600 simulated seconds of five-node Raft with all checkers, over the same run without them. */
import { createBenchScenario, getRaftBenchFields, loadEngineVersions, measureMs, report } from './engine-versions.mjs'

const ROUNDS = 8

for (const { name, isCurrent, createSimulation } of await loadEngineVersions()) {
  for (const [load, isBusy] of Object.entries({ idle: false, '10 writes/s': true })) {
    const scenario = createBenchScenario({ ...getRaftBenchFields(isBusy), nodes: 5, endMs: 600_000 })
    /** @param {boolean} hasChecks */
    const measure = (hasChecks) => measureMs(() => createSimulation(scenario, hasChecks).runTo(600e6))
    // The two runs take turns, so that other load on the machine affects both.
    let [bareMs, checkedMs] = [Infinity, Infinity]
    for (let round = 0; round < ROUNDS; round++) {
      bareMs = Math.min(bareMs, measure(false))
      checkedMs = Math.min(checkedMs, measure(true))
    }
    const label = `${name}, ${load} (${Math.round(checkedMs)} ms over ${Math.round(bareMs)} ms)`
    report(label, checkedMs / bareMs, '×', isCurrent ? { atMost: 2 } : {})
  }
}
