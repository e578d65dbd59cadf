import pLimit from 'p-limit'
import { cacheNames, clientsClaim, type WorkboxPlugin } from 'workbox-core'
import { PrecacheController, type PrecacheEntry } from 'workbox-precaching'
import { registerRoute } from 'workbox-routing'
import { CacheFirst, NetworkFirst } from 'workbox-strategies'

/**
 * The service worker. It caches files as they are used. Registered as `sw.js?offline`, it downloads the whole site first,
 * and so does each of its updates. An update waits until all tabs are closed or the user saves the site again,
 * so that an open page keeps its files.
 */

declare const self: ServiceWorkerGlobalScope

/** On a slow network, the cached page is served after this long. */
const NETWORK_TIMEOUT_SECONDS = 4
const PARALLEL_DOWNLOADS = 8

const { scope } = self.registration
const hasWholeSite = self.location.search === '?offline'
// oxlint-disable-next-line no-underscore-dangle -- the build replaces this name with the list of files
const files = (self.__WB_MANIFEST as PrecacheEntry[]).map((file) => ({ ...file, url: toFileUrl(file.url) }))
const knownUrls = new Set(files.map(({ url }) => url))

const isAsset = (url: string) => url.startsWith(`${scope}assets/`)
const isPage = (url: string) => /(\/|\.html)$/.test(url)
/** Returns true if the home page's document can show this page. Only the essays and the notes need their own. */
const isAppPage = (url: string) => url.endsWith('/') && !/(^|\/)(read|notes)\//.test(url.slice(scope.length))

/** Returns the canonical URL of a file: without a query or a link whose `#` was encoded, and with a page's final slash. */
function toFileUrl(url: string): string {
  const { origin, pathname } = new URL(url, scope)
  return origin + pathname.replace(/(index\.html)?(%23[^/]*)?$/, '').replace(/\/[\w-]+$/, '$&/')
}

/** Returns false for an error and for the login page of a captive portal. */
async function isSiteFile(url: string, response: Response): Promise<boolean> {
  if (!response.ok) return false
  if (isPage(toFileUrl(url))) return (await response.clone().text()).includes('Faultline</title>')
  return !response.headers.get('content-type')?.startsWith('text/html')
}

/** Returns true if a response comes from the site's host, and not from a captive portal or a failing proxy. */
async function isFromHost(url: string, response: Response): Promise<boolean> {
  // The target of a redirect is hidden, so follow it here. That throws if it leaves this origin.
  if (response.type === 'opaqueredirect') return isFromHost(url, await fetch(url, { mode: 'same-origin' }))
  if (await isSiteFile(url, response)) return true
  // If this script is gone too, another site has replaced Faultline.
  return response.ok && (await fetch(self.location.href, { cache: 'no-store' })).status === 404
}

/** Returns the precached file. For a page of the app, that is the home page's document without its first screen. */
async function readPrecache(url: string): Promise<Response | undefined> {
  if (precache.getCacheKeyForURL(url) || !isAppPage(url)) return precache.matchPrecache(url)
  const home = await precache.matchPrecache(scope)
  const html = (await home?.text())
    ?.replace('<html', '<html data-opens="other"')
    .replace('<base href="./"', () => `<base href="${scope}"`)
  return home && new Response(html, home)
}

/** Returns true if a file belongs to this version of the site. A page does if all its assets do. */
async function isCurrent(url: string, response: Response | undefined): Promise<boolean> {
  const html = isPage(url) ? await response?.clone().text() : undefined
  return [url, ...(html?.match(/\.\/assets\/[\w.-]+/g) ?? [])].every((file) => knownUrls.has(toFileUrl(file)))
}

async function deleteOtherVersions(event: ExtendableEvent): Promise<void> {
  await precache.activate(event)
  const cache = await caches.open(cacheNames.runtime)
  for (const { url } of await cache.keys())
    if (!(await isCurrent(url, await cache.match(url, matchOptions)))) await cache.delete(url, matchOptions)
}

/** Downloads the missing files. Workbox's own `install` requests one at a time, which takes minutes on a mobile network. */
async function fillPrecache(event: ExtendableEvent): Promise<void> {
  const urls = precache.getCachedURLs()
  const progress = new BroadcastChannel(`offline ${scope}`)
  const limit = pLimit(PARALLEL_DOWNLOADS)
  let done = 0
  const download = async (url: string) => {
    const request = new Request(url, { cache: isAsset(url) ? 'default' : 'reload' })
    await precache.strategy.handle({ request, event })
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target origin
    if (hasWholeSite) progress.postMessage(++done / urls.length)
  }
  await Promise.all(urls.map((url) => limit(download, url))).finally(limit.clearQueue)
}

const onlyCurrent: WorkboxPlugin = {
  cacheWillUpdate: async ({ request, response }) => ((await isCurrent(request.url, response)) ? response : null),
}

const onlySiteFiles: WorkboxPlugin = {
  cacheWillUpdate: async ({ request, response }) => ((await isSiteFile(request.url, response)) ? response : null),
}

const withPrecache: WorkboxPlugin = {
  cacheKeyWillBeUsed: async ({ request }) => toFileUrl(request.url),
  // A page that was used later may belong to a newer version, whose download is incomplete.
  cachedResponseWillBeUsed: async ({ request, cachedResponse }) =>
    (hasWholeSite && (await readPrecache(request.url))) || cachedResponse,
  handlerDidError: async ({ request }) => (await readPrecache(toFileUrl(request.url))) ?? fetch(request),
}

const onlyFromHost: WorkboxPlugin = {
  async fetchDidSucceed({ request, response }) {
    if (await isFromHost(request.url, response)) return response
    throw new TypeError(`${request.url} was intercepted`)
  },
}

const precache = new PrecacheController({ plugins: [onlySiteFiles, onlyCurrent] })
precache.addToCacheList(files.filter(({ url }) => url === scope || (hasWholeSite && !isAppPage(url))))

const matchOptions = { ignoreVary: true }
const plugins = [onlySiteFiles, withPrecache]
// The name of an asset contains a hash of its content.
registerRoute(({ url }) => isAsset(url.href), new CacheFirst({ matchOptions, plugins }))
registerRoute(
  ({ request }) => knownUrls.has(toFileUrl(request.url)) && request.cache !== 'no-store',
  new NetworkFirst({
    matchOptions,
    networkTimeoutSeconds: NETWORK_TIMEOUT_SECONDS,
    plugins: [...plugins, onlyFromHost],
  }),
)

clientsClaim()
self.addEventListener('install', (event) => event.waitUntil(fillPrecache(event)))
self.addEventListener('activate', (event) => event.waitUntil(deleteOtherVersions(event)))
self.addEventListener('message', ({ data }) => void (data === 'activate' && self.skipWaiting()))
