/**
 * `npm run soak -- --minutes 60`: in turns, what takes too long for each commit, beside a page that plays all the while; every seed is
 * a new one. Exits with 1 if anything failed. `--only hall` takes the turns whose names have that word, once each.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { npm, root, run } from './process.mjs'
import { receive, visit } from './fuzz-inputs.mjs'
import { listFiles } from './source-digest.mjs'

const { values } = parseArgs({
  options: { minutes: { type: 'string', default: '60' }, only: { type: 'string' } },
})
const minutes = Number(values.minutes)
if (Number.isNaN(minutes)) throw new RangeError(`--minutes: found '${values.minutes}'; expected a number`)
const { only } = values
const endsAt = Date.now() + (only === undefined ? minutes * 60_000 : 0)
/** Of a page that plays on and on: a lecture is no longer. */
const playMinutes = Math.min(Math.max(minutes, 1), 60)

const LIMIT_MINUTES = 180

/** @param {string[]} args @param {Record<string, string>} env */
const script = (args, env) => npm(['run', '--silent', ...args], { limitMinutes: LIMIT_MINUTES, env })

const testFiles = ['src', 'scripts'].flatMap((folder) =>
  listFiles(join(root, folder)).map((file) => `${folder}/${file}`),
)

const report = '.cache/soak.json'
/** What the tests that failed say: with the link to the run, and the line that pins its seed. @type {string[]} */
const failures = []

/** @param {string[]} files @param {Record<string, string>} env */
async function unit(files, env) {
  // Vitest ignores a filter that matches nothing, so a renamed file would silently stop running.
  const stale = files.find((filter) => !testFiles.some((file) => file.includes(filter)))
  if (stale) return `no test file matches '${stale}'. Update scripts/soak.mjs.`
  rmSync(join(root, report), { force: true })
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`]
  const problem = await script(['unit', '--', ...files, ...reporters], env)
  if (!problem || !existsSync(join(root, report))) return problem
  for (const { assertionResults } of JSON.parse(readFileSync(join(root, report), 'utf8')).testResults) {
    for (const { fullName, failureMessages } of assertionResults) {
      for (const message of failureMessages ?? []) failures.push(`${fullName}\n${message.split('\n    at ')[0]}`)
    }
  }
  return problem
}

/** What could not be done here, such as a walk in a browser that is not installed: its title says how to get it. */
const notRun = new Set()

async function journeys() {
  const problem = await script(['e2e'], { E2E: 'all' })
  /** @typedef {{ suites?: Suite[], specs?: { title: string, tests: { status: string }[] }[] }} Suite */
  /** @param {Suite} suite */
  const look = ({ suites = [], specs = [] }) => {
    for (const { title, tests } of specs) if (tests.some(({ status }) => status === 'skipped')) notRun.add(title)
    suites.forEach(look)
  }
  look(JSON.parse(readFileSync(join(root, '.cache/browser.json'), 'utf8')))
  return problem
}

/** Without a page there is time for hundreds; in one, for what is drawn. @param {number} firstSeed */
async function strangers(firstSeed) {
  const share = Math.min(Math.max(minutes / 12, 0.5), 10)
  const found = [...(await receive({ minutes: share, firstSeed })), ...(await visit({ minutes: share, firstSeed }))]
  failures.push(...found)
  return found.length > 0 ? `${found.length} findings` : ''
}

const hall = { file: 'scripts/classroom-server.test.ts', env: { PHONES: '1000' } }

/** Mosquitto 2.0.11 listens on every interface, so it gets a network of its own, in which there is nobody else. */
async function hallOnMosquitto() {
  // Debian keeps both `mosquitto` and `ip` there.
  const env = { ...hall.env, BROKER: 'mosquitto', PATH: `${process.env['PATH']}:/usr/sbin` }
  const alone = ['--net', '--map-root-user', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh']
  /** @param {string} command @param {string[]} args */
  const tried = (command, args) => spawnSync(command, args, { env: { ...process.env, ...env } })
  const lacks = tried('mosquitto', ['-h']).error
    ? 'it is not installed (apt-get install mosquitto)'
    : tried('unshare', [...alone, 'true']).status !== 0 &&
      'no network namespace can be made here (unshare --net, and ip of iproute2)'
  if (lacks) {
    notRun.add(`1,000 phones on Mosquitto: ${lacks}`)
    return null
  }
  const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', hall.file]
  return run('unshare', [...alone, ...vitest], { limitMinutes: LIMIT_MINUTES, env })
}

/** `go` says what went wrong; null: it could not be done here. @type {{ name: string, go: (firstSeed: number) => Promise<string | null> }[]} */
const turns = [
  {
    name: 'storms over all protocols, 500 seeds each',
    go: (firstSeed) =>
      unit(
        ['faults.test.ts', 'inserting.test.ts', 'src/content/protocols.test.ts', 'src/content/false-positives.test.ts'],
        {
          SEEDS: '500',
          FIRST_SEED: `${firstSeed}`,
        },
      ),
  },
  {
    name: 'what scenarios say of many runs, over all of these, and 200 seeds of each that is mended',
    go: () => unit(['src/content/scenarios.test.ts', 'src/content/scenarios'], { SEEDS: '200' }),
  },
  {
    name: 'every run of every study, against the published numbers',
    go: () => unit(['src/runtime/validation'], { STUDIES: 'all' }),
  },
  {
    name: 'a way to break every rule, and a plainer way to every goal',
    go: (firstSeed) => unit(['src/content/fault-search.test.ts'], { SEARCH: 'all', FIRST_SEED: `${firstSeed}` }),
  },
  {
    name: 'what the page says after 4,000 acts of learners',
    go: (firstSeed) =>
      unit(
        [
          'src/view-model/narration/counterfactual/find-difference.fuzz.test.ts',
          'src/view-model/narration/caption.fuzz.test.ts',
          'src/view-model/narration/write-status.fuzz.test.ts',
        ],
        {
          SEEDS: '2000',
          FIRST_SEED: `${firstSeed}`,
        },
      ),
  },
  {
    name: 'every program of the ladder in 100 runs: solutions hold, and wrong ones are caught',
    go: (firstSeed) =>
      unit(['src/content/challenges', 'substitute-program.test.ts'], {
        LADDER: 'all',
        FIRST_SEED: `${firstSeed}`,
      }),
  },
  {
    name: 'a million damaged links',
    go: () => unit(['src/runtime/share-link/invalid-links.test.ts'], { RUNS: '500000' }),
  },
  {
    name: '20,000 hostile requests to the server',
    go: () => unit(['scripts/server.test.ts'], { FUZZ_RUNS: '10000' }),
  },
  { name: 'a hall of 1,000 phones on the embedded broker', go: () => unit([hall.file], hall.env) },
  { name: 'a hall of 1,000 phones on Mosquitto with its rules', go: hallOnMosquitto },
  { name: 'what strangers may send, through every door', go: strangers },
  {
    name: 'all journeys, looks and engines',
    go: journeys,
  },
]

const playForLong = () =>
  script(
    ['e2e', '--', '--no-deps', '--retries', '0', '--reporter', 'line', '--output', '.cache/play', 'memory.spec.ts'],
    { E2E: 'all', PLAY_MINUTES: `${playMinutes}` },
  )

/** @type {string[]} */
const summary = []
let failed = 0
/** @param {string} name @param {string} problem */
const told = (name, problem) => {
  if (problem) failed++
  summary.push(`${problem ? '✗' : '✓'} ${name}${problem && `: ${problem}`}`)
}

const chosen = turns.filter(({ name }) => name.includes(only ?? ''))
if (chosen.length === 0) throw new RangeError(`--only: no turn has '${only}' in its name`)
const unbuilt = await script(['build'], {})
if (unbuilt) throw new Error(`build: ${unbuilt}`)
const played = only === undefined ? playForLong() : undefined
for (let turn = 0; turn < chosen.length || Date.now() < endsAt; turn++) {
  const { name, go } = /** @type {typeof turns[number]} */ (chosen[turn % chosen.length])
  // Never twice the same; said, so that a failure can be had again.
  const firstSeed = Math.floor(Date.now() / 1000)
  console.log(`\n── ${name}, from seed ${firstSeed}`)
  const problem = await go(firstSeed)
  if (problem !== null) told(`${name}, from seed ${firstSeed}`, problem)
}
if (played) told(`${playMinutes} minutes of play with flat memory`, await played)
const missing = [...notRun].map((title) => `– not run: ${title}`)
console.log(`\n${[...failures, ...summary, ...missing].join('\n')}\n${failed} of ${summary.length} turns failed`)
process.exitCode = failed > 0 ? 1 : 0
