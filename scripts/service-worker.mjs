/// <reference lib="webworker" />
/**
 * The page without a network. Our own few lines: Workbox, which the usual plugin brings, is a tree of packages larger than the page.
 */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from './source-digest.mjs'

/**
 * What runs in the browser. It is written out as text, so it knows nothing but what it is given.
 *
 * A version keeps its files under its own name, and those of the version before it: a page that is open loads the rest of itself from
 * there. It takes over only from a page of its own version that is the only one: never in the middle of a run.
 * @param {string} version
 * @param {readonly string[]} files relative to the folder of the page, which itself is `./`
 * @param {string} mark what every version of the page has near its beginning, and no other page
 * @param {string} bookMark the same of the book's pages
 */
function serviceWorker(version, files, mark, bookMark) {
  /** On a bad network the page that is there is better than one that may come. */
  const PATIENCE_MS = 4000
  const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self))
  const { scope } = worker.registration
  // Another build may live on the same origin.
  const ours = `faultline ${scope} `
  const name = ours + version
  const known = new Set(files.map((file) => new URL(file, scope).href))
  const assets = new URL('assets/', scope).href
  const pages = [scope, new URL('index.html', scope).href]

  worker.addEventListener('install', (event) => event.waitUntil(fill()))
  // A page that was there before this worker gets the rest of itself from here too: its host may have a newer build by then.
  worker.addEventListener('activate', (event) => event.waitUntil(Promise.all([tidy(), worker.clients.claim()])))
  worker.addEventListener('fetch', (event) => {
    const { request } = event
    const address = new URL(request.url)
    const file = address.origin + address.pathname
    if (request.method !== 'GET') return
    if (request.mode === 'navigate') {
      if (pages.includes(file)) event.respondWith(page(request, scope, mark))
      else if (known.has(file) && file.endsWith('.html')) event.respondWith(page(request, file, bookMark))
    } else if (known.has(file) || file.startsWith(assets)) {
      event.respondWith(stored(request))
    }
  })
  // A page asks, once this is ready, and says by which script it was begun.
  worker.addEventListener('message', (event) => event.waitUntil(answer(event)))

  async function fill() {
    const cache = await caches.open(name)
    await Promise.all(
      files.map(async (file) => {
        const address = new URL(file, scope).href
        const isForEver = address.startsWith(assets)
        const had = isForEver ? await caches.match(address, { ignoreVary: true }) : undefined
        const response = had ?? (await fetch(address, { cache: isForEver ? 'default' : 'reload' }))
        if (!(await isOfThisVersion(file, response.clone()))) throw new TypeError(`${address} is another page`)
        // A copy: what came by way of another address would open no page.
        return cache.put(address, new Response(response.body, response))
      }),
    )
  }

  /**
   * No error, no login in its place, no page of a build that came meanwhile.
   * @param {string} file
   * @param {Response} response
   */
  async function isOfThisVersion(file, response) {
    if (!response.ok) return false
    if (file !== './' && !file.endsWith('.html')) return !response.headers.get('content-type')?.startsWith('text/html')
    const named = (await response.text()).match(/\.\/assets\/[\w.-]+/g)
    return named !== null && named.every((asset) => known.has(new URL(asset, scope).href))
  }

  async function tidy() {
    const others = (await caches.keys()).filter((each) => each.startsWith(ours) && each !== name)
    await Promise.all(others.slice(0, -1).map((each) => caches.delete(each)))
  }

  /** @param {Request} request @param {string} kept the address under which it is kept @param {string} sign its mark */
  async function page(request, kept, sign) {
    const coming = fetch(request)
    const isThere = coming.then((response) => isPage(response, sign)).catch(() => false)
    const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))
    if (await Promise.race([isThere, late])) return coming
    const cache = await caches.open(name)
    return (await cache.match(kept, { ignoreVary: true })) ?? coming
  }

  /**
   * Of whatever version. A host that is down answers too, and a Wi-Fi that wants a login.
   * @param {Response} response
   * @param {string} sign
   * @returns {Promise<boolean>}
   */
  async function isPage(response, sign) {
    // The browser alone sees where a redirect leads; so it is asked once more, and must stay with this host.
    if (response.type === 'opaqueredirect') return isPage(await fetch(response.url, { mode: 'same-origin' }), sign)
    if (!response.ok) return false
    const reader = response.clone().body?.pipeThrough(new TextDecoderStream()).getReader()
    let text = ''
    for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
      text += part.value
      if (text.includes(sign)) {
        void reader?.cancel()
        return true
      }
    }
    // Where another page was put in its place, this script is gone as well.
    return (await fetch(worker.location.href, { cache: 'no-store' })).status === 404
  }

  /** @param {Request} request */
  async function stored(request) {
    return (await caches.match(request, { ignoreSearch: true, ignoreVary: true })) ?? fetch(request)
  }

  /** @param {ExtendableMessageEvent} event */
  async function answer({ data, source }) {
    if (!known.has(data)) {
      source?.postMessage('newer', [])
      return
    }
    const windows = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true })
    if (windows.filter(({ url }) => url.startsWith(scope)).length === 1) await worker.skipWaiting()
  }
}

/** Versions that were loaded long ago look for it: it never changes. */
const mark = '<title>Faultline</title>'
const bookMark = ' · Faultline</title>'

/** What the page can do without when there is no network. */
const isSpared = (/** @type {string} */ file) =>
  !/^(assets\/|book\/.*\.html$|index\.html$|icon\.svg$|manifest\.)/.test(file)

/** Writes `sw.js` for what is in a folder. @param {string} folder */
export function writeServiceWorker(folder) {
  const files = listFiles(folder).filter((file) => !isSpared(file))
  const hash = createHash('sha256')
  for (const file of files)
    hash
      .update(file)
      .update('\0')
      .update(readFileSync(join(folder, file)))
  const version = hash.digest('hex').slice(0, 12)
  const addresses = files.map((file) => (file === 'index.html' ? './' : file))
  if (!readFileSync(join(folder, 'index.html'), 'utf8').includes(mark))
    throw new Error(`${folder}/index.html has no ${mark}: pages that were kept would take it for another one`)
  const given = [version, addresses, mark, bookMark].map((each) => JSON.stringify(each)).join(', ')
  const text = `(${serviceWorker.toString()})(${given})\n`
  writeFileSync(join(folder, 'sw.js'), text)
}
