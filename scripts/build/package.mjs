/** Builds the npm package into `pkg`: the library, its types and the command-line tool. `npm pack` runs this first. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { renderLicenses } from './licenses.mjs'
import { buildForNode, buildSingleFileCli } from './node-bundle.mjs'
import { root } from '../process.mjs'

const folder = join(root, 'pkg')

/** The package's dependencies stay imports, so that the library's machines are those of the user's own XState. */
async function buildLibrary() {
  const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))

  /** @type {import('vite').Plugin} */
  const keepDependencies = {
    name: 'keep-dependencies',
    config: () => ({ ssr: { external: Object.keys(dependencies) } }),
  }
  await buildForNode([join(root, 'src/engine/library/faultline.ts')], folder, [keepDependencies], {
    codeSplitting: false,
  })
}

function buildTypes() {
  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  execFileSync(process.execPath, [tsc, '-p', join(root, 'scripts/config/tsconfig.package.json')], { stdio: 'inherit' })

  // The declarations keep the subpath imports of the source, such as `#engine/simulator/protocol.ts`.
  const manifest = { type: 'module', imports: { '#*.ts': './*.d.ts' } }
  writeFileSync(join(folder, 'types/package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
}

await buildLibrary()
buildTypes()
const licenses = await renderLicenses()
writeFileSync(join(folder, 'licenses.txt'), licenses)
await buildSingleFileCli(join(folder, 'cli.mjs'), licenses)
