/** Empties `dist` and builds the app into it, with its prerendered first screen. */
import { join } from 'node:path'
import { build } from 'vite'
import { prerenderFirstScreen } from './prerender.mjs'
import { root } from './process.mjs'

await build({ root, logLevel: 'warn' })
await prerenderFirstScreen(join(root, 'dist'))
