/** The root element has `data-ready` while everything that is shown works: no part is pending, and the fonts have loaded. */
import { replacePrerenderedPage } from './prerendered-page.ts'

let isRendered = false
let pendingParts = 0
let onReady: () => void

/** Resolves when the page is ready for the first time. Wait for it before preloading what is still closed. */
export const pageReady = new Promise<void>((resolve) => (onReady = resolve))

/** Marks React's first render of the page. Until then, the page is not ready, because its parts are unknown. */
export function markPageRendered(): void {
  isRendered = true
  void updateMarker()
}

/** Marks a part of the page as loading, and returns a function to call when it has loaded. */
export function markPagePartLoading(): () => void {
  pendingParts += 1
  document.documentElement.removeAttribute('data-ready')
  return () => {
    pendingParts -= 1
    void updateMarker()
  }
}

async function updateMarker(): Promise<void> {
  await document.fonts.ready
  requestAnimationFrame(() => {
    const isReady = isRendered && pendingParts === 0
    document.documentElement.toggleAttribute('data-ready', isReady)
    if (!isReady) return

    replacePrerenderedPage()
    // After this frame has been painted.
    setTimeout(onReady)
  })
}
