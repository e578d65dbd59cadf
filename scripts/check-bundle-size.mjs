/** The size budgets: JavaScript for the first paint and the first scenario; for a chapter's first figure; for the workshop. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { findProtocolFolder } from './config/protocol-ids.js'
import { root } from './process.mjs'

const limitKiB = 250
/** 450 kB. */
const workshopLimitKiB = 439

const scenarios = join(root, 'src/content/scenarios')
const firstScenario = readdirSync(scenarios).find((name) => /^e3-[^.]+\.ts$/.test(name))
if (!firstScenario) throw new Error(`The page opens on E3, but ${scenarios} has no e3-….ts`)

/** What the page needs before anything moves: its entry, the scenario that it opens on, and that one's protocol. */
const needed = [
  'index.html',
  `src/content/scenarios/${firstScenario}`,
  'src/content/protocols/primary-backup/protocol.ts',
]

/** @typedef {Record<string, { file: string, name?: string, imports?: string[] }>} Manifest */

/** @param {string} name @returns {Manifest} */
const manifestOf = (name) => JSON.parse(readFileSync(join(root, 'dist/.vite', name), 'utf8'))
const [lab, book] = [manifestOf('manifest.json'), manifestOf('book.json')]

/** The chunks of these modules, and all that those import statically. @param {Manifest} manifest @param {readonly string[]} keys */
function chunksOf(manifest, keys) {
  // What is no chunk of its own is inside one of the others.
  const chunks = new Set(keys.filter((key) => key in manifest))
  for (const key of chunks) for (const next of manifest[key]?.imports ?? []) chunks.add(next)
  return [...chunks]
}

/** @param {Manifest} manifest @param {readonly string[]} keys */
const sizesOf = (manifest, keys) =>
  keys
    .map((key) => manifest[key]?.file ?? key)
    .map((file) => ({
      file,
      kiB: gzipSync(readFileSync(join(root, 'dist', file)), { level: 9 }).length / 1024,
    }))

/** @param {readonly { kiB: number }[]} sizes */
const totalOf = (sizes) => sizes.reduce((sum, { kiB }) => sum + kiB, 0)
/** @param {number} kiB @param {string} what */
const tell = (kiB, what) => console.log(`${kiB.toFixed(1).padStart(7)} KiB  ${what}`)

/** @param {number} kiB @param {string} what @param {number} mostKiB */
function hold(kiB, what, mostKiB) {
  tell(kiB, `${what}, gzip; budget ${Math.round(mostKiB)}`)
  if (kiB > mostKiB) process.exitCode = 1
}

/** The book's script, and the protocol of the first scenario that a chapter's page holds. @param {string} page */
function neededBy(page) {
  const protocol = /"origins":.*?"protocol":"([\w-]+)"/.exec(readFileSync(join(root, 'dist/book', page), 'utf8'))?.[1]
  if (protocol === undefined) throw new Error(`dist/book/${page} names no protocol`)
  return [
    'src/features/book/static/main.ts',
    ...['protocol', 'overlay'].map(
      (part) => `src/content/protocols/${basename(findProtocolFolder(protocol))}/${part}.ts`,
    ),
  ]
}

const first = chunksOf(lab, needed)
const editor = Object.keys(lab).find((key) => lab[key]?.name === 'codemirror')
if (!editor) throw new Error('The build has no chunk named codemirror: see scripts/config/chunks.js')
const workshop = [editor, 'src/core/sandbox/load-program.ts', 'node_modules/quickjs-wasi/quickjs.wasm']
const early = workshop.find((key) => first.includes(key))
if (early) throw new Error(`The first paint loads ${early}, which only the workshop needs`)

const sizes = sizesOf(lab, first)
const pages = readdirSync(join(root, 'dist/book')).filter((name) => /^\d.*\.html$/.test(name))
const bookKiB = Math.max(...pages.map((page) => totalOf(sizesOf(book, chunksOf(book, neededBy(page))))))

for (const { file, kiB } of sizes) tell(kiB, file)
hold(totalOf(sizes), 'JavaScript for first paint and first scenario', limitKiB)
hold(bookKiB, 'JavaScript for the first figure of the chapter that needs most', totalOf(sizes))
hold(totalOf(sizesOf(lab, workshop)), 'the editor and the interpreter of the workshop', workshopLimitKiB)
