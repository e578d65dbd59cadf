/** Writes `dist/faultline.html`: the whole site as one file that needs no server. Run it after the book and the thumbnails. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build, normalizePath } from 'vite'
import { interpreterInline } from './config/inline-quickjs.js'
import { hashOf, policy, reactAriaStyle, webAssembly } from './config/csp.js'
import { root } from './process.mjs'

const workerPattern = /new Worker\(new URL\('(\.[^']+)', import\.meta\.url\), \{ type: 'module' \}\)/

/**
 * A file that is opened from a disk may load no other, not even as a worker: each is put into the page as text.
 * @type {import('vite').Plugin}
 */
const inlineWorkers = {
  name: 'inline-workers',
  enforce: 'pre',
  transform(code, id) {
    if (!/\/src\/[^?]+$/.test(normalizePath(id)) || !code.includes('new Worker(')) return undefined
    const file = workerPattern.exec(code)?.[1]
    if (file === undefined) throw new Error(`${id} makes its worker in a way that cannot be put into one file`)
    return {
      code: `import InlineWorker from '${file}?worker&inline'\n${code.replace(workerPattern, 'new InlineWorker()')}`,
      map: null,
    }
  },
}

/** @returns {Promise<string>} HTML */
async function buildSingleFile() {
  const outcome = await build({
    root,
    mode: 'single-file',
    logLevel: 'warn',
    plugins: [inlineWorkers, interpreterInline()],
    worker: {
      format: 'iife',
      plugins: () => [interpreterInline()],
      rolldownOptions: { output: { codeSplitting: false } },
    },
    build: {
      write: false,
      manifest: false,
      copyPublicDir: false,
      cssCodeSplit: false,
      assetsInlineLimit: Infinity,
      rolldownOptions: { output: { codeSplitting: false } },
    },
  })
  if (!('output' in outcome)) throw new Error('One build has one output')
  /** @param {string} ending */
  const only = (ending) => {
    const [file, ...more] = outcome.output.filter(({ fileName }) => fileName.endsWith(ending))
    if (!file || more.length > 0) throw new Error(`The page in one file needs one *${ending}`)
    return file.type === 'chunk' ? file.code : String(file.source)
  }
  return inOne(only('.html'), only('.js'), only('.css'))
}

/** What would end a script is written another way, which means the same within its strings. @param {string} code */
const contained = (code) => code.replaceAll(/<(?=\/script|!--)/gi, String.raw`\u003c`)

/** What `src/ui/browser/inlined-asset.ts` reads. @param {string} id @param {string} file in `dist` */
const packed = (id, file) =>
  `<script type="text/plain" id="${id}">${gzipSync(readFileSync(join(root, 'dist', file))).toString('base64')}</script>`

/** @param {string} html @param {string} code @param {string} css */
function inOne(html, code, css) {
  const script = contained(code)
  const icon = readFileSync(join(root, 'public/icon.svg')).toString('base64')
  const own = {
    'script-src': `${hashOf(script)} ${webAssembly}`,
    'style-src': `${hashOf(css)} ${reactAriaStyle}`,
    'img-src': 'data: blob:',
    'font-src': 'data:',
    // A picture takes its fonts along, and the interpreter of programs is read from its address.
    'connect-src': 'data:',
    'worker-src': 'blob:',
    'manifest-src': "'none'",
  }
  /** @type {[pattern: RegExp, by: string][]} */
  const changes = [
    [
      /<meta http-equiv="Content-Security-Policy"[^>]*>/,
      `<meta http-equiv="Content-Security-Policy" content="${policy(own)}">`,
    ],
    [/<link rel="icon"[^>]*>/, `<link rel="icon" href="data:image/svg+xml;base64,${icon}">`],
    [/<link rel="manifest"[^>]*>/, ''],
    // It reaches no network, so it has no broker either.
    [/<meta name="faultline-broker"[^>]*>|$/, ''],
    [/<link rel="stylesheet"[^>]*>/, `<style>${css}</style>`],
    [
      /<script type="module"[^>]*><\/script>/,
      `${packed('pictures', 'pictures.json')}${packed('book', 'book/chapters.json')}<script type="module">${script}</script>`,
    ],
  ]
  return changes.reduce((page, [pattern, by]) => {
    if (!pattern.test(page)) throw new Error(`The page has no ${pattern}`)
    return page.replace(pattern, () => by)
  }, html)
}

writeFileSync(join(root, 'dist/faultline.html'), await buildSingleFile())
