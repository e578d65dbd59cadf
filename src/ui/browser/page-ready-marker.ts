import { replacePrerenderedPage } from './early-input.ts'

let pendingParts = 0

/**
 * Marks a part of the page as loading, and returns a function to call when it has loaded. The root element has
 * `data-ready` while no part is pending and the fonts have loaded.
 */
export function markPagePartLoading(): () => void {
  const root = document.documentElement
  pendingParts += 1
  root.removeAttribute('data-ready')
  return () => {
    pendingParts -= 1
    void document.fonts.ready.then(() =>
      requestAnimationFrame(() => {
        root.toggleAttribute('data-ready', pendingParts === 0)
        if (pendingParts === 0) replacePrerenderedPage()
      }),
    )
  }
}
