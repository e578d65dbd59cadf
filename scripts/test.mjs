/**
 * `npm test`: the checks in turn, within seven minutes on two cores; stops at the first that fails. `npm test -- --whole` adds the tests
 * that take longest, and nothing lands without them.
 */
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { parseArgs } from 'node:util'
import { installBrowser } from './find-browser.mjs'
import { npm, root, run } from './process.mjs'

/** @typedef {{ passed: number, failed: number }} Counts */
/** @typedef {{ file: string, seconds: number }} Slow */
/** @typedef {{ name: string, go: () => Promise<string>, count?: () => Counts, files?: () => Slow[] }} Stage */

/** @param {string[]} args */
const script = (...args) => npm(['run', '--silent', ...args], { limitMinutes: 20 })
/** @param {string[]} args */
const tool = (...args) => npm(['exec', '--silent', '--offline', '--', ...args], { limitMinutes: 2 })

const { whole: isWhole } = parseArgs({ options: { whole: { type: 'boolean', default: false } } }).values

/** Each plays thousands of runs or histories, of what other tests hold by examples. */
const longest = [
  'src/features/book/interactive/lab-link.test.ts',
  'src/features/runs/compare/fix-summary.test.ts',
  'src/features/share/untrusted-input.test.ts',
  'src/content/knobs-and-rules.test.ts',
  'src/core/checkers/sequential/check.random.test.ts',
  'src/view-model/essay/book.{played,numbers}*.test.ts',
  'src/content/protocols/*/arithmetic.test.ts',
  'src/view-model/narration/counterfactual/find-difference.fuzz.test.ts',
  'src/view-model/narration/failure-combinations.test.ts',
]
const leftOut = isWhole ? [] : longest.map((files) => `--exclude=${files}`)

const unitReport = '.cache/unit.json'
const browserReport = '.cache/browser.json'

/** @param {string} report */
const readReport = (report) => JSON.parse(readFileSync(join(root, report), 'utf8'))

/** Vitest gives a file its start and end, in ms. @returns {Slow[]} */
const unitFiles = () =>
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

/** @returns {Slow[]} */
const browserFiles = () =>
  readReport(browserReport).suites.map((/** @type {Suite} */ suite) => ({
    file: `e2e/${suite.file}`,
    seconds: durationOf(suite) / 1000,
  }))

/**
 * Each of them alone would leave a core idle.
 * @param {Readonly<Record<string, () => Promise<string>>>} parts @returns {() => Promise<string>}
 */
const atOnce = (parts) => async () => {
  const problems = await Promise.all(
    Object.entries(parts).map(async ([name, go]) => {
      const problem = await go()
      return problem && `${name}: ${problem}`
    }),
  )
  return problems.filter(Boolean).join('; ')
}

/** @type {Stage[]} */
const stages = [
  { name: 'browser', go: installBrowser },
  { name: 'format', go: () => tool('oxfmt', '--check') },
  {
    name: 'lint with types, dead code and build',
    go: atOnce({
      lint: () => script('lint'),
      'dead code': () => tool('knip'),
      build: () => script('build'),
    }),
  },
  {
    name: 'unit and property tests',
    go: () =>
      script('unit', '--', ...leftOut, '--reporter=default', '--reporter=json', `--outputFile.json=${unitReport}`),
    files: unitFiles,
    count: () => {
      const { numPassedTests, numFailedTests } = readReport(unitReport)
      return { passed: numPassedTests, failed: numFailedTests }
    },
  },
  {
    name: 'size budget',
    go: () => run(process.execPath, ['scripts/check-bundle-size.mjs'], { limitMinutes: 1 }),
  },
  {
    name: 'browser tests',
    go: () => npm(['run', '--silent', 'e2e'], { limitMinutes: 30, env: isWhole ? {} : { E2E: 'quick' } }),
    files: browserFiles,
    count: () => {
      const { expected, flaky, unexpected } = readReport(browserReport).stats
      return { passed: expected + flaky, failed: unexpected }
    },
  },
]

/**
 * What the tests that have run say; nothing, if they did not get as far as a report.
 * @template T @param {(() => T) | undefined} read @param {T} none @returns {T}
 */
function orNone(read, none) {
  try {
    return read?.() ?? none
  } catch {
    return none
  }
}

mkdirSync(join(root, '.cache'), { recursive: true })
for (const report of [unitReport, browserReport]) rmSync(join(root, report), { force: true })

const total = { passed: 0, failed: 0 }
/** @type {string[]} */
const times = []
/** @type {Slow[]} */
const files = []
/** @param {number} seconds */
const shown = (seconds) => `${seconds.toFixed(1).padStart(7)} s`

for (const stage of stages) {
  console.log(`\n── ${stage.name}`)
  const startedAt = performance.now()
  const problem = await stage.go()
  const seconds = (performance.now() - startedAt) / 1000
  const { passed, failed } = orNone(stage.count, { passed: 0, failed: 0 })
  total.passed += passed
  // A stage that fails without a failing test counts as one.
  total.failed += problem ? Math.max(failed, 1) : failed
  times.push(`${shown(seconds)}  ${stage.name}`)
  files.push(...orNone(stage.files, []))
  if (problem) {
    console.log(`── ${stage.name} FAILED: ${problem}`)
    break
  }
}
const slowest = files.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10)
console.log(['\nStages:', ...times, ...(slowest.length > 0 ? ['Slowest test files:'] : [])].join('\n'))
for (const { file, seconds } of slowest) console.log(`${shown(seconds)}  ${file}`)
if (!isWhole) console.log('\nThe tests that take longest were left out: `npm test -- --whole` runs them, too.')
console.log(`\n${total.passed} passed, ${total.failed} failed`)
process.exitCode = total.failed > 0 ? 1 : 0
