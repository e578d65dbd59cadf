/** Bundles the command-line tools and other code that runs in Node. */
import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { inlineQuickJsPlugin } from './config/inline-quickjs.js'
import { protocolIdsPlugin } from './config/protocol-ids.js'
import { root } from './process.mjs'
import { hashSources } from './source-digest.mjs'

const cache = join(root, '.cache')
const prefix = 'cli-'

/** @param {string[]} input files @param {string} outDir is emptied first @param {import('vite').Plugin[]} plugins */
export async function buildForNode(input, outDir, plugins = []) {
  // Imported lazily, because the build is usually cached and Vite is slow to load.
  const { build } = await import('vite')
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [inlineQuickJsPlugin(), protocolIdsPlugin(), ...plugins],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      target: 'node20',
      outDir,
      emptyOutDir: true,
      copyPublicDir: false,
      rolldownOptions: { input },
    },
  })
}

/**
 * Builds the command-line tools if the sources have changed. The output folder is named after the source digest and
 * renamed into place atomically, so that concurrent commands are safe.
 * @returns {Promise<string>} the folder with one `.js` file for each program
 */
export async function buildCli() {
  const folder = join(cache, prefix + hashSources())
  if (existsSync(folder)) return folder

  const programs = readdirSync(join(root, 'src/cli')).filter((name) =>
    /^(sim|check|study|judge|link|bench)\.ts$/.test(name),
  )
  const tempFolder = `${folder}.${process.pid}`
  await buildForNode(
    programs.map((name) => join(root, 'src/cli', name)),
    tempFolder,
  )
  for (const name of readdirSync(cache)) {
    const isOld = name.startsWith(prefix) && !name.includes('.') && join(cache, name) !== folder
    if (isOld) rmSync(join(cache, name), { recursive: true, force: true })
  }
  try {
    renameSync(tempFolder, folder)
  } catch {
    // A concurrent command has already produced the same build.
    rmSync(tempFolder, { recursive: true, force: true })
  }
  return folder
}
