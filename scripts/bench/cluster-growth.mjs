/**
 * Measures the cost per event at 1,000 nodes over the cost at 25, for the protocols with `estimateStepCost`. An argument
 * selects the cases whose name contains it.
 */
import { createBenchScenario, getRaftBenchFields, loadEngineVersions, measureMs, report } from './engine-versions.mjs'

const EVENTS = 100_000
/** The baseline takes minutes for some of these runs, so it stops after this time and its label gives the events. */
const BASELINE_MS_PER_RUN = 700
const EVENTS_PER_CLOCK_READ = 1000

const cases = {
  // With equal timeouts, dozens of servers start an election at once.
  'Raft elections': getRaftBenchFields(true),
  'Raft replication': {
    ...getRaftBenchFields(true),
    workload: [{ atMs: 100, every: 100, op: 'write', key: 'x', value: 1 }],
    script: [{ atMs: 1, do: 'timeout', node: 'n1', timer: 'election' }],
  },
  'SWIM, one crash': { protocol: 'swim', script: [{ atMs: 1500, do: 'crash', node: 'n2' }] },
  Epidemic: {
    protocol: 'epidemic',
    knobs: { losesInterest: 'never' },
    workload: [{ atMs: 0, node: 'n1', op: 'plant', key: 'r1' }],
  },
  Chord: { protocol: 'chord', workload: [{ every: 200, op: 'find', key: 'k' }] },
  Quorum: { protocol: 'quorum', workload: [{ every: 100, op: 'write', key: 'x', value: 1 }] },
}

/** Each mode sets up a run, which is not timed, and returns a function that takes one step. */
const modes = /** @satisfies {Record<string, (engine: any, scenario: object) => () => unknown>} */ ({
  bare(engine, scenario) {
    const simulation = engine.createSimulation(scenario, false)
    return () => simulation.step()
  },
  checked(engine, scenario) {
    const simulation = engine.createSimulation(scenario, true)
    return () => simulation.step()
  },
  recorded(engine, scenario) {
    const { timeline } = engine.createRun(scenario)
    return () => timeline.advanceStep()
  },
})

/** @param {() => unknown} step @param {number} maxMs */
function measureRun(step, maxMs) {
  let [events, ms] = [0, 0]
  for (; events < EVENTS && ms < maxMs; events += EVENTS_PER_CLOCK_READ) {
    ms += measureMs(() => {
      for (let i = 0; i < EVENTS_PER_CLOCK_READ; i++) if (!step()) throw new Error('The run ended too early.')
    })
  }
  return { events, micros: (1000 * ms) / events }
}

const engines = await loadEngineVersions()
for (const [name, fields] of Object.entries(cases)) {
  if (!name.includes(process.argv[2] ?? '')) continue
  for (const [mode, start] of Object.entries(modes)) {
    for (const engine of engines) {
      /** Returns the fastest round. @param {number} nodes includes the client @param {number} rounds */
      const measure = (nodes, rounds) => {
        const scenario = createBenchScenario({ ...fields, nodes: nodes - 1, endMs: 3_600_000 })
        const maxMs = engine.isCurrent ? Infinity : BASELINE_MS_PER_RUN
        return Array.from({ length: rounds }, () => measureRun(start(engine, scenario), maxMs)).reduce((a, b) =>
          a.micros <= b.micros ? a : b,
        )
      }
      const [small, large] = [measure(25, 2), measure(1000, 1)]
      const shortened = large.events < EVENTS ? `, first ${large.events / 1000}k` : ''
      const label = `${name}, ${mode}, ${engine.name} (${large.micros.toFixed(1)}/${small.micros.toFixed(1)} µs${shortened})`
      report(label, large.micros / small.micros, '×', engine.isCurrent ? { atMost: 4 } : {})
    }
  }
}
