import { useMemo, useSyncExternalStore } from 'react'
import { pageScale, toWindowQuery } from '#visualizer/base/ui/browser/page-scale.ts'

/** Returns whether a media query matches the page, which a presentation scales. */
export const useMediaQuery = (query: string): boolean =>
  useWindowQuery(useSyncExternalStore(pageScale.subscribe, () => toWindowQuery(query)))

/** Returns whether a media query matches the window. `matchMedia` is memoized because views render many times per second. */
export function useWindowQuery(query: string): boolean {
  const { subscribe, matches } = useMemo(() => {
    const media = matchMedia(query)
    return {
      subscribe: (listener: () => void) => {
        media.addEventListener('change', listener)
        return () => media.removeEventListener('change', listener)
      },
      matches: () => media.matches,
    }
  }, [query])
  return useSyncExternalStore(subscribe, matches)
}
