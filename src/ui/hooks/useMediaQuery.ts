import { useMemo, useSyncExternalStore } from 'react'

/** Returns whether a media query matches. `matchMedia` is memoized because views render many times per second. */
export function useMediaQuery(query: string): boolean {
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
