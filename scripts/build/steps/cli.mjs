/** Writes `dist/faultline.mjs`. */
import { join } from 'node:path'
import { buildSingleFileCli } from '../node-bundle.mjs'
import { root } from '../../process.mjs'

await buildSingleFileCli(join(root, 'dist/faultline.mjs'))
