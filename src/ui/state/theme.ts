import { useEffect } from 'react'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from './actions/inspector.ts'
import { useUiStore, type Appearance, type Theme } from './ui-store.ts'

/** Parses the `theme` of a URL or of a stored reload state. The value `projector` starts a presentation. */
export const parseAppearance = (value: unknown): Appearance => ({
  theme: value === 'light' || value === 'dark' ? value : 'system',
  isPresenting: value === 'projector',
})

export const getUrlAppearance = (): Appearance => parseAppearance(new URLSearchParams(location.search).get('theme'))

/** Returns the theme that the page has now. A presentation is light, whatever the user's theme is. */
export const getShownTheme = ({ theme, isPresenting }: Appearance): Theme => (isPresenting ? 'light' : theme)

/** Whether the page has a presentation's layout. A narrow screen has no space for its large text. */
export function useHasPresentationLayout(): boolean {
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  return isPresenting && isWide
}

/**
 * Sets two attributes of the root element: `data-presenting` for a presentation's layout, and `data-theme`, without
 * which `color-scheme` follows the system setting.
 */
export function useApplyTheme(): void {
  const theme = useUiStore(getShownTheme)
  const hasPresentationLayout = useHasPresentationLayout()

  useEffect(() => {
    const root = document.documentElement
    root.toggleAttribute('data-presenting', hasPresentationLayout)
    if (theme === 'system') delete root.dataset['theme']
    else root.dataset['theme'] = theme
  }, [theme, hasPresentationLayout])
}
