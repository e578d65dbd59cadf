import { useEffect, useLayoutEffect, useState, useSyncExternalStore } from 'react'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useWorkspace } from '#ui/state/usePlayer.ts'
import { markPagePartLoading } from '#ui/browser/page-ready-marker.ts'
import { getPageKind, loadPageKind, useLoadedPages, type PageKind } from './page-loader.ts'
import type { RunPage } from './run-page.ts'

/** Returns the page for the shown run. While that page loads, returns the previous one, if any. */
export function useRunPage(): RunPage | undefined {
  const kind = usePageKind()
  const page = useLoadedPages((pages) => pages[kind])
  useLayoutEffect(() => {
    if (!page) void loadPageKind(kind).finally(markPagePartLoading())
  }, [kind, page])

  // A visitor who has added a fault is likely to go on to the tools.
  const { player } = useWorkspace()
  const expectsTools = useSyncExternalStore(player.subscribe, () => kind === 'welcome' && player.getState().canUndo)
  useEffect(() => {
    if (expectsTools) void loadPageKind('firstTools')
  }, [expectsTools])

  const [shown, setShown] = useState(page)
  if (page && page !== shown) setShown(page)
  // If the first download fails, the prerendered page and its graph stay.
  useLayoutEffect(() => (shown ? undefined : markPagePartLoading()), [shown])
  return shown
}

function usePageKind(): PageKind {
  const workspace = useWorkspace()
  const kind = useSyncExternalStore(workspace.player.subscribe, () => getPageKind(workspace))
  const step = useUiStore((ui) => ui.onboardingStep)

  if (step === null) return kind
  return step === 'stage' ? 'welcome' : 'firstTools'
}
