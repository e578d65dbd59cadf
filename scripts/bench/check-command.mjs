/**
 * Compares `check` on a hundred Jepsen logs with the baseline. It runs each version's npm script in turn, from a cold
 * start and without npm itself. It needs Bash, whose `times` includes the CPU time of all threads.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { root } from '../process.mjs'
import { BASELINE_COMMIT, prepareBaseline } from './baseline.mjs'
import { generateJepsenLog, readEtcdLogs } from './jepsen-logs.mjs'

const LOG_COUNT = 100
const TARGET_SPEEDUP = 2.5
const rounds = Number(process.env['BENCH_ROUNDS'] ?? 7)

/** @param {string} checkout @param {string[]} files */
function timeCheck(checkout, files) {
  const { check } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')).scripts
  const startMs = performance.now()
  const { stdout, stderr, error } = spawnSync('bash', ['-c', `${check} "$@"; times`, 'bash', ...files], {
    cwd: checkout,
    // With extra certificates, as behind some proxies, Node takes three times as long to start.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
    encoding: 'utf8',
  })
  const wallMs = performance.now() - startMs
  if (error) throw error
  const lines = stdout.trimEnd().split('\n')
  const verdicts = lines.flatMap((line) => /^[✓✗?] \S+/.exec(line) ?? [])
  if (verdicts.length !== files.length) throw new Error(`check in ${checkout} did not check every log: ${stderr}`)
  // The last line has the user and system time of the shell's children, such as `0m1.250s 0m0.040s`.
  const times = [...(lines.at(-1) ?? '').replaceAll(',', '.').matchAll(/(\d+)m([\d.]+)s/g)]
  const cpuMs = times.reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * 60_000 + Number(seconds) * 1000, 0)
  return { cpuMs, wallMs, verdicts: verdicts.join() }
}

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN

/** @param {import('../../src/cli/bench/print-results.ts').BenchResult} result */
const report = (result) => console.log(JSON.stringify(result))

/** @param {string} name @param {string[]} logs */
function compare(name, logs) {
  const files = logs.map((log, index) => {
    const file = join(folder, `${index}.log`)
    writeFileSync(file, log)
    return file
  })
  const timeBoth = () => ({ before: timeCheck(baseline, files), after: timeCheck(root, files) })
  // This first round also builds the command.
  const first = timeBoth()
  if (first.before.verdicts !== first.after.verdicts) throw new Error(`The verdicts on the ${name} logs differ.`)
  const pairs = Array.from({ length: rounds }, timeBoth)
  for (const [key, clock] of /** @type {const} */ ([
    ['cpuMs', 'CPU'],
    ['wallMs', 'wall'],
  ])) {
    const label = `${name} logs, ${clock} time`
    report({
      label: `${label} at ${BASELINE_COMMIT}`,
      value: median(pairs.map(({ before }) => before[key])),
      unit: 'ms',
    })
    report({ label: `${label} now`, value: median(pairs.map(({ after }) => after[key])), unit: 'ms' })
    const value = median(pairs.map(({ before, after }) => before[key] / after[key]))
    report({ label: `${label}: speedup`, value, unit: '×', atLeast: TARGET_SPEEDUP })
  }
}

const baseline = prepareBaseline()
const folder = mkdtempSync(join(tmpdir(), 'faultline-logs-'))
process.once('exit', () => rmSync(folder, { recursive: true }))

compare(
  'generated',
  Array.from({ length: LOG_COUNT }, (_, index) => generateJepsenLog(index + 1)),
)

const testData = process.env['FAULTLINE_TEST_DATA']
if (testData) {
  // The data has only 52 logs, so most are used twice. `check` shares no results between files.
  const logs = readEtcdLogs(resolve(testData, 'linearizability/etcd.jsonl'))
  compare('etcd', [...logs, ...logs].slice(0, LOG_COUNT))
} else console.error('  The etcd logs are left out, because FAULTLINE_TEST_DATA is not set.')
