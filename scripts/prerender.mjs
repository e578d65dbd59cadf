/// <reference lib="dom" />
/**
 * The first ten seconds stand complete in the page that is served: drawn when the page is built, by the page itself, once for a phone and
 * once for a laptop. It is a picture that is seen until the page is ready, and remembers what is drawn, clicked and typed meanwhile.
 */
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { inTurn, unasked } from './config/chunks.js'
import { hashOf } from './config/csp.js'
import { root } from './process.mjs'

/** In px. The stage grows and shrinks with the window; its shape is nearly the same. */
const screens = [
  { name: 'narrow', window: [390, 844], stage: [390, 520] },
  { name: 'wide', window: [1440, 900], stage: [1440, 601] },
]

/** What the early page does, as text: it knows nothing but the document. */
function early() {
  const page = document.documentElement
  const query = new URLSearchParams(location.search)
  const theme = query.get('theme')
  if (theme) page.dataset['theme'] = theme
  let isKnown = theme === 'projector'
  try {
    isKnown ||= sessionStorage.length > 0 || localStorage.getItem('faultline.visited') !== null
  } catch {
    // Then nothing was kept either.
  }
  const isOther = ['embed', 'speaker', 'lang', 'essay', 'room'].some((name) => query.has(name))
  if (isOther) page.dataset['opens'] = 'other'
  // Some programs write the # of a link as %23.
  else if (isKnown || /(?:#|%23)./.test(location.href) || query.has('scenario')) page.dataset['opens'] = 'elsewhere'

  /** @type {Event[]} */
  const events = []
  const stop = new AbortController()
  const listen = (/** @type {string} */ type, /** @type {(event: any) => boolean} */ isForThePage) =>
    addEventListener(
      type,
      (event) => {
        // What stands over the picture hears for itself.
        const isHeard = event.target instanceof Element && event.target.closest('#root')
        if (isHeard || !isForThePage(event)) return
        event.preventDefault()
        events.push(event)
      },
      { capture: true, signal: stop.signal },
    )
  // A line that is drawn on the picture is drawn on the stage; where the picture is only a frame, nobody knew what they hit.
  const isPictured = () => page.dataset['opens'] === undefined
  listen('pointerdown', isPictured)
  listen('pointermove', ({ buttons }) => isPictured() && buttons > 0)
  listen('pointerup', isPictured)
  listen('pointercancel', isPictured)
  listen('click', isPictured)
  listen('keydown', ({ key, ctrlKey, metaKey, altKey }) => !(ctrlKey || metaKey || altKey || /^(Tab|F\d+)$/.test(key)))
  Object.assign(window, { early: { events, stop: () => stop.abort() } })

  let hasBegun = false
  const begin = () => {
    if (hasBegun) return
    hasBegun = true
    const rest = document.getElementById('rest')
    if (!(rest instanceof HTMLTemplateElement)) return
    // In their order.
    for (const script of rest.content.querySelectorAll('script')) script.async = false
    document.head.append(rest.content)
  }
  addEventListener('DOMContentLoaded', () => {
    // The second frame begins when the first was drawn.
    requestAnimationFrame(() => requestAnimationFrame(begin))
    // Where nobody looks there are none.
    setTimeout(begin, document.hidden ? 0 : 1000)
  })
}

/** @param {(typeof screens)[number]} screen @returns {Promise<string>} */
async function drawn({ name, window, stage }) {
  const sizes = [...window, ...stage].map(String)
  const { stdout } = await promisify(execFile)(process.execPath, [
    join(root, 'scripts/prerender-viewport.mjs'),
    ...sizes,
  ])
  const markup = stdout
    .replaceAll(/ (id|aria-controls|aria-labelledby)="/g, ` $1="${name}-`)
    .replaceAll('url(#', `url(#${name}-`)
    .replace('<svg class="stage"', `$& viewBox="0 0 ${stage.join(' ')}"`)
  return `<div class="opening-${name}">${markup}</div>`
}

/**
 * Puts it into the built page with its styles, and allows what is written there. All else that the page loads stands in a template until
 * the picture is painted: nothing that comes over the network or runs is in its way.
 * @param {string} folder
 */
export async function writeOpening(folder) {
  const file = join(folder, 'index.html')
  const built = readFileSync(file, 'utf8')
  /** @type {string[]} */
  const rules = []
  const markup = (await Promise.all(screens.map(drawn)))
    .join('')
    // The policy forbids styles on elements: each gets a rule.
    .replaceAll(/ style="([^"]*)"/g, (_, style) => ` data-rule="${rules.push(style) - 1}"`)
  const script = `(${early.toString()})()`
  /** @type {{ name: string, file: string, css?: string[] }[]} */
  const chunks = Object.values(JSON.parse(readFileSync(join(folder, '.vite/manifest.json'), 'utf8')))
  const sheets = ['first', ...Object.keys(unasked)].flatMap(
    (part) => chunks.find(({ name }) => name === part)?.css ?? [],
  )
  const styles = [
    ...sheets.map((sheet) => readFileSync(join(folder, sheet), 'utf8').replaceAll('url(./', 'url(./assets/')),
    ...rules.map((style, rule) => `[data-rule="${rule}"]{${style}}`),
  ].join('')
  // Whoever looks for them finds that they are there.
  const links = sheets.map((sheet) => `<link rel="stylesheet" disabled href="./${sheet}">`).join('')
  const later = /\s*<(?:link rel="modulepreload"[^>]*>|script type="module"[^>]*><\/script>)/g
  const turns = inTurn.map((part) => {
    const chunk = chunks.find(({ name }) => name === part)
    return `<script type="module" crossorigin src="./${chunk?.file}"></script>`
  })
  const rest = [...turns, ...(built.match(later) ?? [])].join('')
  /** @type {[place: string, added: string][]} */
  const additions = [
    ['script-src &#39;self&#39;', ` ${hashOf(script)}`],
    ['style-src &#39;self&#39;', ` ${hashOf(styles)}`],
    ['<title>Faultline</title>', `${links}<style>${styles}</style>`],
    [
      '<body>',
      `<script>${script}</script><div id="opening" class="opening">${markup}</div><template id="rest">${rest}</template>`,
    ],
  ]
  const page = additions.reduce(
    (html, [place, added]) => {
      if (!html.includes(place)) throw new Error(`dist/index.html has no ${place}`)
      return html.replace(place, () => place + added)
    },
    built.replaceAll(later, '').replace(/\s*<link rel="stylesheet"[^>]*>/, ''),
  )
  writeFileSync(file, page)
}
