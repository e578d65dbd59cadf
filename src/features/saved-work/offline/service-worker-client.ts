import { useUiStore } from '../../../ui/state/ui-store.ts'
import { strings } from './strings.ts'
import { hasStorageFailed } from '../storage-errors.ts'
import { isAppPage } from './download-standalone-page.ts'

/** The delay before the service worker is registered, so that its caching does not slow the first lesson. */
const REGISTER_DELAY_MS = 2000

/** Registers `scripts/service-worker.mjs` for offline use, except in development and the single-file build. */
export function enableOfflineCache(): (() => void) | undefined {
  if (import.meta.env.MODE !== 'production' || !('serviceWorker' in navigator)) return undefined
  const controller = new AbortController()
  const timer = setTimeout(() => void register(controller.signal), REGISTER_DELAY_MS)
  return () => {
    clearTimeout(timer)
    controller.abort()
  }
}

async function register(signal: AbortSignal): Promise<void> {
  const workers = navigator.serviceWorker
  try {
    await workers.register('./sw.js', { updateViaCache: 'none' })
  } catch {
    // Service workers are blocked or the network is down, so continue without offline support.
    return
  }
  const registration = await workers.getRegistration()
  if (!registration || signal.aborted) return
  workers.addEventListener(
    'message',
    ({ data }) => {
      if (data === 'newer') useUiStore.getState().showToast({ text: strings.newerVersion() })
    },
    { signal },
  )
  const watch = () => {
    const { installing } = registration
    installing?.addEventListener(
      'statechange',
      () => {
        if (installing.state === 'installed') announceVersion(registration.waiting)
      },
      { signal },
    )
  }
  registration.addEventListener('updatefound', watch, { signal })
  watch()
  announceVersion(registration.waiting)
  if (workers.controller) void registration.update().catch(() => warnIfIntercepted(registration))
}

/** Warns if the cached app hides something else at this URL, such as a captive portal or another local site. */
async function warnIfIntercepted(registration: ServiceWorkerRegistration): Promise<void> {
  const response = await fetch('./sw.js', { cache: 'no-store', redirect: 'manual' }).catch(() => undefined)
  const isOtherPage = response?.ok && response.headers.get('content-type')?.startsWith('text/html')
  if (!isOtherPage && response?.type !== 'opaqueredirect') return
  const onClick = () => void registration.unregister().then(() => location.reload())
  useUiStore
    .getState()
    .setNotice({ text: strings.intercepted(), actions: [{ label: strings.showIntercepting(), onClick }] })
}

/** Sends the page's version to a waiting service worker, which may activate if it matches, or else replies `newer`. */
function announceVersion(waiting: ServiceWorker | null): void {
  waiting?.postMessage(getEntryScriptUrl(), [])
}

/** Offers a reload if a chunk fails to load because a newer version has been deployed. */
export function watchForOutdatedAppVersion(): () => void {
  const controller = new AbortController()
  // Vite dispatches this event for every failed dynamic import.
  addEventListener('vite:preloadError', () => void warnIfStale(), { signal: controller.signal })
  return () => controller.abort()
}

async function warnIfStale(): Promise<void> {
  const name = getEntryScriptUrl()?.split('/').at(-1)
  const response = await fetch('./', { cache: 'no-store' }).catch(() => undefined)
  const page = response?.ok ? await response.text() : ''
  if (name === undefined || !isAppPage(page) || page.includes(name)) return
  const reload = { label: strings.reload(), onClick: () => location.reload() }
  useUiStore.getState().setNotice({
    text: hasStorageFailed() ? strings.staleVersion() : strings.staleVersionAutosaved(),
    actions: [reload],
  })
}

/** Returns the entry script's URL, which identifies the version of the app. */
const getEntryScriptUrl = (): string | undefined =>
  document.querySelector<HTMLScriptElement>('script[type="module"]:last-of-type')?.src
