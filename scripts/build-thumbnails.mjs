/** Draws the small pictures of the library without a browser, and puts them beside the built page. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { installBlankDom } from './dom-shim.mjs'
import { root } from './process.mjs'
import { buildForNode } from './build-cli.mjs'

const program = join(root, '.cache/pictures')

await buildForNode([join(root, 'src/features/library/thumbnails/render-thumbnails.ts')], program)
installBlankDom()
const { thumbnails } = await import(pathToFileURL(join(program, 'draw.js')).href)
writeFileSync(join(root, 'dist/pictures.json'), JSON.stringify(await thumbnails()))
rmSync(program, { recursive: true, force: true })
