import { useEffect } from 'react'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from './actions/inspector.ts'
import { useUiStore, type Theme } from './ui-store.ts'

const themes: readonly Theme[] = ['light', 'dark', 'projector']

export function parseThemeParam(query: string): Theme {
  const requested = new URLSearchParams(query).get('theme')
  return themes.find((theme) => theme === requested) ?? 'system'
}

/** Whether presentation mode is on. Always false on narrow screens, which have no space for its large text. */
export function useIsPresenting(): boolean {
  const isPresenting = useUiStore(({ theme }) => theme === 'projector')
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  return isPresenting && isWide
}

/** Sets `data-theme` on the root element. Without it, `color-scheme` follows the system setting. */
export function useApplyTheme(): void {
  const requested = useUiStore((ui) => ui.theme)
  const isPresenting = useIsPresenting()
  const theme = requested === 'projector' && !isPresenting ? 'light' : requested
  useEffect(() => {
    if (theme === 'system') delete document.documentElement.dataset['theme']
    else document.documentElement.dataset['theme'] = theme
  }, [theme])
}
