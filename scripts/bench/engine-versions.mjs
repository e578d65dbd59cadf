/** Loads the simulator of the baseline and the current one behind one interface, for the benchmarks of the engine. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { buildForNode } from '../build-cli.mjs'
import { root } from '../process.mjs'
import { BASELINE_COMMIT, prepareBaseline } from './baseline.mjs'

/**
 * @typedef {object} EngineVersion
 * @property {string} name
 * @property {boolean} isCurrent
 * @property {(scenario: object, hasChecks: boolean) => any} createSimulation has no limits
 * @property {(scenario: object) => any} createRun has no limits
 * @property {(scenario: object) => { run: any, step: () => unknown }} createPageRun `step` throws at the page's limit
 * @property {(run: any, moment: object) => unknown} verdictsAt
 */

/** @param {string} src */
const getBaselineSource = (src) => `
  import { suiteOf } from '${src}/checks/suite.ts'
  import { makePlan } from '${src}/engine/plan.ts'
  import { Simulation } from '${src}/engine/simulation.ts'
  import { patience } from '${src}/session/patience.ts'
  import { Run } from '${src}/session/run.ts'
  export { verdictsAt } from '${src}/session/verdicts.ts'
  ${getProtocolsSource(`${src}/protocols`, 'quorum')}
  export const createSimulation = (scenario, hasChecks) =>
    new Simulation(makePlan(scenario, protocolOf(scenario)), { folds: hasChecks ? suiteOf(protocolOf(scenario)).folds : [] })
  export const createRun = (scenario) => Run.create(scenario, protocolOf(scenario))
  export function createPageRun(scenario) {
    const run = createRun(scenario)
    const count = patience(run.plan)
    return { run, step: () => (count(1), run.timeline.advanceStep()) }
  }`

/** @param {string} src */
const getCurrentSource = (src) => `
  import { createCheckerReducers } from '${src}/core/checkers/checker-reducers.ts'
  import { unlimitedRunBudget } from '${src}/core/engine/run-budget.ts'
  import { createRunPlan } from '${src}/core/engine/run-plan.ts'
  import { Simulation } from '${src}/core/engine/simulation.ts'
  import { Run } from '${src}/runtime/run.ts'
  export { verdictsAt } from '${src}/runtime/verdicts.ts'
  ${getProtocolsSource(`${src}/content/protocols`, 'quorum-replication')}
  export const createSimulation = (scenario, hasChecks) =>
    new Simulation(createRunPlan(scenario, protocolOf(scenario), undefined, unlimitedRunBudget), {
      reducers: hasChecks ? createCheckerReducers(protocolOf(scenario)).reducers : [],
    })
  export const createRun = (scenario) => Run.create(scenario, protocolOf(scenario), undefined, unlimitedRunBudget)
  export function createPageRun(scenario) {
    const run = Run.create(scenario, protocolOf(scenario))
    return { run, step: () => run.timeline.advanceStep() }
  }`

/** @param {string} parent @param {string} quorumFolder */
function getProtocolsSource(parent, quorumFolder) {
  const folders = ['raft', 'swim', 'epidemic', 'chord', quorumFolder]
  return `${folders.map((folder, i) => `import { protocol as p${i} } from '${parent}/${folder}/protocol.ts'`).join('\n')}
  const protocolOf = (scenario) => [${folders.map((_, i) => `p${i}`).join()}].find(({ id }) => id === scenario.protocol)`
}

/** @param {string} checkout @param {(src: string) => string} getSource */
async function loadEngine(checkout, getSource) {
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache', 'bench-engine-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'engine.js'), getSource(join(checkout, 'src').replaceAll('\\', '/')))
  await buildForNode([join(folder, 'engine.js')], join(folder, 'out'))
  return import(pathToFileURL(join(folder, 'out', 'engine.js')).href)
}

/** @returns {Promise<EngineVersion[]>} the baseline and the current version */
export const loadEngineVersions = async () => [
  { name: BASELINE_COMMIT, isCurrent: false, ...(await loadEngine(prepareBaseline(), getBaselineSource)) },
  { name: 'now', isCurrent: true, ...(await loadEngine(root, getCurrentSource)) },
]

/** Returns a scenario with a one-way delay of 10 to 15 ms. @param {object} fields */
export const createBenchScenario = (fields) => ({
  v: 1,
  id: 'bench',
  title: 'Bench',
  chapter: 'Bench',
  question: 'How fast does the simulator run?',
  sources: [],
  network: { delayMs: [10, 15] },
  seed: 1,
  script: [],
  expect: [],
  ...fields,
})

/** Returns Raft with 50 ms heartbeats. A busy cluster gets 10 writes per second. @param {boolean} isBusy */
export const getRaftBenchFields = (isBusy) => ({
  protocol: 'raft',
  knobs: { electionTimeoutMs: [150, 300], heartbeatMs: 50 },
  ...(isBusy && { workload: [{ atMs: 1000, every: 100, op: 'write', key: 'x', value: 1 }] }),
})

/**
 * Times `run` in ms: the smaller of wall time (inflated by other processes) and CPU time (inflated by GC threads).
 * @param {() => unknown} run
 */
export function measureMs(run) {
  const [startedAt, cpuStart] = [performance.now(), process.cpuUsage()]
  run()
  const { user, system } = process.cpuUsage(cpuStart)
  return Math.min(performance.now() - startedAt, (user + system) / 1000)
}

/** Prints a result for `createScriptBenchmark`. @param {string} label @param {number} value @param {string} unit */
export const report = (label, value, unit, target = {}) =>
  console.log(JSON.stringify({ label, value, unit, ...target }))
