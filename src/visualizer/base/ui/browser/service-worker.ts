/** The page's side of `src/app/service-worker/sw.ts`. */

const SCRIPT = './sw.js'
const OFFLINE_QUERY = '?offline'

const getScope = () => new URL('./', document.baseURI).href

/** Returns false in development, in the single-file build, and on a host without HTTPS. */
export const supportsServiceWorker = (): boolean =>
  import.meta.env.PROD && import.meta.env.MODE !== 'single-file' && 'serviceWorker' in navigator

/** Starts caching the files that the user opens. Returns undefined if service workers are blocked or the network is down. */
export async function registerServiceWorker(): Promise<ServiceWorkerRegistration | undefined> {
  if (!supportsServiceWorker()) return undefined
  try {
    const workers = navigator.serviceWorker
    const existing = await workers.getRegistration()
    // Registering again would undo a download of the whole site. A parent path may have another site's worker.
    const registration = existing?.scope === getScope() ? existing : await workers.register(SCRIPT)
    if (!workers.controller) void workers.ready.then(cacheEarlierFiles)
    return registration
  } catch {
    return undefined
  }
}

/** Copies the files that this page requested without the service worker from the HTTP cache into the worker's cache. */
function cacheEarlierFiles({ active }: ServiceWorkerRegistration): void {
  const cache = (entries: PerformanceEntryList) => {
    const urlsToCache = entries.map(({ name }) => [name, { cache: 'force-cache' }])
    active?.postMessage({ type: 'CACHE_URLS', payload: { urlsToCache } }, [])
  }
  cache(performance.getEntriesByType('navigation'))
  // Some of these requests may still be in progress.
  const observer = new PerformanceObserver((list) =>
    cache(list.getEntries().filter((entry) => (entry as PerformanceResourceTiming).workerStart === 0)),
  )
  observer.observe({ type: 'resource', buffered: true })
}

/**
 * Downloads the whole site into the browser's cache, and reports progress from 0 to 1. Rejects if the download fails. Another
 * call continues with the missing files.
 */
export async function cacheWholeSite(onProgress: (progress: number) => void): Promise<void> {
  const channel = new BroadcastChannel(`offline ${getScope()}`)
  let progress = 0
  channel.addEventListener('message', ({ data }) => onProgress((progress = Math.max(progress, data))))
  try {
    // Browsers end an installation after a few minutes, so a slow network needs several.
    for (let before = 0; !(await installWholeSite()); before = progress)
      if (progress === before) throw new Error('The service worker could not be installed.')
  } finally {
    channel.close()
  }
}

async function installWholeSite(): Promise<boolean> {
  const { installing, waiting, active } = await navigator.serviceWorker.register(SCRIPT + OFFLINE_QUERY)
  const worker = installing ?? waiting ?? active
  if (!worker) return false
  while (worker.state !== 'activated' && worker.state !== 'redundant') {
    if (worker.state === 'installed') worker.postMessage('activate', [])
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }))
  }
  return worker.state === 'activated' && worker.scriptURL.endsWith(OFFLINE_QUERY)
}
