/**
 * `npm test`: runs the checks in order and stops at the first failure. Takes about eight minutes on two cores. `npm
 * test -- --whole` adds the slowest tests, and must pass before merging.
 */
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { parseArgs } from 'node:util'
import { installBrowser } from './find-browser.mjs'
import { runNpm, root, runProcess } from './process.mjs'

/** @typedef {{ passed: number, failed: number }} Counts */
/** @typedef {{ file: string, seconds: number }} FileTiming */
/** @typedef {{ name: string, start: () => Promise<string>, count?: () => Counts, files?: () => FileTiming[] }} Stage */

/** @param {string[]} args */
const runScript = (...args) => runNpm(['run', '--silent', ...args], { limitMinutes: 20 })

const { whole: isFullRun } = parseArgs({ options: { whole: { type: 'boolean', default: false } } }).values

/** Runs a package's command without npm, which cannot pass V8 flags. @param {string} file @param {string[]} args */
const runTool = (file, ...args) =>
  runProcess(process.execPath, [join('node_modules', file), ...args], {
    limitMinutes: 30,
    env: isFullRun ? {} : { E2E: 'quick' },
  })

/** Tests that run thousands of simulations or histories. Other tests cover the same code with examples. */
const slowTests = [
  'src/features/essays/interactive/lab-link.test.ts',
  'src/features/runs/compare/fix-summary.test.ts',
  'src/runtime/challenge-grading/search/bug-search.test.ts',
  'src/features/share/untrusted-input.test.ts',
  'src/content/knobs-and-rules.test.ts',
  'src/content/{label-overlap,false-positives,manual-delivery}.test.ts',
  'src/content/protocols/partitioned-store/disk-faults.test.ts',
  'src/content/protocols/ben-or/{valency,mean-rounds}.test.ts',
  'src/content/protocols/floodset/crash-patterns.test.ts',
  'src/core/checkers/isolation/reference-stores.test.ts',
  'src/ui/stage/input/lesson-goals-reachable.test.ts',
  'src/core/checkers/*/*.random.test.ts',
  'src/view-model/essay/book.{figures,numbers}*.test.ts',
  'src/content/protocols/*/{availability-formulas,quorum-theory}.test.ts',
  'src/view-model/narration/**/*.fuzz.test.ts',
  'src/view-model/narration/shard-loss-crash-combinations.test.ts',
]
const excludes = isFullRun ? [] : slowTests.map((files) => `--exclude=${files}`)

const unitReport = '.cache/unit.json'
const browserReport = '.cache/browser.json'

/** @param {string} report */
const readReport = (report) => JSON.parse(readFileSync(join(root, report), 'utf8'))

/**
 * Returns the duration of each unit test file.
 * @returns {FileTiming[]}
 */
const getUnitTimings = () =>
  readReport(unitReport).testResults.map(
    (/** @type {{ name: string, startTime: number, endTime: number }} */ { name, startTime, endTime }) => ({
      file: relative(root, name),
      seconds: (endTime - startTime) / 1000,
    }),
  )

/** @typedef {{ file: string, specs: { tests: { results: { duration: number }[] }[] }[], suites?: Suite[] }} Suite */

/** @param {Suite} suite @returns {number} in ms */
const durationOf = ({ specs, suites = [] }) =>
  specs
    .flatMap(({ tests }) => tests.flatMap(({ results }) => results))
    .reduce((sum, { duration }) => sum + duration, 0) + suites.reduce((sum, suite) => sum + durationOf(suite), 0)

/** @returns {FileTiming[]} */
const getBrowserTimings = () =>
  readReport(browserReport).suites.map((/** @type {Suite} */ suite) => ({
    file: `e2e/${suite.file}`,
    seconds: durationOf(suite) / 1000,
  }))

/**
 * Runs tasks in parallel, because each alone would leave a core idle.
 * @param {Readonly<Record<string, () => Promise<string>>>} tasks @returns {() => Promise<string>}
 */
const inParallel = (tasks) => async () => {
  const problems = await Promise.all(
    Object.entries(tasks).map(async ([name, start]) => {
      const problem = await start()
      return problem && `${name}: ${problem}`
    }),
  )
  return problems.filter(Boolean).join('; ')
}

/** @type {Stage[]} */
const stages = [
  { name: 'browser', start: installBrowser },
  { name: 'format', start: () => runScript('format', '--', '--check') },
  {
    name: 'lint with types, dead code and build',
    start: inParallel({
      // The type checker is written in Go. With a larger heap, it spends less time on garbage collection.
      lint: () => runNpm(['run', '--silent', 'lint'], { limitMinutes: 20, env: { GOGC: '400', GOMEMLIMIT: '3GiB' } }),
      'dead code': () => runTool('knip/bin/knip.js'),
      build: () => runScript('build'),
    }),
  },
  {
    name: 'unit and property tests',
    start: () =>
      runTool(
        'vitest/vitest.mjs',
        'run',
        ...excludes,
        '--reporter=default',
        '--reporter=json',
        `--outputFile.json=${unitReport}`,
      ),
    files: getUnitTimings,
    count: () => {
      const { numPassedTests, numFailedTests } = readReport(unitReport)
      return { passed: numPassedTests, failed: numFailedTests }
    },
  },
  {
    name: 'size budget',
    start: () => runProcess(process.execPath, ['scripts/check-bundle-size.mjs'], { limitMinutes: 1 }),
  },
  {
    name: 'browser tests',
    start: () => runTool('@playwright/test/cli.js', 'test', '--config', 'e2e'),
    files: getBrowserTimings,
    count: () => {
      const { expected, flaky, unexpected } = readReport(browserReport).stats
      return { passed: expected + flaky, failed: unexpected }
    },
  },
]

/**
 * Reads a test report, or returns `fallback` if the tests did not produce one.
 * @template T @param {(() => T) | undefined} read @param {T} fallback @returns {T}
 */
function readOr(read, fallback) {
  try {
    return read?.() ?? fallback
  } catch {
    return fallback
  }
}

mkdirSync(join(root, '.cache'), { recursive: true })
for (const report of [unitReport, browserReport]) rmSync(join(root, report), { force: true })

const total = { passed: 0, failed: 0 }
/** @type {string[]} */
const times = []
/** @type {FileTiming[]} */
const files = []
/** @param {number} seconds */
const formatSeconds = (seconds) => `${seconds.toFixed(1).padStart(7)} s`

for (const stage of stages) {
  console.log(`\n── ${stage.name}`)
  const startedAt = performance.now()
  const problem = await stage.start()
  const seconds = (performance.now() - startedAt) / 1000
  const { passed, failed } = readOr(stage.count, { passed: 0, failed: 0 })
  total.passed += passed
  // A stage that fails without a failing test counts as one failure.
  total.failed += problem ? Math.max(failed, 1) : failed
  times.push(`${formatSeconds(seconds)}  ${stage.name}`)
  files.push(...readOr(stage.files, []))
  if (problem) {
    console.log(`── ${stage.name} FAILED: ${problem}`)
    break
  }
}
const slowest = files.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10)
console.log(['\nStages:', ...times, ...(slowest.length > 0 ? ['Slowest test files:'] : [])].join('\n'))
for (const { file, seconds } of slowest) console.log(`${formatSeconds(seconds)}  ${file}`)
if (!isFullRun) console.log('\nThe slowest tests were skipped. Run `npm test -- --whole` to include them.')
console.log(`\n${total.passed} passed, ${total.failed} failed`)
process.exitCode = total.failed > 0 ? 1 : 0
