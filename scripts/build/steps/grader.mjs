/** Writes `dist/faultline-grader.mjs`: the `judge` command as one file that runs with Node.js alone. */
import { copyFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { buildForNode } from '../node-bundle.mjs'
import { root } from '../../process.mjs'
import { version } from '../../version.mjs'

const name = 'faultline-grader.mjs'
const folder = join(root, '.cache', `grader.${process.pid}`)

/** Does the work of `faultline.mjs`, and makes links point to the site that the file was built for. */
const banner = `if (process.argv.includes('--version')) { console.log('Faultline ${version}'); process.exit() }
process.env.FAULTLINE_GRADER_COMMAND = 'node ${name}';
process.env.FAULTLINE_URL ||= ${JSON.stringify(process.env['FAULTLINE_URL']?.trim() ?? '')};`

await buildForNode([join(root, 'src/cli/judge/standalone.ts')], folder, [], {
  codeSplitting: false,
  banner,
  minify: true,
})
copyFileSync(join(folder, 'standalone.js'), join(root, 'dist', name))
rmSync(folder, { recursive: true })
