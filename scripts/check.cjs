/**
 * `npm run check`. Starting the other tools takes longer than most checks, so `check` has its own bundle, which is cached
 * together with its bytecode. This file is CommonJS because Node's loader for ES modules is slower to start.
 */
const { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } = require('node:fs')
const path = require('node:path')
const { deserialize, serialize, setFlagsFromString } = require('node:v8')
const { Script } = require('node:vm')
const { crc32 } = require('node:zlib')

/** @typedef {{ source: string, inputs: string[], key: string, cachedData?: Buffer }} Bundle */

const root = path.join(__dirname, '..')
const cacheFile = path.join(root, '.cache', 'check.bin')

/** Returns a key that changes if an input or Node changes. Throws if an input is missing. @param {string[]} inputs */
const getCacheKey = (inputs) =>
  [
    process.version,
    ...inputs.map((input) => statSync(path.join(root, input))).map(({ size, mtimeMs }) => [size, mtimeMs]),
  ].join()

/** Returns the cached bundle if it is up to date. Running it needs no `node_modules`. @returns {Bundle | undefined} */
function readCachedBundle() {
  try {
    const { bytes, checksum } = deserialize(readFileSync(cacheFile))
    // V8 crashes on damaged bytecode.
    if (crc32(bytes) !== checksum) return undefined
    const bundle = deserialize(bytes)
    return bundle.key === getCacheKey(bundle.inputs) ? bundle : undefined
  } catch {
    // The cache is missing or damaged, or an input was deleted.
    return undefined
  }
}

/** Saves the bundle. The file is renamed into place, so that concurrent commands are safe. @param {Bundle} bundle */
function writeCachedBundle(bundle) {
  const bytes = serialize(bundle)
  const tempFile = `${cacheFile}.${process.pid}`
  try {
    mkdirSync(path.dirname(cacheFile), { recursive: true })
    writeFileSync(tempFile, serialize({ bytes, checksum: crc32(bytes) }))
    renameSync(tempFile, cacheFile)
  } catch {
    // The folder is read-only or full. The command also works without the cache.
    rmSync(tempFile, { force: true })
  }
}

/** @returns {Promise<Bundle>} */
async function buildBundle() {
  await import('./install.mjs')
  const { buildCheckCommand } = await import('./build-cli.mjs')
  const { source, inputs, isOutdated } = await buildCheckCommand()
  return { source, inputs, key: isOutdated ? '' : getCacheKey(inputs) }
}

/** Compiles the bundle, and caches its bytecode if V8 could not use the cached one. @param {Bundle} bundle */
function compile(bundle) {
  const source = `(require => {${bundle.source}\n})`
  if (bundle.cachedData) {
    const cached = new Script(source, { filename: 'check.js', cachedData: bundle.cachedData })
    if (!cached.cachedDataRejected) return cached
  }
  // By default, V8 compiles a function only when it is first called.
  setFlagsFromString('--no-lazy')
  const script = new Script(source, { filename: 'check.js' })
  setFlagsFromString('--lazy')
  writeCachedBundle({ ...bundle, cachedData: script.createCachedData() })
  return script
}

/** @param {Bundle} bundle */
function run(bundle) {
  // Node loads these modules on first use. Once a flag has changed, it cannot use their bytecode cache.
  void [process.stdout, process.stderr, performance, require('node:util').parseArgs]
  // Most checks end before optimized code pays for its compilation, so V8 should optimize later and inline less than
  // usual. The npm script limits it to one background thread, which leaves a core for the check itself. Later versions
  // of Node have other flags.
  if (process.versions.node.startsWith('20.'))
    setFlagsFromString(
      '--interrupt-budget=200000 --max-inlined-bytecode-size-cumulative=100 --no-regexp-tier-up --no-parallel-scavenge --semi-space-growth-factor=4',
    )
  const script = compile(bundle)
  // npm runs scripts in the project root. Go back, so that relative paths resolve as the user expects.
  process.chdir(process.env['INIT_CWD'] ?? process.cwd())
  script.runInThisContext()(require)
}

const cachedBundle = readCachedBundle()
if (process.argv.includes('--version'))
  void import('./version.mjs').then(({ version }) => console.log(`Faultline ${version}`))
else if (cachedBundle) run(cachedBundle)
else
  buildBundle().then(run, (error) => {
    console.error(error)
    // Status 1 would mean that a history has a violation.
    process.exitCode = 2
  })
