import { useUi } from '../../../ui/state/ui-store.ts'
import { strings } from './strings.ts'
import { hasRefused } from '../storage-errors.ts'
import { isPage } from './savePageAt.ts'

/** The first lesson comes before what may be needed some day. */
const AFTER_MS = 2000

/**
 * Keeps the page for when there is no network: `scripts/service-worker.mjs` does, as soon as somebody has registered it. Not while
 * developing, and not where the page is one file.
 */
export function keepForOffline(): (() => void) | undefined {
  if (import.meta.env.MODE !== 'production' || !('serviceWorker' in navigator)) return undefined
  const controller = new AbortController()
  const timer = setTimeout(() => void register(controller.signal), AFTER_MS)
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
    // Forbidden, or the network has just gone: then it stays a page that needs one.
    return
  }
  const registration = await workers.getRegistration()
  if (!registration || signal.aborted) return
  workers.addEventListener(
    'message',
    ({ data }) => {
      if (data === 'newer') useUi.getState().showToast({ text: strings.newerVersion() })
    },
    { signal },
  )
  const watch = () => {
    const { installing } = registration
    installing?.addEventListener(
      'statechange',
      () => {
        if (installing.state === 'installed') greet(registration.waiting)
      },
      { signal },
    )
  }
  registration.addEventListener('updatefound', watch, { signal })
  watch()
  greet(registration.waiting)
  if (workers.controller) void registration.update().catch(() => tellCovered(registration))
}

/**
 * Something else answers at this address, and the page that is kept stands in front of it: a Wi-Fi that wants a login, or another site, as
 * where one's own machine serves one after the other.
 */
async function tellCovered(registration: ServiceWorkerRegistration): Promise<void> {
  const answer = await fetch('./sw.js', { cache: 'no-store', redirect: 'manual' }).catch(() => undefined)
  const isAnother = answer?.ok && answer.headers.get('content-type')?.startsWith('text/html')
  if (!isAnother && answer?.type !== 'opaqueredirect') return
  const go = () => void registration.unregister().then(() => location.reload())
  useUi.getState().setNotice({ text: strings.covered(), actions: [{ label: strings.showCovered(), onClick: go }] })
}

/** Says to a version that waits which one this is: it says so if it is a newer one, and takes over if it is the same. */
function greet(waiting: ServiceWorker | null): void {
  waiting?.postMessage(entry(), [])
}

/** A part that does not load may be gone for good, since its host has a newer version: trying again brings nothing then, a reload does. */
export function tellReplaced(): () => void {
  const controller = new AbortController()
  // Vite says so of each import that fails.
  addEventListener('vite:preloadError', () => void tellIfReplaced(), { signal: controller.signal })
  return () => controller.abort()
}

async function tellIfReplaced(): Promise<void> {
  const name = entry()?.split('/').at(-1)
  const response = await fetch('./', { cache: 'no-store' }).catch(() => undefined)
  const page = response?.ok ? await response.text() : ''
  if (name === undefined || !isPage(page) || page.includes(name)) return
  const reload = { label: strings.reload(), onClick: () => location.reload() }
  useUi.getState().setNotice({ text: hasRefused() ? strings.replaced() : strings.replacedKept(), actions: [reload] })
}

/** The address of the script by which this page was begun: each version has another one. */
const entry = (): string | undefined =>
  document.querySelector<HTMLScriptElement>('script[type="module"]:last-of-type')?.src
